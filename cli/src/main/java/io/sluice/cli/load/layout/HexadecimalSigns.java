package io.sluice.cli.load.layout;

import io.sluice.cli.value.ValueText;
import io.sluice.common.value.Conversions;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Recognizes a column of hexadecimal words, some of which would pass for decimal numbers, such as
 * 0010 and 1E02.
 */
final class HexadecimalSigns {
  private static final Pattern EXPONENT = Pattern.compile("\\d+[eE]\\d+");

  private boolean possible = true;
  private int width;
  private boolean padded;
  private boolean integers;
  private boolean exponents;
  private boolean letters;

  /** Looks at one value that is not blank. */
  void see(String text) {
    if (!possible) {
      return;
    }
    if (!text.chars().allMatch(HexFormat::isHexDigit)) {
      possible = ValueText.isPlaceholder(text);
      return;
    }
    possible = text.length() % 2 == 0 && (width == 0 || width == text.length());
    width = text.length();
    padded |= text.startsWith("0");
    if (Conversions.isInteger(text)) {
      integers = true;
    } else if (EXPONENT.matcher(text).matches()) {
      exponents = true;
    } else {
      letters = true;
    }
  }

  /** No decimal format pads its numbers to one width and uses an exponent only for some. */
  boolean found() {
    return possible && (exponents ? integers || letters : letters && padded);
  }
}

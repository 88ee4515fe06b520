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
  private static final Pattern PLAIN = Pattern.compile("0|-?[1-9]\\d*");
  private static final Pattern DECIMAL = Pattern.compile("[-+.,\\deE ]+");
  private static final Pattern EXPONENT = Pattern.compile("\\d+[eE]\\d+");

  private static final Pattern ERROR_CODE = Pattern.compile("[eE]\\d+");

  private boolean possible = true;
  private boolean oneWidth = true;
  private int width;
  private boolean padded;
  private boolean integers;
  private boolean exponents;
  private boolean letters;
  private boolean plain = true;

  /** Looks at one value that is not blank. */
  void see(String text) {
    plain = plain && (PLAIN.matcher(text).matches() || ValueText.isPlaceholder(text));
    if (!possible) {
      return;
    }
    if (!text.chars().allMatch(HexFormat::isHexDigit)) {
      possible = ValueText.isPlaceholder(text) || !DECIMAL.matcher(text).matches();
      return;
    }
    oneWidth &= text.length() % 2 == 0 && (width == 0 || width == text.length());
    width = text.length();
    padded |= width > 1 && text.startsWith("0");
    if (Conversions.isInteger(text)) {
      integers = true;
    } else if (EXPONENT.matcher(text).matches()) {
      exponents = true;
    } else {
      letters |= !ERROR_CODE.matcher(text).matches();
    }
  }

  /** No decimal format pads its numbers to one width and uses an exponent only for some. */
  boolean found() {
    return possible
        && (exponents ? letters || (integers && oneWidth) : letters && padded && oneWidth);
  }

  /** Returns whether all values look like ordinary integers. */
  boolean absent() {
    return plain;
  }
}

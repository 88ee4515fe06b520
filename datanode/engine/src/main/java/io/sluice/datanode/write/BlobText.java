package io.sluice.datanode.write;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tsfile.utils.Binary;

/**
 * Reads a BLOB that a client sent as text. An odd number of hexadecimal digits causes an {@link
 * IllegalArgumentException}.
 */
public final class BlobText {
  private static final Pattern SQL = Pattern.compile("[xX]'(\\p{XDigit}*)'");
  private static final Pattern RESULT = Pattern.compile("0x(\\p{XDigit}*)");

  private BlobText() {}

  /** Decodes {@code X'cafe'}, and returns nothing for a text of another form. */
  static Optional<Binary> ofSql(String text) {
    return decode(SQL, text);
  }

  /** Decodes {@code 0xcafe}, which queries return, or {@code X'cafe'}. Other text is UTF-8. */
  public static Binary ofJson(String text) {
    return decode(RESULT, text)
        .or(() -> ofSql(text))
        .orElseGet(() -> new Binary(text, StandardCharsets.UTF_8));
  }

  private static Optional<Binary> decode(Pattern form, String text) {
    Matcher hex = form.matcher(text);
    return hex.matches()
        ? Optional.of(new Binary(HexFormat.of().parseHex(hex.group(1))))
        : Optional.empty();
  }
}

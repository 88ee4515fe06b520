package io.sluice.common.file;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Small text files with a checksum: the last line is {@code crc32c=} and the CRC32C of all bytes
 * before it, 8 hex digits. Stateless.
 */
public final class ChecksummedText {
  private static final String KEY = "crc32c=";

  private ChecksummedText() {}

  /**
   * @param body whole lines
   */
  public static byte[] seal(String body) {
    return (body + checksumLine(body)).getBytes(StandardCharsets.UTF_8);
  }

  /** The body of a sealed text; empty when the checksum does not match. */
  public static Optional<String> open(String stored) {
    String text = ByteOrderMarks.strip(stored);
    int end = text.lastIndexOf(KEY);
    boolean whole = end >= 0 && text.substring(end).equals(checksumLine(text.substring(0, end)));
    return whole ? Optional.of(text.substring(0, end)) : Optional.empty();
  }

  private static String checksumLine(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.UTF_8));
    return KEY + String.format("%08x\n", crc.getValue());
  }
}

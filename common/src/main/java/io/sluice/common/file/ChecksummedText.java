package io.sluice.common.file;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Text files with a checksum: the last line is {@code crc32c=} and the CRC32C of all bytes before
 * it, 8 hex digits. Stateless.
 */
public final class ChecksummedText {
  private static final String KEY = "crc32c=";
  private static final int BUFFER_BYTES = 64 << 10;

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

  /** Writes a text of any size, line by line, and then its checksum. */
  public static final class Writer {
    private final OutputStream out;
    private final CRC32C crc = new CRC32C();

    /** Writes to a stream that the caller closes. */
    public Writer(OutputStream out) {
      this.out = new BufferedOutputStream(out);
    }

    /** Writes a line, and adds the line feed. */
    public void line(String line) throws IOException {
      byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
      crc.update(bytes);
      out.write(bytes);
    }

    /** Writes the checksum of all earlier lines, and flushes the stream. */
    public void seal() throws IOException {
      line(checksumLine(crc).strip());
      out.flush();
    }
  }

  /** Returns whether a file of any size ends with the checksum of its other lines. */
  public static boolean isIntact(Path file) throws IOException {
    CRC32C crc = new CRC32C();
    int lineBytes = checksumLine(crc).length();
    try (InputStream in = Files.newInputStream(file)) {
      byte[] buffer = new byte[BUFFER_BYTES];
      for (long left = Files.size(file) - lineBytes; left > 0; left -= buffer.length) {
        crc.update(buffer, 0, in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length)));
      }
      return new String(in.readNBytes(lineBytes), StandardCharsets.UTF_8).equals(checksumLine(crc));
    }
  }

  /** Returns whether a line is the one with the checksum, which follows the body. */
  public static boolean isChecksumLine(String line) {
    return line.startsWith(KEY);
  }

  private static String checksumLine(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.UTF_8));
    return checksumLine(crc);
  }

  private static String checksumLine(CRC32C crc) {
    return KEY + String.format("%08x\n", crc.getValue());
  }
}

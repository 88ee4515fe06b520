package io.sluice.cli.csv;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/**
 * A file as text: unpacked where it is a gzip, decoded by its byte-order mark. What its first bytes
 * say holds for the whole file. Immutable.
 */
public final class TextFile {
  /**
   * Replaces bytes that cannot be decoded. Half a surrogate pair, which never occurs alone in valid
   * text, unlike the usual U+FFFD.
   */
  static final char NOT_DECODED = '\udfff';

  private static final int LOOKED_AT_BYTES = 4_096;

  /** Names of binary formats that people try to import, by their first bytes. */
  private enum Binary {
    ZIP("an Excel workbook or a zip archive: save the sheet as CSV, or unpack it", 'P', 'K', 3, 4),
    OLE("an old Excel workbook: save the sheet as CSV", 0xd0, 0xcf, 0x11, 0xe0),
    BZIP2("compressed with bzip2: decompress it first", 'B', 'Z', 'h'),
    ZSTD("compressed with zstd: decompress it first", 0x28, 0xb5, 0x2f, 0xfd),
    XZ("compressed with xz: decompress it first", 0xfd, '7', 'z', 'X', 'Z'),
    PARQUET("a Parquet file: convert it to CSV", 'P', 'A', 'R', '1'),
    TSFILE("a TsFile, not a CSV", 'T', 's', 'F', 'i', 'l', 'e'),
    PDF("a PDF, not a CSV", '%', 'P', 'D', 'F');

    private final String words;
    private final int[] begin;

    Binary(String words, int... begin) {
      this.words = words;
      this.begin = begin;
    }
  }

  private final Path file;
  private final boolean packed;
  private final Charset charset;

  private TextFile(Path file, boolean packed, Charset charset) {
    this.file = file;
    this.packed = packed;
    this.charset = charset;
  }

  /**
   * Looks at a file's first bytes.
   *
   * @param wanted the charset that the caller names, or null: by the mark, else UTF-8
   * @throws NotTextException if it is something else; the message says what
   */
  public static TextFile of(Path file, Charset wanted) throws IOException, NotTextException {
    byte[] begin = begin(Files.newInputStream(file));
    boolean packed = startsWith(begin, 0x1f, 0x8b);
    if (packed) {
      begin = begin(new GZIPInputStream(Files.newInputStream(file)));
    }
    for (Binary binary : Binary.values()) {
      if (startsWith(begin, binary.begin)) {
        throw new NotTextException("the file is " + binary.words);
      }
    }
    return new TextFile(file, packed, wanted == null ? charset(begin) : wanted);
  }

  private static byte[] begin(InputStream in) throws IOException {
    try (in) {
      return in.readNBytes(LOOKED_AT_BYTES);
    }
  }

  private static boolean startsWith(byte[] bytes, int... begin) {
    for (int i = 0; i < begin.length; i++) {
      if (i >= bytes.length || bytes[i] != (byte) begin[i]) {
        return false;
      }
    }
    return true;
  }

  /** By the byte-order mark; without one, UTF-16 is recognised by zeros in every other byte. */
  private static Charset charset(byte[] begin) {
    if (startsWith(begin, 0xff, 0xfe)) {
      return StandardCharsets.UTF_16LE;
    }
    if (startsWith(begin, 0xfe, 0xff)) {
      return StandardCharsets.UTF_16BE;
    }
    int[] zeros = new int[2];
    for (int i = 0; i < begin.length; i++) {
      zeros[i % 2] += begin[i] == 0 ? 1 : 0;
    }
    int most = begin.length / 4;
    if (zeros[0] == 0 && zeros[1] > most) {
      return StandardCharsets.UTF_16LE;
    }
    return zeros[1] == 0 && zeros[0] > most ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
  }

  /** How the bytes are read, for messages. */
  public Charset charset() {
    return charset;
  }

  /** The same file in another charset. */
  public TextFile in(Charset other) {
    return new TextFile(file, packed, other);
  }

  /** The bytes as stored, still compressed. */
  public InputStream bytes() throws IOException {
    return Files.newInputStream(file);
  }

  /** The characters of these bytes, which are the file's. */
  public Reader text(InputStream bytes) throws IOException {
    InputStream unpacked =
        packed ? new BufferedInputStream(new GZIPInputStream(bytes, 64 * 1024)) : bytes;
    return new InputStreamReader(
        unpacked,
        charset
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .onUnmappableCharacter(CodingErrorAction.REPLACE)
            .replaceWith(String.valueOf(NOT_DECODED)));
  }

  /** Whether some bytes of this text could not be decoded. */
  static boolean isGarbled(String text) {
    for (int at = text.indexOf(NOT_DECODED); at >= 0; at = text.indexOf(NOT_DECODED, at + 1)) {
      if (at == 0 || !Character.isHighSurrogate(text.charAt(at - 1))) {
        return true;
      }
    }
    return false;
  }
}

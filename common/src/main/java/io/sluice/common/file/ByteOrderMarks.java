package io.sluice.common.file;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Handles the byte-order marks that editors on Windows put at the start of text files. */
public final class ByteOrderMarks {
  /** A file that was concatenated from several others can have a mark on any line. */
  private static final Pattern MARK = Pattern.compile("^\\x{FEFF}", Pattern.MULTILINE);

  private static final byte[] UTF_8_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

  private ByteOrderMarks() {}

  /** Returns whether the bytes start with the mark of UTF-16, in either byte order. */
  public static boolean isUtf16(byte[] bytes) {
    if (bytes.length < Character.BYTES) {
      return false;
    }
    char first = ByteBuffer.wrap(bytes).getChar();
    return first == 0xFEFF || first == 0xFFFE;
  }

  /**
   * Decodes UTF-8, or UTF-16 with a mark, and removes the marks.
   *
   * @throws CharacterCodingException if the bytes are in another encoding
   */
  public static String decode(byte[] bytes) throws CharacterCodingException {
    Charset charset = isUtf16(bytes) ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    return strip(charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
  }

  /** Returns the length of the UTF-8 mark with which a range of bytes begins, or 0. */
  public static int lengthAt(byte[] bytes, int from, int to) {
    int length = UTF_8_MARK.length;
    return to - from >= length && Arrays.equals(bytes, from, from + length, UTF_8_MARK, 0, length)
        ? length
        : 0;
  }

  /** Removes the marks from decoded text. */
  public static String strip(String text) {
    return MARK.matcher(text).replaceAll("");
  }
}

package io.sluice.datanode.lineprotocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.NumberInput;
import io.sluice.common.file.ByteOrderMarks;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Reads the tokens of line protocol from UTF-8 bytes. Not thread-safe. */
final class LineScanner {
  /** Returned by {@link #peek} after the last byte. */
  private static final int END = '\n';

  private static final int QUOTED_BYTES_MAX = 40;
  private static final Pattern FLOAT =
      Pattern.compile("[-+]?+(\\d++\\.?+\\d*+|\\.\\d++)([eE][-+]?+\\d++)?+");

  /** A double represents every integer of this many digits, and these powers of ten, exactly. */
  private static final int EXACT_DIGITS = 15;

  private static final double[] POWERS_OF_TEN = {
    1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
  };

  private final byte[] text;
  private final int length;
  private int position;

  /** A line that violates the syntax or a limit. Has no stack trace, since a text may have many. */
  static final class MalformedLineException extends Exception {
    MalformedLineException(String message) {
      super(message, null, false, false);
    }
  }

  LineScanner(byte[] text, int length) {
    this.text = text;
    this.length = length;
  }

  int position() {
    return position;
  }

  void moveTo(int position) {
    this.position = position;
  }

  boolean hasMore() {
    return position < length;
  }

  int peek() {
    return position < length ? text[position] : END;
  }

  /** Skips the next byte if it is {@code expected}, and returns whether it was. */
  boolean accept(char expected) {
    boolean found = position < length && text[position] == expected;
    if (found) {
      position++;
    }
    return found;
  }

  /** A text that was concatenated from several files can have a mark on any line. */
  void skipByteOrderMark() {
    position += ByteOrderMarks.lengthAt(text, position, length);
  }

  void skipBlanks() {
    while (peek() == ' ' || peek() == '\t' || peek() == '\r') {
      position++;
    }
  }

  /** Moves to the next space, line end, {@code first} or {@code second} that is not escaped. */
  void skipName(char first, char second) {
    int at = position;
    for (; at < length; at++) {
      byte next = text[at];
      if (next == '\n'
          || ((next == ' ' || next == first || next == second)
              && (at == position || text[at - 1] != '\\'))) {
        break;
      }
    }
    position = at;
  }

  /** Moves to the end of an unquoted value or a timestamp. */
  void skipValue() {
    int at = position;
    while (at < length && text[at] != ',' && (text[at] > ' ' || text[at] < 0)) {
      at++;
    }
    position = at;
  }

  /** Moves from after an opening quote to after the closing one. Returns false if there is none. */
  boolean skipString() {
    while (position < length) {
      byte next = text[position++];
      if (next == '"') {
        return true;
      }
      if (next == '\\' && position < length) {
        position++;
      }
    }
    return false;
  }

  void skipComment() {
    while (peek() != '\n') {
      position++;
    }
  }

  /** Moves from the start of a line to its end. A line break inside a string does not end it. */
  void skipLine() {
    skipName(' ', ' ');
    while (peek() != '\n') {
      if (text[position++] == '=' && accept('"')) {
        skipString();
      }
    }
  }

  int lineBreaks(int from, int to) {
    int count = 0;
    for (int at = from; at < to; at++) {
      count += text[at] == '\n' ? 1 : 0;
    }
    return count;
  }

  /** Returns a view of a range, whose {@code equals} compares the bytes. */
  ByteBuffer slice(int from, int to) {
    return ByteBuffer.wrap(text, from, to - from);
  }

  boolean sameBytes(int from, int to, int otherFrom, int otherTo) {
    return Arrays.equals(text, from, to, text, otherFrom, otherTo);
  }

  /** Decodes a range, without the backslashes that precede one of {@code escapable}. */
  String unescape(int from, int to, String escapable) throws MalformedLineException {
    byte[] bytes = unescapedBytes(from, to, escapable);
    String name = new String(bytes, UTF_8);
    try {
      return name.indexOf('\uFFFD') < 0
          ? name
          : UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw malformed(from, to, "is not valid UTF-8");
    }
  }

  /**
   * The same without decoding. Like InfluxDB, the node stores the bytes of a string as they are.
   */
  byte[] unescapedBytes(int from, int to, String escapable) {
    byte[] bytes = new byte[to - from];
    int length = 0;
    for (int at = from; at < to; at++) {
      if (text[at] == '\\' && at + 1 < to && escapable.indexOf(text[at + 1]) >= 0) {
        at++;
      }
      bytes[length++] = text[at];
    }
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }

  /** Parses a range as a decimal integer of 64 bits. */
  long integer(int from, int to) throws MalformedLineException {
    boolean negative = from < to && text[from] == '-';
    int first = negative ? from + 1 : from;
    boolean digits = first < to;
    long negated = 0;
    try {
      for (int at = first; digits && at < to; at++) {
        digits = text[at] >= '0' && text[at] <= '9';
        negated = Math.subtractExact(Math.multiplyExact(negated, 10), text[at] - '0');
      }
      if (!digits) {
        throw malformed(from, to, "is not an integer");
      }
      return negative ? negated : Math.negateExact(negated);
    } catch (ArithmeticException e) {
      throw malformed(from, to, "is outside the range of INT64");
    }
  }

  /** Parses a non-empty range as a finite floating-point number, correctly rounded. */
  double decimal(int from, int to) throws MalformedLineException {
    boolean negative = text[from] == '-';
    long mantissa = 0;
    int digits = 0;
    int point = -1;
    for (int at = negative ? from + 1 : from; at < to; at++) {
      byte next = text[at];
      if (next >= '0' && next <= '9') {
        mantissa = mantissa * 10 + (next - '0');
        digits++;
      } else if (next == '.' && point < 0) {
        point = at;
      } else {
        return unusualDecimal(from, to);
      }
    }
    if (digits == 0) {
      return unusualDecimal(from, to);
    }
    if (digits > EXACT_DIGITS) {
      return anyDecimal(from, to);
    }
    // Both operands are exact, so the division rounds only once (Clinger's fast path).
    double value = point < 0 ? (double) mantissa : mantissa / POWERS_OF_TEN[to - point - 1];
    return negative ? -value : value;
  }

  private double unusualDecimal(int from, int to) throws MalformedLineException {
    if (!FLOAT.matcher(ascii(from, to)).matches()) {
      throw malformed(from, to, "is not a number, a boolean or a string in double quotes");
    }
    return anyDecimal(from, to);
  }

  private double anyDecimal(int from, int to) throws MalformedLineException {
    double value = NumberInput.parseDouble(ascii(from, to), true);
    if (Double.isInfinite(value)) {
      throw malformed(from, to, "is outside the range of DOUBLE");
    }
    return value;
  }

  boolean bool(int from, int to) throws MalformedLineException {
    return switch (ascii(from, to)) {
      case "t", "T", "true", "True", "TRUE" -> true;
      case "f", "F", "false", "False", "FALSE" -> false;
      default -> throw malformed(from, to, "is not a boolean or a string in double quotes");
    };
  }

  int byteAt(int at) {
    return text[at];
  }

  String ascii(int from, int to) {
    return new String(text, from, to - from, ISO_8859_1);
  }

  /** Returns an error that quotes the beginning of a range. */
  MalformedLineException malformed(int from, int to, String problem) {
    int shown = Math.min(to - from, QUOTED_BYTES_MAX);
    return new MalformedLineException(
        "'"
            + new String(text, from, shown, UTF_8)
            + (shown < to - from ? "...' " : "' ")
            + problem);
  }
}

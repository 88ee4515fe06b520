package io.sluice.datanode.lineprotocol;

import io.sluice.datanode.lineprotocol.LineScanner.MalformedLineException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Parses the fields of one line after another into reused arrays. Not thread-safe. */
final class FieldSet {
  static final int FIELDS_MAX = 20_000;

  private static final int INITIAL_FIELDS = 16;

  private final LineScanner in;

  /** Told of each failed reading that is left out. Null if one rejects its line. */
  private Runnable onFailedReading;

  private int count;

  /** The start and end of each key in the text. */
  private int[] keys = new int[2 * INITIAL_FIELDS];

  private TSDataType[] types = new TSDataType[INITIAL_FIELDS];
  private long[] numbers = new long[INITIAL_FIELDS];
  private Binary[] texts;

  /** The fields of an earlier line, with the positions of their keys in the text. */
  static final class Layout {
    final Line.Fields fields;
    private final int[] keys;

    private Layout(Line.Fields fields, int[] keys) {
      this.fields = fields;
      this.keys = keys;
    }
  }

  FieldSet(LineScanner in) {
    this.in = in;
  }

  void skipFailedReadings(Runnable listener) {
    onFailedReading = listener;
  }

  /** Reads the fields at the scanner's position. */
  void parse() throws MalformedLineException {
    count = 0;
    texts = null;
    do {
      makeRoom();
      int from = in.position();
      in.skipName('=', ',');
      int to = in.position();
      if (from == to || !in.accept('=')) {
        throw in.malformed(from, to, "is not a field of the form key=value");
      }
      if (skipFailedReading()) {
        continue;
      }
      keys[2 * count] = from;
      keys[2 * count + 1] = to;
      types[count] = in.accept('"') ? parseString() : parseScalar();
      count++;
    } while (in.accept(','));
  }

  private boolean skipFailedReading() {
    if (onFailedReading == null || in.peek() == '"') {
      return false;
    }
    int from = in.position();
    in.skipValue();
    int to = in.position();
    if (to > from
        && !isDecimal(from, to)
        && FailedReadings.WORD.matcher(in.ascii(from, to)).matches()) {
      onFailedReading.run();
      return true;
    }
    in.moveTo(from);
    return false;
  }

  /** Spares ordinary numbers the regular expression. */
  private boolean isDecimal(int from, int to) {
    for (int i = from; i < to; i++) {
      if (in.byteAt(i) > '9') {
        return false;
      }
    }
    return true;
  }

  private void makeRoom() throws MalformedLineException {
    if (count == FIELDS_MAX) {
      throw new MalformedLineException("it has more than the limit of " + FIELDS_MAX + " fields");
    }
    if (count == types.length) {
      keys = Arrays.copyOf(keys, 4 * count);
      types = Arrays.copyOf(types, 2 * count);
      numbers = Arrays.copyOf(numbers, 2 * count);
    }
  }

  private TSDataType parseString() throws MalformedLineException {
    int from = in.position();
    if (!in.skipString()) {
      throw in.malformed(from - 1, in.position(), "has no closing quote");
    }
    LineParser.checkLength(in.position() - from);
    if (texts == null || count >= texts.length) {
      texts = texts == null ? new Binary[2 * count + 1] : Arrays.copyOf(texts, 2 * count);
    }
    texts[count] = new Binary(in.unescapedBytes(from, in.position() - 1, "\"\\"));
    return TSDataType.TEXT;
  }

  private TSDataType parseScalar() throws MalformedLineException {
    int from = in.position();
    in.skipValue();
    int to = in.position();
    if (from == to) {
      throw in.malformed(keys[2 * count], to, "has no value");
    }
    LineParser.checkLength(to - from);
    int first = in.byteAt(from);
    int last = in.byteAt(to - 1);
    if (first == 't' || first == 'T' || first == 'f' || first == 'F') {
      numbers[count] = in.bool(from, to) ? 1 : 0;
      return TSDataType.BOOLEAN;
    }
    if (last == 'i' || (last == 'u' && first != '-')) {
      numbers[count] = in.integer(from, to - 1);
      return TSDataType.INT64;
    }
    numbers[count] = Double.doubleToRawLongBits(in.decimal(from, to));
    return TSDataType.DOUBLE;
  }

  /**
   * Returns {@code expected}, which may be null, if it describes the parsed fields, or a new one.
   */
  Layout layout(Layout expected) throws MalformedLineException {
    if (expected != null && matches(expected)) {
      return expected;
    }
    List<String> names = new ArrayList<>(count);
    long spelling = 0;
    for (int i = 0; i < count; i++) {
      String sent = in.unescape(keys[2 * i], keys[2 * i + 1], ",= ");
      names.add(LinePaths.node(sent));
      spelling += LineParser.spelling(sent);
    }
    Set<String> distinct = new HashSet<>();
    for (String name : names) {
      if (!distinct.add(name)) {
        throw new MalformedLineException("it has the field " + LineParser.brief(name) + " twice");
      }
    }
    return new Layout(
        new Line.Fields(names, List.of(Arrays.copyOf(types, count)), spelling),
        Arrays.copyOf(keys, 2 * count));
  }

  private boolean matches(Layout layout) {
    List<TSDataType> expectedTypes = layout.fields.types();
    boolean same = expectedTypes.size() == count;
    for (int i = 0; same && i < count; i++) {
      same =
          expectedTypes.get(i) == types[i]
              && in.sameBytes(
                  keys[2 * i], keys[2 * i + 1], layout.keys[2 * i], layout.keys[2 * i + 1]);
    }
    return same;
  }

  long[] numbers() {
    return Arrays.copyOf(numbers, count);
  }

  Binary[] texts() {
    return texts;
  }
}

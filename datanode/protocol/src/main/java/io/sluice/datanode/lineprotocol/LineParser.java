package io.sluice.datanode.lineprotocol;

import io.sluice.common.net.LogText;
import io.sluice.common.path.InvisibleCharacters;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.lineprotocol.LineScanner.MalformedLineException;
import io.sluice.datanode.write.collision.Origin;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Parses one text of line protocol in batches of limited size. Not thread-safe. */
final class LineParser {
  static final int LINE_BYTES_MAX = 1 << 20;
  static final int SERIES_KEY_BYTES_MAX = 4 << 10;

  /** After this many malformed lines in a row, the text is evidently not line protocol. */
  static final int MALFORMED_RUN_MAX = 10_000;

  /** A parsed line needs many times its bytes, so a batch ends at any of these limits. */
  static final int BATCH_LINES = 5_000;

  private static final int BATCH_POINTS = 50_000;
  private static final int BATCH_BYTES = 2 << 20;
  private static final int NAME_CHARS_SHOWN = 40;

  private final LineScanner in;
  private final FieldSet fields;
  private final String prefix;
  private final Precision precision;
  private final TimePrecision stored;
  private final LongSupplier defaultTime;
  private final Errors errors;

  /** The devices of the current batch, by the bytes of their measurement and tags. */
  private final Map<ByteBuffer, Device> devices = new HashMap<>();

  private FieldSet.Layout lastLayout;
  private int lineNumber = 1;
  private int malformedRun;

  /** As in {@link Origin}. */
  private long topic;

  /** What the request adds to the spelling of each line. */
  private long omitted;

  /** Of the names that {@link #parsePath} has last read. */
  private long spelling;

  /** Receives the lines that cannot be parsed. */
  @FunctionalInterface
  interface Errors {
    void malformed(int lineNumber, String problem);
  }

  private static final class Device {
    final String path;
    final long spelling;
    FieldSet.Layout layout;

    Device(String path, long spelling, FieldSet.Layout layout) {
      this.path = path;
      this.spelling = spelling;
      this.layout = layout;
    }
  }

  /**
   * Creates a parser for the first {@code length} bytes of {@code text}.
   *
   * @param precision the unit of the text's timestamps
   * @param stored the unit to which they are converted, rounding down
   * @param defaultTime the time of lines that have no timestamp
   */
  LineParser(
      byte[] text,
      int length,
      String prefix,
      Precision precision,
      TimePrecision stored,
      LongSupplier defaultTime,
      Errors errors) {
    this.in = new LineScanner(text, length);
    this.fields = new FieldSet(in);
    this.prefix = prefix;
    this.precision = precision;
    this.stored = stored;
    this.defaultTime = defaultTime;
    this.errors = errors;
  }

  /** Leaves out fields such as {@code t=nan}, for which InfluxDB rejects the whole line. */
  void skipFailedReadings(Runnable listener) {
    fields.skipFailedReadings(listener);
  }

  /** Tells that the prefix was made from a topic, which other topics may share. */
  void setTopic(String name) {
    topic = Origin.hash(name);
  }

  /** Tells that the request has a name for its lines that is not part of the prefix. */
  void setOmittedName(String name) {
    omitted = Origin.hash(name);
  }

  /** Returns the next valid lines; none at the end of the text. */
  List<Line> nextBatch() {
    devices.clear();
    List<Line> lines = new ArrayList<>();
    int points = 0;
    int end = in.position() + BATCH_BYTES;
    while (in.hasMore()
        && !gaveUp()
        && lines.size() < BATCH_LINES
        && points < BATCH_POINTS
        && (lines.isEmpty() || in.position() < end)) {
      in.skipByteOrderMark();
      in.skipBlanks();
      if (in.peek() == '#' || in.peek() == '\n') {
        in.skipComment();
      } else {
        Line line = parseOrSkip();
        malformedRun = line == null ? malformedRun + 1 : 0;
        if (line != null) {
          lines.add(line);
          points += line.numbers.length;
        }
      }
      in.accept('\n');
      lineNumber++;
    }
    return lines;
  }

  /** Returns whether the rest of the text is left unread because of {@link #MALFORMED_RUN_MAX}. */
  boolean gaveUp() {
    return malformedRun >= MALFORMED_RUN_MAX && in.hasMore();
  }

  private Line parseOrSkip() {
    int start = in.position();
    Line line = null;
    String problem = null;
    try {
      line = parseLine();
    } catch (MalformedLineException e) {
      problem = e.getMessage();
      int reached = in.position();
      in.moveTo(start);
      in.skipLine();
      if (in.position() < reached) {
        in.moveTo(reached);
        in.skipComment();
      }
    }
    int first = lineNumber;
    if (line == null || line.texts != null) {
      lineNumber += in.lineBreaks(start, in.position());
    }
    if (line == null) {
      errors.malformed(
          first,
          lineNumber == first
              ? problem
              : problem + ". Because of its quotes, no line up to " + lineNumber + " was read");
    }
    return line;
  }

  private Line parseLine() throws MalformedLineException {
    int start = in.position();
    in.skipName(' ', ' ');
    int keyEnd = in.position();
    in.skipBlanks();
    if (in.peek() == '\n') {
      throw in.malformed(start, keyEnd, "has no fields");
    }
    fields.parse();
    int fieldsEnd = in.position();
    in.skipBlanks();
    long time;
    int droppedNanos = 0;
    boolean timed = in.peek() != '\n' && in.position() > fieldsEnd;
    if (timed) {
      int from = in.position();
      in.skipValue();
      long timestamp = in.integer(from, in.position());
      try {
        Duration sinceEpoch = precision.sinceEpoch(timestamp);
        time = stored.ticks(sinceEpoch);
        droppedNanos =
            sinceEpoch.toNanosPart() - stored.instant(time).get(ChronoField.NANO_OF_SECOND);
      } catch (ArithmeticException e) {
        throw in.malformed(
            from, in.position(), "is too large for the precision of the request" + rangeOf(stored));
      }
      in.skipBlanks();
    } else {
      time = defaultTime.getAsLong();
    }
    int end = in.position();
    if (in.peek() != '\n') {
      in.skipName(' ', ' ');
      throw in.malformed(end, in.position(), "follows where the line should end");
    }
    checkLength(end - start);
    Device device = device(start, keyEnd);
    in.moveTo(end);
    return new Line(
        lineNumber,
        device.path,
        time,
        droppedNanos,
        origin(timed, device.spelling + device.layout.fields.spelling()),
        device.layout.fields,
        fields.numbers(),
        fields.texts());
  }

  private Origin origin(boolean timed, long spelled) {
    return timed && spelled == 0 && topic == 0
        ? Origin.NAMED
        : new Origin(
            timed ? Origin.Place.NAMED : Origin.Place.ARRIVAL,
            spelled,
            topic,
            /* distinct= */ false);
  }

  /** Only in nanoseconds can a plausible date be out of range. */
  private static String rangeOf(TimePrecision stored) {
    return stored == TimePrecision.NANOSECOND
        ? ", because this cluster stores nanoseconds, which cover the years 1677 to 2262"
        : "";
  }

  /** Returns the device of a series key, with the layout of the fields that were just parsed. */
  private Device device(int from, int to) throws MalformedLineException {
    ByteBuffer key = in.slice(from, to);
    Device device = devices.get(key);
    lastLayout = fields.layout(device == null ? lastLayout : device.layout);
    if (device == null) {
      String path = parsePath(from, to);
      device = new Device(path, spelling, lastLayout);
      devices.put(key, device);
    }
    device.layout = lastLayout;
    return device;
  }

  private String parsePath(int from, int to) throws MalformedLineException {
    if (to - from > SERIES_KEY_BYTES_MAX) {
      throw new MalformedLineException(
          "its measurement and tags exceed the limit of " + SERIES_KEY_BYTES_MAX + " bytes");
    }
    in.moveTo(from);
    spelling = omitted;
    String measurement = parseName(',', ", ");
    if (measurement.isEmpty()) {
      throw in.malformed(from, to, "has no measurement");
    }
    SortedMap<String, String> tags = new TreeMap<>();
    while (in.accept(',')) {
      int tagStart = in.position();
      String key = parseName('=', ",= ");
      String value = in.accept('=') ? parseName(',', ",= ") : "";
      if (key.isEmpty() || value.isEmpty()) {
        throw in.malformed(tagStart, in.position(), "is not a tag of the form key=value");
      }
      if (tags.put(key, value) != null) {
        throw new MalformedLineException("it has the tag " + brief(key) + " twice");
      }
    }
    return LinePaths.device(prefix, measurement, tags);
  }

  private String parseName(char end, String escapable) throws MalformedLineException {
    int from = in.position();
    in.skipName(end, ',');
    String sent = in.unescape(from, in.position(), escapable);
    spelling += spelling(sent);
    return InvisibleCharacters.removeFrom(sent);
  }

  /** Returns what a name adds to the spelling of its line: 0 unless it loses characters. */
  static long spelling(String sent) {
    return InvisibleCharacters.removeFrom(sent).equals(sent) ? 0 : Origin.hash(sent);
  }

  static void checkLength(int bytes) throws MalformedLineException {
    if (bytes > LINE_BYTES_MAX) {
      throw new MalformedLineException(
          "it is longer than the limit of " + LINE_BYTES_MAX + " bytes");
    }
  }

  static String brief(String name) {
    return LogText.sanitize(name, NAME_CHARS_SHOWN);
  }
}

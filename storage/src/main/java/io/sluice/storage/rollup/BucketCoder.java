package io.sluice.storage.rollup;

import io.sluice.common.time.TimeRange;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Encodes and decodes a <i>segment</i>, the buckets of one series in one TsFile. Each field is
 * stored as its difference from a prediction, and omitted if that is 0. Both directions run {@link
 * #code}, so they make the same predictions. Not thread-safe.
 */
public abstract class BucketCoder {
  /** The positions are stored. */
  private static final List<Bucket.Detail> DETAILS =
      List.of(
          Bucket.Detail.TIMES,
          Bucket.Detail.ENDS,
          Bucket.Detail.EXTREMES,
          Bucket.Detail.SUM,
          Bucket.Detail.STEPS);

  private static final Bucket.Steps NO_STEPS = new Bucket.Steps(0, 0, 0, 0);
  private static final Bucket BLANK = Bucket.ofTimes(new TimeRange(0, 0), 0);

  /**
   * A DOUBLE with the scale {@code i} is stored multiplied by this number. Scale 0 stores its bits.
   */
  private static final double[] FACTORS = {0, 1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6};

  private static final int SCALE_BITS = 3;

  private final TSDataType type;

  // These describe the previous bucket.
  private long lastTime;
  private long pause;
  private long span;
  private long count;
  private int form;
  private long lastCode;
  private Bucket.Steps steps = NO_STEPS;

  private BucketCoder(TSDataType type) {
    this.type = type;
  }

  public final TSDataType type() {
    return type;
  }

  /**
   * Writes or reads the next field, and returns its value.
   *
   * @param actual ignored by a reader
   * @param shifted whether the trailing zero bits of the difference are stored as their number
   */
  abstract long field(long predicted, long actual, boolean shifted);

  private long integer(long predicted, long actual) {
    return field(predicted, actual, /* shifted= */ false);
  }

  private double fraction(double predicted, double actual) {
    return Double.longBitsToDouble(
        field(
            Double.doubleToLongBits(predicted),
            Double.doubleToLongBits(actual),
            /* shifted= */ true));
  }

  final Bucket code(Bucket given, int scale) {
    pause = integer(pause, given.times().first() - lastTime);
    span = integer(span, given.times().last() - given.times().first());
    count = integer(count, given.count());
    form = (int) integer(form, (DETAILS.indexOf(given.detail()) << SCALE_BITS) | scale);
    var times = new TimeRange(lastTime + pause, lastTime + pause + span);
    lastTime = times.last();
    Bucket.Detail detail = DETAILS.get(form >> SCALE_BITS);
    return detail == Bucket.Detail.TIMES
        ? Bucket.ofTimes(times, count)
        : codeValues(given, detail, times, scale());
  }

  private Bucket codeValues(Bucket given, Bucket.Detail detail, TimeRange times, int scale) {
    long firstCode = integer(lastCode, toCode(given.first(), scale));
    lastCode = integer(firstCode, toCode(given.last(), scale));
    long least =
        toValue(integer(Math.min(firstCode, lastCode), toCode(given.least(), scale)), scale);
    long greatest =
        toValue(integer(Math.max(firstCode, lastCode), toCode(given.greatest(), scale)), scale);
    long first = toValue(firstCode, scale);
    long last = toValue(lastCode, scale);
    double start = Bucket.number(type, first);
    long sum =
        Bucket.isFloating(type)
            ? Double.doubleToLongBits(
                fraction(start * (double) count, Double.longBitsToDouble(given.sum())))
            : integer(first * count, given.sum());
    if (detail != Bucket.Detail.STEPS) {
      return new Bucket(detail, times, count, first, last, least, greatest, sum, null);
    }
    Bucket.Steps actual = given.steps() == null ? NO_STEPS : given.steps();
    steps =
        new Bucket.Steps(
            fraction(start * (double) span, actual.area()),
            integer(steps.longestGap(), actual.longestGap()),
            fraction(Bucket.number(type, last) - start, actual.increase()),
            fraction(steps.fall(), actual.fall()));
    return new Bucket(detail, times, count, first, last, least, greatest, sum, steps);
  }

  private int scale() {
    return form & ((1 << SCALE_BITS) - 1);
  }

  /** Returns a scale that keeps every bit of the values, preferably the previous one. */
  final int scaleOf(Bucket bucket) {
    for (int i = 0; type == TSDataType.DOUBLE && i < FACTORS.length; i++) {
      int scale = (scale() + i) % FACTORS.length;
      if (scale > 0
          && LongStream.of(bucket.first(), bucket.last(), bucket.least(), bucket.greatest())
              .allMatch(value -> toValue(toCode(value, scale), scale) == value)) {
        return scale;
      }
    }
    return 0;
  }

  private long toCode(long value, int scale) {
    if (type == TSDataType.FLOAT) {
      return Float.floatToRawIntBits((float) Double.longBitsToDouble(value));
    }
    return scale == 0 ? value : Math.round(Double.longBitsToDouble(value) * FACTORS[scale]);
  }

  private long toValue(long code, int scale) {
    if (type == TSDataType.FLOAT) {
      return Double.doubleToRawLongBits(Float.intBitsToFloat((int) code));
    }
    return scale == 0 ? code : Double.doubleToRawLongBits((double) code / FACTORS[scale]);
  }

  /** Builds a segment from buckets in ascending order. */
  public static final class Encoder extends BucketCoder {
    private final ByteArrayOutputStream segment = new ByteArrayOutputStream();
    private final ByteArrayOutputStream differences = new ByteArrayOutputStream();
    private long mask;
    private int fields;

    public Encoder(TSDataType type) {
      super(type);
      segment.write(type.serialize());
    }

    public void add(Bucket bucket) {
      mask = 0;
      fields = 0;
      differences.reset();
      code(bucket, scaleOf(bucket));
      Varints.write(segment, mask);
      segment.writeBytes(differences.toByteArray());
    }

    @Override
    long field(long predicted, long actual, boolean shifted) {
      long difference = actual - predicted;
      if (difference != 0) {
        mask |= 1L << fields;
        if (shifted) {
          int zeros = Long.numberOfTrailingZeros(difference);
          differences.write(zeros);
          difference >>= zeros;
        }
        Varints.writeSigned(differences, difference);
      }
      fields++;
      return actual;
    }

    public int size() {
      return segment.size();
    }

    public byte[] toSegment() {
      return segment.toByteArray();
    }
  }

  /** Reads a segment whose checksum has been verified. */
  public static final class Decoder extends BucketCoder {
    private final ByteBuffer segment;
    private long mask;

    public Decoder(byte[] segment) {
      super(TSDataType.deserialize(segment[0]));
      this.segment = ByteBuffer.wrap(segment, 1, segment.length - 1);
    }

    /** Returns the next bucket, or null at the end. */
    public Bucket next() {
      if (!segment.hasRemaining()) {
        return null;
      }
      mask = Varints.read(segment);
      return code(BLANK, 0);
    }

    @Override
    long field(long predicted, long actual, boolean shifted) {
      boolean stored = (mask & 1) != 0;
      mask >>>= 1;
      if (!stored) {
        return predicted;
      }
      int zeros = shifted ? segment.get() : 0;
      return predicted + (Varints.readSigned(segment) << zeros);
    }
  }
}

package io.sluice.storage.rollup;

import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Encodes and decodes a <i>segment</i>, the buckets of one series in one TsFile. Each field is
 * stored as its difference from a prediction. Both directions run {@link #code}, so they make the
 * same predictions. Not thread-safe.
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

  private static final Bucket.Steps NO_STEPS =
      new Bucket.Steps(0, 0, 0, new Bucket.Counter(0, 0, 0, 0, 0));
  private static final Bucket BLANK = Bucket.ofTimes(new TimeRange(0, 0), 0);

  /**
   * A DOUBLE with the scale {@code i} is stored multiplied by this number. Scale 0 stores its bits.
   */
  private static final double[] FACTORS = {0, 1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6};

  /** The scale of values that are stored as the 32 bits of a float. */
  private static final int FLOAT_SCALE = FACTORS.length;

  private static final int SCALE_BITS = 4;

  /** The decreases that need no size: none, several, and the only one of a boolean. */
  private static final List<Double> USUAL_FALLS = List.of(0.0, Double.NaN, 1.0);

  private static final int SEVERAL_FALLS = 1;

  private static final int TOTAL_FIELDS = 2;

  /** The area, the longest gap and the increase. */
  private static final int STEP_FIELDS = 2 * TOTAL_FIELDS + 1;

  /** The four values of a {@link Bucket.Counter}, and whether it has an increase. */
  private static final int COUNTER_FIELDS = 5;

  /** Rollups of version 2 compared integers as doubles, which are exact up to this size. */
  private static final double EXACT_INTEGER_MAX = 0x1p53;

  private final TSDataType type;
  private final boolean skipsSteps;

  /** Whether the segment has version 2, which lacks the {@link #COUNTER_FIELDS}. */
  private final boolean outdated;

  // These describe the previous bucket.
  private long lastTime;
  private long pause;
  private long span;
  private long count;
  private int form;
  private long lastCode;
  private int fallKind;
  private long longestGap;
  private double increase;

  private BucketCoder(TSDataType type, boolean skipsSteps, boolean outdated) {
    this.type = type;
    this.outdated = outdated;
    this.skipsSteps = skipsSteps;
  }

  public final TSDataType type() {
    return type;
  }

  /**
   * Writes or reads the next field, and returns its value.
   *
   * @param actual ignored by a reader
   */
  abstract long integer(long predicted, long actual);

  private double pattern(double predicted, double actual) {
    return Double.longBitsToDouble(
        integer(Double.doubleToLongBits(predicted), Double.doubleToLongBits(actual)));
  }

  /** A total of values is close to a multiple of their resolution, which is {@code 1 / factor}. */
  private double total(double predicted, double actual, double factor) {
    long units = integer((long) Math.rint(predicted * factor), (long) Math.rint(actual * factor));
    return pattern(factor == 0 ? predicted : (double) units / factor, actual);
  }

  /** Returns 0 for values that use all bits of a double. */
  private double factorOf(int scale, long least, long greatest) {
    if (scale != FLOAT_SCALE) {
      return Bucket.isFloating(type) ? FACTORS[scale] : 1;
    }
    int one = Math.getExponent(Double.longBitsToDouble(least));
    int other = Math.getExponent(Double.longBitsToDouble(greatest));
    int exponent = Math.max(Math.min(one, other), Math.max(one, other) - 4);
    return Math.scalb(1.0, 23 - Math.max(exponent, Float.MIN_EXPONENT));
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
    double end = Bucket.number(type, last);
    double factor = factorOf(scale, least, greatest);
    long sum =
        Bucket.isFloating(type)
            ? Double.doubleToLongBits(
                total(
                    (start + end) / 2 * (double) count,
                    Double.longBitsToDouble(given.sum()),
                    factor))
            : integer((first + last) * count / 2, given.sum());
    if (detail != Bucket.Detail.STEPS) {
      return new Bucket(detail, times, count, first, last, least, greatest, sum, null);
    }
    if (skipsSteps) {
      skipSteps();
      return new Bucket(Bucket.Detail.SUM, times, count, first, last, least, greatest, sum, null);
    }
    Bucket.Steps actual = given.steps() == null ? NO_STEPS : given.steps();
    double evenArea =
        (Bucket.number(type, sum) - end) * ((double) span / (double) Math.max(1, count - 1));
    fallKind = (int) integer(fallKind, USUAL_FALLS.indexOf(actual.fall()));
    double area = total(evenArea, actual.area(), factor);
    longestGap = integer(longestGap, actual.longestGap());
    Bucket.Counter counter = null;
    if (outdated) {
      total(0, 0, factor);
    } else {
      boolean resets =
          fallKind == SEVERAL_FALLS
              && 2 * Bucket.number(type, least) <= Bucket.number(type, greatest);
      counter = codeCounter(actual.counter(), firstCode, resets, factor);
    }
    double fall =
        fallKind >= 0 ? USUAL_FALLS.get(fallKind) : total(start - end, actual.fall(), factor);
    // Version 2 has no inner values. A rise by at most a tenth is the same without them.
    if (outdated
        && fall == 0
        && 10 * (end - start) <= Math.abs(end)
        && Math.max(-start, end) < EXACT_INTEGER_MAX) {
      counter = new Bucket.Counter(last, last, Double.NaN, first, first);
    }
    var steps = new Bucket.Steps(area, longestGap, fall, counter);
    return new Bucket(detail, times, count, first, last, least, greatest, sum, steps);
  }

  private Bucket.Counter codeCounter(
      Bucket.Counter actual, long firstCode, boolean resets, double factor) {
    int scale = scale();
    long second = integer(firstCode, toCode(actual.second(), scale));
    long previous = integer(lastCode + firstCode - second, toCode(actual.previous(), scale));
    long from = toValue(integer(second, toCode(actual.from(), scale)), scale);
    long to = toValue(integer(previous, toCode(actual.to(), scale)), scale);
    boolean given = !Double.isNaN(actual.increase());
    boolean keeps = integer(second == lastCode ? 0 : 1, given ? 1 : 0) == 1;
    double rise = Bucket.number(type, to) - Bucket.number(type, from);
    increase = total(!keeps ? 0 : resets ? increase : rise, given ? actual.increase() : 0, factor);
    return new Bucket.Counter(
        toValue(second, scale), from, keeps ? increase : Double.NaN, to, toValue(previous, scale));
  }

  /** No other field is predicted from the steps. */
  private void skipSteps() {
    fallKind = (int) integer(fallKind, 0);
    int fields = STEP_FIELDS + (outdated ? 0 : COUNTER_FIELDS) + (fallKind >= 0 ? 0 : TOTAL_FIELDS);
    for (int left = fields; left > 0; left--) {
      integer(0, 0);
    }
  }

  private int scale() {
    return form & ((1 << SCALE_BITS) - 1);
  }

  /** Returns a scale that keeps every bit of the values, preferably the previous one. */
  final int scaleOf(Bucket bucket) {
    Bucket.Counter counter = (bucket.steps() == null ? NO_STEPS : bucket.steps()).counter();
    for (int i = 0; type == TSDataType.DOUBLE && i <= FLOAT_SCALE; i++) {
      int scale = i == 0 ? scale() : i;
      if (scale > 0
          && LongStream.of(
                  bucket.first(),
                  bucket.last(),
                  bucket.least(),
                  bucket.greatest(),
                  counter.second(),
                  counter.from(),
                  counter.to(),
                  counter.previous())
              .allMatch(value -> toValue(toCode(value, scale), scale) == value)) {
        return scale;
      }
    }
    return type == TSDataType.FLOAT ? FLOAT_SCALE : 0;
  }

  private static long toCode(long value, int scale) {
    if (scale == FLOAT_SCALE) {
      return Float.floatToRawIntBits((float) Double.longBitsToDouble(value));
    }
    return scale == 0 ? value : Math.round(Double.longBitsToDouble(value) * FACTORS[scale]);
  }

  private static long toValue(long code, int scale) {
    if (scale == FLOAT_SCALE) {
      return Double.doubleToRawLongBits(Float.intBitsToFloat((int) code));
    }
    return scale == 0 ? code : Double.doubleToRawLongBits((double) code / FACTORS[scale]);
  }

  /** Builds a segment from buckets in ascending order. */
  public static final class Encoder extends BucketCoder {
    private final FieldBits.Writer segment;

    public Encoder(TSDataType type) {
      super(type, /* skipsSteps= */ false, /* outdated= */ false);
      segment = new FieldBits.Writer(type.serialize());
    }

    public void add(Bucket bucket) {
      segment.beginRecord();
      code(bucket, scaleOf(bucket));
    }

    @Override
    long integer(long predicted, long actual) {
      segment.write(actual - predicted);
      return actual;
    }

    public int size() {
      return segment.size();
    }

    public byte[] toSegment() {
      return segment.toBytes();
    }
  }

  /** Reads a segment whose checksum has been verified. */
  public static final class Decoder extends BucketCoder {
    private final FieldBits.Reader segment;

    /** The buckets can have less detail than was stored, but at least the needed part of it. */
    public Decoder(byte[] segment, Bucket.Detail needed, boolean outdated) {
      super(TSDataType.deserialize(segment[0]), needed != Bucket.Detail.STEPS, outdated);
      this.segment = new FieldBits.Reader(segment);
    }

    /** Returns the next bucket, or null at the end. */
    public Bucket next() {
      return segment.nextRecord() ? code(BLANK, 0) : null;
    }

    @Override
    long integer(long predicted, long actual) {
      return predicted + segment.read();
    }
  }
}

package io.sluice.datanode.query.held;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;

/** Tells from consecutive points whether a series is read at a fixed interval. Not thread-safe. */
public final class IntervalSample {
  /** The number of points that a sample should have. */
  public static final int POINTS_MAX = 64;

  /** Fewer points can be regular by chance, as when a setpoint is changed in steps. */
  private static final int POINTS_MIN = 20;

  /** The share by which a regular interval can differ from the usual one. */
  private static final double JITTER = 0.2;

  private static final MathContext TWO_DIGITS = new MathContext(2);

  private final List<Long> intervals = new ArrayList<>();
  private final boolean discrete;
  private long previousTime;
  private Object previousValue;
  private boolean repeats;

  /**
   * Creates an empty sample.
   *
   * @param discrete whether the values are states, which a periodic source would repeat
   */
  public IntervalSample(boolean discrete) {
    this.discrete = discrete;
  }

  /** Adds the next point in ascending or in descending order. */
  public void add(long time, Object value) {
    if (previousValue != null) {
      intervals.add(Math.abs(time - previousTime));
      repeats |= value.equals(previousValue);
    }
    previousTime = time;
    previousValue = value;
  }

  public boolean isLargeEnough() {
    return intervals.size() + 1 >= POINTS_MIN;
  }

  /**
   * Returns the longest usual interval of some samples of one series, rounded to two digits. It is
   * {@link Reporting#ON_CHANGE} unless all samples that are large enough are regular.
   */
  public static long usualInterval(List<IntervalSample> samples) {
    long[] usual =
        samples.stream()
            .filter(IntervalSample::isLargeEnough)
            .mapToLong(IntervalSample::usualInterval)
            .sorted()
            .toArray();
    return usual.length == 0 || usual[0] == Reporting.ON_CHANGE
        ? Reporting.ON_CHANGE
        : new BigDecimal(usual[usual.length - 1], TWO_DIGITS).longValue();
  }

  private long usualInterval() {
    long median = intervals.stream().sorted().toList().get(intervals.size() / 2);
    long regular =
        intervals.stream()
            .filter(one -> (double) Math.abs(one - median) <= JITTER * (double) median)
            .count();
    return 3 * regular >= 2L * intervals.size() && (repeats || !discrete)
        ? median
        : Reporting.ON_CHANGE;
  }
}

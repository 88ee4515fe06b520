package io.sluice.datanode.query.held;

import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimePrecision;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Tells from consecutive points whether a series is read at a fixed interval. Not thread-safe. */
public final class IntervalSample {
  /** The number of points that a sample should have. */
  public static final int POINTS_MAX = 64;

  /** Fewer points can be regular by chance, as when a setpoint is changed in steps. */
  public static final int POINTS_MIN = 20;

  /** The share by which a regular interval can differ from the usual one. */
  private static final double JITTER = 0.5;

  private static final MathContext TWO_DIGITS = new MathContext(2);

  private final List<Long> intervals = new ArrayList<>();

  /** The intervals after which the value has been the same. */
  private final List<Long> repeated = new ArrayList<>();

  private final boolean discrete;
  private long previousTime;
  private Object previousValue;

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
      long interval = Math.abs(time - previousTime);
      intervals.add(interval);
      if (value.equals(previousValue)) {
        repeated.add(interval);
      }
    }
    previousTime = time;
    previousValue = value;
  }

  public boolean isLargeEnough() {
    return intervals.size() + 1 >= POINTS_MIN;
  }

  /**
   * Decides the sampling from the first and the last points of a series, which must be {@linkplain
   * #isLargeEnough enough}. If their rates differ, the longer interval applies.
   *
   * <p>Only an MQTT series can turn out to be sent on change. It is if it is irregular. If it is
   * regular, it is unclear, because its points do not show what has caused their messages.
   */
  public static Sampling decide(
      IntervalSample first, IntervalSample last, Sampling.SetBy setBy, TimePrecision precision) {
    boolean regular = first.isRegular() && last.isRegular();
    boolean published = setBy == Sampling.SetBy.MQTT;
    if (published && !regular) {
      return Sampling.onChange(setBy);
    }
    long ticks = new BigDecimal(Math.max(first.median(), last.median()), TWO_DIGITS).longValue();
    return Sampling.sampled(
            regular ? Duration.between(Instant.EPOCH, precision.instant(ticks)) : Duration.ZERO,
            setBy)
        .withUnclear(published);
  }

  /** Returns whether an interval is close enough to the usual one. */
  public static boolean isUsual(long interval, long usual) {
    return (double) Math.abs(interval - usual) < JITTER * (double) usual;
  }

  private long median() {
    return intervals.stream().sorted().toList().get(intervals.size() / 2);
  }

  private boolean isRegular() {
    long median = median();
    long regular = intervals.stream().filter(one -> isUsual(one, median)).count();
    return 4 * regular >= 3L * intervals.size() && (repeats() || !discrete);
  }

  /** A source that sends changes can also repeat a value, but only after a rest. */
  private boolean repeats() {
    long median = median();
    return repeated.stream().anyMatch(one -> isUsual(one, median));
  }
}

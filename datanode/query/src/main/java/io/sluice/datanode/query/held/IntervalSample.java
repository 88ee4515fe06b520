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
   * Decides the sampling from the first and the last points of a series, which must be {@linkplain
   * #isLargeEnough enough}. If their rates differ, the longer interval applies.
   *
   * <p>Only an MQTT series can turn out to be sent on change. It is if it is irregular, or if it
   * pauses without ever repeating a value.
   */
  public static Sampling decide(
      IntervalSample first, IntervalSample last, Sampling.SetBy setBy, TimePrecision precision) {
    boolean regular = first.isRegular() && last.isRegular();
    if (setBy == Sampling.SetBy.MQTT && (!regular || (first.rests() && last.rests()))) {
      return Sampling.onChange(setBy);
    }
    long ticks = new BigDecimal(Math.max(first.median(), last.median()), TWO_DIGITS).longValue();
    return Sampling.sampled(
        regular ? Duration.between(Instant.EPOCH, precision.instant(ticks)) : Duration.ZERO, setBy);
  }

  private long median() {
    return intervals.stream().sorted().toList().get(intervals.size() / 2);
  }

  private boolean isRegular() {
    long median = median();
    long regular =
        intervals.stream()
            .filter(one -> (double) Math.abs(one - median) < JITTER * (double) median)
            .count();
    return 4 * regular >= 3L * intervals.size() && (repeats || !discrete);
  }

  /** Returns whether the source has skipped several readings, and has repeated no value. */
  private boolean rests() {
    long median = median();
    return !repeats && intervals.stream().anyMatch(one -> one / 3 >= median);
  }
}

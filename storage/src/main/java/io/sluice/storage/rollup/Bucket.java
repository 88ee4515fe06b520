package io.sluice.storage.rollup;

import io.sluice.common.time.TimeRange;
import org.apache.tsfile.enums.TSDataType;

/**
 * Statistics of consecutive points of a series. The values and the sum of a floating-point series
 * are the bits of doubles. Those of other series are integers, with 1 for true.
 *
 * @param detail the components that are valid
 * @param least the smallest value except NaN, or NaN if there is no other
 * @param steps null unless the detail is {@link Detail#STEPS}
 */
public record Bucket(
    Detail detail,
    TimeRange times,
    long count,
    long first,
    long last,
    long least,
    long greatest,
    long sum,
    Steps steps) {

  /** Each level includes those before it. */
  public enum Detail {
    /** The count and the times. */
    TIMES,
    /** The first and the last value. */
    ENDS,
    EXTREMES,
    SUM,
    /** The steps. The first and the last value are then finite. */
    STEPS;

    public boolean includes(Detail other) {
      return compareTo(other) >= 0;
    }

    public Detail atMost(Detail other) {
      return includes(other) ? other : this;
    }
  }

  /**
   * What happens between the first point and the last.
   *
   * @param area the integral in values times ticks, if each value holds until the next
   * @param longestGap the most ticks between two adjacent points
   * @param fall the size of the only decrease: 0 if there is none, and NaN if there are several or
   *     a counter has a false reading
   * @param counter null if an outdated rollup does not determine it
   */
  public record Steps(double area, long longestGap, double fall, Counter counter) {}

  /** The other components of the {@code CounterRun} of a counter without attributes. */
  public record Counter(long second, long from, double increase, long to, long previous) {}

  public static Bucket ofTimes(TimeRange times, long count) {
    return new Bucket(Detail.TIMES, times, count, 0, 0, 0, 0, 0, null);
  }

  public static boolean isFloating(TSDataType type) {
    return type == TSDataType.FLOAT || type == TSDataType.DOUBLE;
  }

  /** Converts a value of a bucket to a number. */
  public static double number(TSDataType type, long value) {
    return isFloating(type) ? Double.longBitsToDouble(value) : (double) value;
  }
}

package io.sluice.common.time;

import java.util.function.LongFunction;

/**
 * Time stamps from {@code first} to {@code last}, both inclusive (Long.MAX_VALUE is a legal time
 * stamp).
 */
public record TimeRange(long first, long last) {
  public static final TimeRange ALL = new TimeRange(Long.MIN_VALUE, Long.MAX_VALUE);
  public static final TimeRange NONE = new TimeRange(Long.MAX_VALUE, Long.MIN_VALUE);

  /** Returns all earlier timestamps. */
  public static TimeRange before(long time) {
    return time == Long.MIN_VALUE ? NONE : new TimeRange(Long.MIN_VALUE, time - 1);
  }

  /** Returns all later timestamps. */
  public static TimeRange after(long time) {
    return time == Long.MAX_VALUE ? NONE : new TimeRange(time + 1, Long.MAX_VALUE);
  }

  public boolean empty() {
    return first > last;
  }

  public boolean contains(long time) {
    return first <= time && time <= last;
  }

  public boolean contains(TimeRange other) {
    return first <= other.first && other.last <= last;
  }

  public boolean overlaps(TimeRange other) {
    return first <= other.last && other.first <= last;
  }

  public TimeRange intersect(TimeRange other) {
    return new TimeRange(Math.max(first, other.first), Math.min(last, other.last));
  }

  /** The smallest range that holds both. */
  public TimeRange span(TimeRange other) {
    return new TimeRange(Math.min(first, other.first), Math.max(last, other.last));
  }

  /** Describes this range for a message, as in "from A to B". It must not be empty. */
  public String describe(LongFunction<String> format) {
    if (first == Long.MIN_VALUE) {
      return last == Long.MAX_VALUE ? "of all times" : "before " + format.apply(last + 1);
    }
    return last == Long.MAX_VALUE
        ? "after " + format.apply(first - 1)
        : "from " + format.apply(first) + " to " + format.apply(last);
  }
}

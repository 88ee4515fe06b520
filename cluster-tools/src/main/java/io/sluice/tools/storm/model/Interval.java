package io.sluice.tools.storm.model;

import java.util.List;

/** The timestamps from {@code fromMs}, inclusive, to {@code toMs}, exclusive. */
public record Interval(long fromMs, long toMs) {
  public static final Interval ALL = new Interval(Long.MIN_VALUE, Long.MAX_VALUE);
  static final Interval NONE = new Interval(0, 0);

  /** Returns the interval of {@code count} consecutive timestamps. */
  public static Interval of(long fromMs, int count) {
    return new Interval(fromMs, fromMs + count);
  }

  /** Returns the timestamps from this one on. */
  public static Interval from(long timeMs) {
    return new Interval(timeMs, Long.MAX_VALUE);
  }

  static Interval before(long timeMs) {
    return new Interval(Long.MIN_VALUE, timeMs);
  }

  /** Returns the number of timestamps in a bounded interval. */
  public int count() {
    return Math.toIntExact(toMs - fromMs);
  }

  /** Returns whether the timestamp is in this interval. */
  public boolean contains(long timeMs) {
    return fromMs <= timeMs && timeMs < toMs;
  }

  /** Returns the parts of this interval before and after another one. They may be empty. */
  List<Interval> without(Interval other) {
    return other.isEmpty()
        ? List.of(this)
        : List.of(intersect(before(other.fromMs)), intersect(from(other.toMs)));
  }

  Interval intersect(Interval other) {
    return new Interval(Math.max(fromMs, other.fromMs), Math.min(toMs, other.toMs));
  }

  boolean isEmpty() {
    return fromMs >= toMs;
  }
}

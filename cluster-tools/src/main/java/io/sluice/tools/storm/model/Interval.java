package io.sluice.tools.storm.model;

/** The timestamps from {@code fromMs}, inclusive, to {@code toMs}, exclusive. */
public record Interval(long fromMs, long toMs) {
  public static final Interval ALL = new Interval(Long.MIN_VALUE, Long.MAX_VALUE);

  /** Returns the interval of {@code count} consecutive timestamps. */
  public static Interval of(long fromMs, int count) {
    return new Interval(fromMs, fromMs + count);
  }

  static Interval from(long timeMs) {
    return new Interval(timeMs, Long.MAX_VALUE);
  }

  static Interval before(long timeMs) {
    return new Interval(Long.MIN_VALUE, timeMs);
  }

  /** Returns the number of timestamps in a bounded interval. */
  public int count() {
    return Math.toIntExact(toMs - fromMs);
  }

  Interval intersect(Interval other) {
    return new Interval(Math.max(fromMs, other.fromMs), Math.min(toMs, other.toMs));
  }

  boolean isEmpty() {
    return fromMs >= toMs;
  }
}

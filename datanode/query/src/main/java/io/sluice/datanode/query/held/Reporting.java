package io.sluice.datanode.query.held;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.sql.statement.Hold;
import io.sluice.storage.point.SeriesInfo;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * How a series reports around a time range, from which follows how long its values hold (ADR 108).
 *
 * @param interval the usual ticks between two readings, or {@link #ON_CHANGE}
 * @param hasQualities whether another series records the quality of its values
 * @param horizon the last time of which its collector knows; empty without a collector
 * @param beganEarlier whether it has a point before the range
 * @param latest the last timestamp up to the end of the range
 */
public record Reporting(
    SeriesInfo series,
    long interval,
    boolean hasQualities,
    OptionalLong horizon,
    boolean beganEarlier,
    OptionalLong latest) {
  /** The interval of a series whose values last until the next point. */
  public static final long ON_CHANGE = 0;

  /** A fast source can stall for this long, or for ten intervals, without causing a gap. */
  private static final Duration STALL = Duration.ofSeconds(10);

  /** Returns for how many ticks a value is known. One missing reading is no gap, but two are. */
  public long ticksMax(TimePrecision precision) {
    return interval == ON_CHANGE
        ? Hold.UNLIMITED
        : Math.max(interval * 5 / 2, Math.min(10 * interval, precision.ticks(STALL)));
  }

  /**
   * Returns the clause for a query. A source whose clock is ahead is known until its last point.
   */
  public Hold hold(long ticksMax, long now) {
    return new Hold(ticksMax, Math.max(now, latest.orElse(now)));
  }

  /** Returns the part of a range whose points HOLD omits, because they have overtaken a backlog. */
  public TimeRange beyondHorizon(TimeRange times) {
    return times
        .intersect(TimeRange.after(horizon.orElse(Long.MAX_VALUE)))
        .intersect(new TimeRange(Long.MIN_VALUE, latest.orElse(Long.MIN_VALUE)));
  }

  /** Returns whether each point is a valid reading that stands for the same length of time. */
  public boolean hasEqualReadings() {
    return interval != ON_CHANGE && !hasQualities;
  }
}

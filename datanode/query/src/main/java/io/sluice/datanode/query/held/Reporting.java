package io.sluice.datanode.query.held;

import io.sluice.common.time.TimeRange;
import io.sluice.sql.statement.Hold;
import io.sluice.storage.point.SeriesInfo;

/**
 * What a chart or a table needs to know to hold the values of a series (ADR 108). None of it
 * depends on their time range.
 *
 * @param collected whether a collector says how far it has come
 * @param horizon the last time up to which the series is complete, or Long.MAX_VALUE
 * @param latest its last timestamp, or Long.MIN_VALUE
 */
public record Reporting(SeriesInfo series, boolean collected, long horizon, long latest) {
  /**
   * Returns the clause for a query. A source whose clock is ahead is known until its last point.
   */
  public Hold hold(long ticksMax, long now) {
    return new Hold(ticksMax, Math.max(now, latest));
  }

  /** Returns the part of a range whose points HOLD omits, because they have overtaken a backlog. */
  public TimeRange beyondHorizon(TimeRange times) {
    return times
        .intersect(TimeRange.after(horizon))
        .intersect(new TimeRange(Long.MIN_VALUE, latest));
  }
}

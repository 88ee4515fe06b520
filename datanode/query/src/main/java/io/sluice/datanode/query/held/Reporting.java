package io.sluice.datanode.query.held;

import io.sluice.common.time.TimePrecision;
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
 * @param latest the last timestamp up to the end of the range
 */
public record Reporting(
    SeriesInfo series,
    long interval,
    boolean hasQualities,
    OptionalLong horizon,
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

  /** Returns whether each point is a valid reading that stands for the same length of time. */
  public boolean hasEqualReadings() {
    return interval != ON_CHANGE && !hasQualities;
  }
}

package io.sluice.sql.statement;

import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimePrecision;

/**
 * How a query lets each value last until the next point of its series.
 *
 * @param ticksMax how long a value lasts at most, or {@link #UNLIMITED}
 * @param now the start of the statement, after which nothing is known
 */
public record Hold(long ticksMax, long now, Kind kind) {
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** Which values are held, and for how long. */
  public enum Kind {
    /** All values, for {@link #ticksMax}. */
    FIXED,
    /** All values, for as long as the sampling of their series allows. */
    BY_SAMPLING,
    /** The same where the sampling calls for it. The query has neither HOLD nor RAW. */
    AUTOMATIC
  }

  /** A clause with the same limit for all series. */
  public Hold(long ticksMax, long now) {
    this(ticksMax, now, Kind.FIXED);
  }

  /**
   * Returns how long a value of one series lasts at most. With HOLD, an interval that the node has
   * only found in the points of a client sets no limit, because that clause says otherwise.
   */
  public long ticksMax(Sampling sampling, TimePrecision precision) {
    boolean follows =
        kind == Kind.AUTOMATIC
            || (kind == Kind.BY_SAMPLING && sampling.setBy() != Sampling.SetBy.AUTOMATIC);
    return follows ? Math.min(ticksMax, sampling.ticksMax(precision)) : ticksMax;
  }
}

package io.sluice.sql.statement;

import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimePrecision;

/**
 * The clause HOLD: each value lasts until the next point of its series.
 *
 * @param ticksMax how long a value lasts at most, or {@link #UNLIMITED}
 * @param now the start of the statement, after which nothing is known
 * @param followsSampling whether the interval of a series takes the place of {@code ticksMax}
 */
public record Hold(long ticksMax, long now, boolean followsSampling) {
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** A clause with the same limit for all series. */
  public Hold(long ticksMax, long now) {
    this(ticksMax, now, /* followsSampling= */ false);
  }

  /**
   * Returns how long a value of one series lasts at most. An interval that the node has only found
   * in the points of a client sets no limit, because HOLD is how that client says otherwise.
   */
  public long ticksMax(Sampling sampling, TimePrecision precision) {
    return followsSampling && sampling.setBy() != Sampling.SetBy.AUTOMATIC
        ? sampling.ticksMax(precision)
        : ticksMax;
  }
}

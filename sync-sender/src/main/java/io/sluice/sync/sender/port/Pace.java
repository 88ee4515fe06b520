package io.sluice.sync.sender.port;

import io.sluice.common.sync.BacklogOrder;

/**
 * How urgently a feed needs its next changeset, and what its sink allows.
 *
 * @param bulkPaused whether only the series with a priority may be sent
 * @param sliceUrgency the link has room for a slice that is at least this urgent; negative for none
 * @param burstBytes more new rows than this would delay more urgent ones
 */
public record Pace(
    BacklogOrder order, boolean bulkPaused, Lag lag, int sliceUrgency, long burstBytes) {
  public static final Pace IN_ORDER = new Pace(BacklogOrder.IN_ORDER, false, Lag.NONE);

  /** Creates the pace of a feed that has the link to itself. */
  public Pace(BacklogOrder order, boolean bulkPaused, Lag lag) {
    this(order, bulkPaused, lag, Integer.MAX_VALUE, Long.MAX_VALUE);
  }

  /** What the feed knows of its distance from the newest rows. */
  public enum Lag {
    /** It has reached them lately. */
    NONE,
    /** Its session has just begun. */
    UNKNOWN,
    /** It has not reached them for some seconds. */
    OVERDUE,

    /** It has deferred the bulk for a while, so the link may have recovered. */
    RESTED
  }
}

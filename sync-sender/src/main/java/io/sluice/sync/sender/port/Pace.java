package io.sluice.sync.sender.port;

import io.sluice.common.sync.BacklogOrder;

/**
 * How urgently a feed needs its next changeset, and what its sink allows.
 *
 * @param bulkPaused whether only the series with a priority may be sent
 */
public record Pace(BacklogOrder order, boolean bulkPaused, Lag lag) {
  public static final Pace IN_ORDER = new Pace(BacklogOrder.IN_ORDER, false, Lag.NONE);

  /** What the feed knows of its distance from the newest rows. */
  public enum Lag {
    /** It has reached them lately. */
    NONE,
    /** Its session has just begun. */
    UNKNOWN,
    /** It has not reached them for some seconds. */
    OVERDUE
  }
}

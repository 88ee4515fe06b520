package io.sluice.storage.region.defer;

import io.sluice.common.sync.Route;

/**
 * The points of one route that a backfill, a rejoin or a resend leaves to a later changeset. A
 * changeset has only one route, and a deletion finds its points at the receiver by their route.
 *
 * @param stepIndex the log index of the backfill, rejoin or resend
 * @param index the log index at which the changeset ends, or {@link #POSTPONED}
 */
public record Sequel(long stepIndex, Route route, long index) {
  /** The index of a sequel that waits for the sink's byte budget. */
  public static final long POSTPONED = Long.MAX_VALUE;
}

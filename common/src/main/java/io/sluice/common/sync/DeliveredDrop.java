package io.sluice.common.sync;

import java.util.UUID;

/**
 * The evidence that a pipe has delivered the drop of a region, from which the pipe can repeat the
 * deletion for a restored receiver (ADR 78).
 *
 * @param database as the sender names it
 * @param createdAtMs of the region; it is equal for all regions of a database
 * @param index of the drop in the region's log
 * @param content empty if the drop is not to be repeated
 */
public record DeliveredDrop(
    long pipeNumber,
    int regionId,
    UUID region,
    String database,
    long createdAtMs,
    long index,
    DropBytes content) {

  /** Returns whether a region belongs to a later database that can have the same series. */
  public boolean precedes(int otherId, String otherDatabase, long otherCreatedAtMs) {
    boolean sibling = otherDatabase.equals(database) && otherCreatedAtMs == createdAtMs;
    return otherId > regionId && !sibling && overlap(database, otherDatabase);
  }

  /** Returns whether two databases are equal, or one is below the other. */
  public static boolean overlap(String one, String other) {
    return one.equals(other) || one.startsWith(other + ".") || other.startsWith(one + ".");
  }
}

package io.sluice.storage.region;

import io.sluice.common.sync.EpochHistory;

/**
 * The state of a region when a pipe was created. It separates the region's history from the changes
 * that the pipe must deliver under all circumstances.
 *
 * @param index the last applied log index
 * @param epoch the leader epoch of that index, which identifies the log
 * @param lastDataIndex the last entry that had changed points or schema
 * @param firstUnexpiredTime points with an earlier timestamp had expired; Long.MIN_VALUE if none
 *     had
 * @param late whether it was recorded after the pipe's creation, so that the history may include
 *     writes that the pipe must deliver
 */
public record Baseline(
    long index, long epoch, long lastDataIndex, long firstUnexpiredTime, boolean late) {
  /** The baseline of a region without history: every change counts as new. */
  public static final Baseline NONE = new Baseline(0, EpochHistory.NONE, 0, Long.MIN_VALUE, false);

  /** Returns the log index up to which all entries are known to precede the pipe. */
  public long certainIndex() {
    return late ? 0 : index;
  }
}

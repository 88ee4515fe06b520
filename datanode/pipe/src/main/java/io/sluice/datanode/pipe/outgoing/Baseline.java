package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.sync.EpochHistory;
import io.sluice.storage.region.image.RegionImage;

/**
 * The state of a region when a pipe was created. It separates the region's history from the changes
 * that the pipe must deliver under all circumstances.
 *
 * @param index the last applied log index
 * @param epoch the leader epoch of that index, which identifies the log
 * @param lastDataIndex the last entry that had changed points or schema
 * @param firstUnexpiredMs points with an earlier timestamp had expired; Long.MIN_VALUE if none had
 * @param late whether this node learned of the pipe after its creation, so that the history may
 *     include writes that the pipe must deliver
 */
record Baseline(long index, long epoch, long lastDataIndex, long firstUnexpiredMs, boolean late) {
  /** The baseline of a region without history: every change counts as new. */
  static final Baseline NONE = new Baseline(0, EpochHistory.NONE, 0, Long.MIN_VALUE, false);

  static Baseline of(RegionImage image, long firstUnexpiredMs, boolean late) {
    return new Baseline(
        image.index(),
        image.epochs().numberAt(image.index()),
        image.lastDataIndex(),
        firstUnexpiredMs,
        late);
  }

  /** Whether the region's log still contains this state, which a restore from a backup can undo. */
  boolean isPartOf(RegionImage image) {
    return index <= image.index() && image.epochs().numberAt(index) == epoch;
  }
}

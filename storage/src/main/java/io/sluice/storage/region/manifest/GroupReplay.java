package io.sluice.storage.region.manifest;

import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.List;

/**
 * Replays a manifest's records in small batches as they are read. A group can describe the whole
 * schema, and its parsed records take several times the heap of the image that they produce.
 * Holding them all could prevent a node from starting with the heap it was running with.
 */
final class GroupReplay {
  private static final int BATCH_RECORD_BYTES = 256 << 10;

  private final List<Change> batch = new ArrayList<>();
  private long batchRecordBytes;
  private RegionImage image;

  /** Reported only if the group turns out to be complete, since a torn group is ignored. */
  private RuntimeException contradiction;

  GroupReplay(RegionImage image) {
    this.image = image;
  }

  void add(Change change, long recordBytes) {
    batch.add(change);
    batchRecordBytes += recordBytes;
    if (batchRecordBytes >= BATCH_RECORD_BYTES) {
      replayBatch();
    }
  }

  /** Returns the image after a complete group; throws if its records contradict each other. */
  RegionImage finish() {
    replayBatch();
    if (contradiction != null) {
      throw contradiction;
    }
    return image;
  }

  private void replayBatch() {
    try {
      image = contradiction == null ? image.replay(batch) : image;
    } catch (RuntimeException e) {
      contradiction = e;
    }
    batch.clear();
    batchRecordBytes = 0;
  }
}

package io.sluice.datanode.internal.server;

import io.sluice.common.rpc.StageChunkReq;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.StagingFolder;
import io.sluice.storage.region.replica.LocalRegion;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;

/** Files that other nodes stage here, chunk by chunk. Thread-safe. */
final class StagedChunks {
  private static final int LOCKS = 64;

  /** Chunks of one file are written one after another; files share these locks by their hash. */
  private final Object[] locks = new Object[LOCKS];

  StagedChunks() {
    Arrays.setAll(locks, i -> new Object());
  }

  void write(LocalRegion region, StageChunkReq req) throws StatusException, IOException {
    int hash = Objects.hash(region.id(), req.getName());
    try {
      synchronized (locks[Math.floorMod(hash, LOCKS)]) {
        new StagingFolder(region.stagingFolder())
            .write(
                req.getName(), req.getOffset(), req.bufferForData(), req.getCrc32c(), req.isLast());
      }
    } catch (StagingFolder.RefusedChunkException e) {
      throw new StatusException(StatusCode.ILLEGAL_PARAMETER, e.getMessage(), e);
    }
  }
}

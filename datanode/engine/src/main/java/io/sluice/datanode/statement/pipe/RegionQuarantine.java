package io.sluice.datanode.statement.pipe;

import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.QuarantineRequest;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.util.List;

/** The quarantine of one pipe in one region, which may belong to a dropped database. */
record RegionQuarantine(ClusterRegions regions, PipeInfo pipe, PipeDetail detail) {
  /** Returns the quarantined series and the recorded losses. */
  List<QuarantinedRange> list() throws StatusException {
    try {
      return access().ask(new QuarantineRequest(pipe.getNumber(), !pipe.isSyncDeletions()));
    } catch (StatusException e) {
      if (!detail.isDropped()) {
        throw e;
      }
      regions.refresh();
      if (regions.region(detail.getRegion()).isEmpty()) {
        return List.of(); // The pipes have finished with it meanwhile.
      }
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "The leader of region %d of the deleted database %s does not answer. Try again."
              .formatted(detail.getRegion(), detail.getDatabase()),
          e);
    }
  }

  /**
   * Releases all quarantined series.
   *
   * @param discardsDeleted whether their deleted points are given up
   */
  void release(boolean discardsDeleted) throws StatusException {
    LogEntry entry =
        discardsDeleted
            ? new LogEntry.DiscardDeleted(pipe.getNumber())
            : new LogEntry.Rejoin(pipe.getNumber());
    ApplyResult result = access().propose(entry).join();
    if (result instanceof ApplyResult.Refused refused) {
      throw new StatusException(refused.code(), refused.message());
    }
    if (result instanceof ApplyResult.Unavailable unavailable) {
      throw new StatusException(unavailable.code(), unavailable.message());
    }
    if (!(result instanceof ApplyResult.Applied)) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "the region answered a write like a pipe's piece");
    }
  }

  private RegionAccess access() throws StatusException {
    if (regions.region(detail.getRegion()).isEmpty()) {
      regions.refresh();
    }
    return regions.region(detail.getRegion()).orElseThrow(() -> PipeRegions.unknown(detail));
  }
}

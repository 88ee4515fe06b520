package io.sluice.datanode.pipe.incoming;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Overlap;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.receiver.port.LoadOutcome;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proposes a part's entry to its region, and converts the result for the receiver. */
final class PartLoad {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private PartLoad() {}

  /** Makes the entry's file available at the region's leader; may block. */
  interface Preparation {
    void run() throws StatusException;
  }

  /**
   * @param loaders threads that prepare and propose, since proposing to a busy region blocks
   * @return never completes exceptionally
   */
  static CompletableFuture<LoadOutcome> of(
      RegionAccess region,
      LogEntry load,
      Optional<Overlap> overlap,
      Preparation preparation,
      Executor loaders) {
    LogEntry entry =
        overlap
            .<LogEntry>map(known -> new LogEntry.Received(known, /* rescaled= */ false, load))
            .orElse(load);
    try {
      return CompletableFuture.supplyAsync(() -> proposed(region, entry, preparation), loaders)
          .thenCompose(result -> result)
          .thenApply(PartLoad::outcome)
          .exceptionally(cause -> failed(region, cause));
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedFuture(new LoadOutcome.Unavailable("closing"));
    }
  }

  private static CompletableFuture<ApplyResult> proposed(
      RegionAccess region, LogEntry entry, Preparation preparation) {
    try {
      preparation.run();
    } catch (StatusException e) {
      throw new CompletionException(e);
    }
    return region.propose(entry);
  }

  private static LoadOutcome outcome(ApplyResult result) {
    if (result instanceof ApplyResult.Applied applied) {
      return new LoadOutcome.Applied(applied.shared());
    } else if (result instanceof ApplyResult.AppliedPositionMismatch mismatch) {
      return new LoadOutcome.Mismatch(mismatch.actual());
    } else if (result instanceof ApplyResult.Conflicts refused) {
      return new LoadOutcome.Conflict(refused.conflicts());
    } else if (result instanceof ApplyResult.Refused refused) {
      return new LoadOutcome.Refused(refused.message());
    }
    var unavailable = (ApplyResult.Unavailable) result;
    return unavailable.code() == StatusCode.SERIES_LIMIT
        ? new LoadOutcome.SeriesLimit(unavailable.message())
        : new LoadOutcome.Unavailable(unavailable.message());
  }

  private static LoadOutcome failed(RegionAccess region, Throwable cause) {
    Throwable why = cause instanceof CompletionException ? cause.getCause() : cause;
    if (!(why instanceof StatusException)) {
      LOG.error("loading into region {} failed", region.id(), why);
    }
    return new LoadOutcome.Unavailable("region " + region.id() + ": " + why.getMessage());
  }
}

package io.sluice.datanode;

import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Seals the memtables of the regions led here at an orderly stop, so that the next start has fewer
 * rows to replay. Only an optimization: all rows are in the log. Rows that a pipe streams stay in
 * the log, so that the pipe continues exactly where it stopped.
 */
public final class SealAtStop implements AutoCloseable {
  /** Well below the time after which supervisors kill a process that they asked to stop. */
  public static final Duration WAIT_MAX = Duration.ofSeconds(15);

  private static final Logger LOG = LoggerFactory.getLogger(SealAtStop.class);

  private final LocalRegions regions;
  private final Duration waitMax;

  /**
   * @param waitMax for all regions together; one without a majority of its replicas cannot seal
   */
  public SealAtStop(LocalRegions regions, Duration waitMax) {
    this.regions = regions;
    this.waitMax = waitMax;
  }

  /**
   * Returns once all is sealed, or {@code waitMax} has passed. To be called when no client is
   * served any more.
   */
  @Override
  public void close() throws InterruptedException {
    List<CompletableFuture<ApplyResult>> seals =
        regions.all().stream()
            .filter(LocalRegion::leads)
            .filter(region -> !region.memoryRows().held())
            .map(LocalRegion::flush)
            .toList();
    try {
      CompletableFuture.allOf(seals.toArray(CompletableFuture[]::new))
          .get(waitMax.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.info(
          "not everything was sealed within {}; the next start reads it from the log", waitMax);
      return;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a seal completes with an answer, always", e);
    }
    for (CompletableFuture<ApplyResult> seal : seals) {
      if (!(seal.join() instanceof ApplyResult.Applied)) {
        LOG.info("a region was not sealed: {}; the next start reads its log", seal.join());
      }
    }
  }
}

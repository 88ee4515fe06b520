package io.sluice.datanode.replication.replica;

import io.sluice.common.status.StatusCode;
import io.sluice.common.thread.NodeRuntime;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.store.RegionStore;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/**
 * Keeps a file of FETCH PIPE from replacing a concurrent write (ADR 54). The file lacks the
 * timestamps that the region had up to the {@code cutBy} of its position. The leader admits it only
 * if no later write can overlap it, and holds back other entries during this check. Thread-safe.
 */
final class FetchGuard {
  private final RegionStore store;
  private final Supplier<CompletableFuture<ApplyResult>> barrier;
  private final long waitMs;
  private final ReadWriteLock order = new ReentrantReadWriteLock();

  /**
   * Creates the guard of one region.
   *
   * @param barrier appends an entry, whose result shows that all earlier ones are applied
   */
  FetchGuard(RegionStore store, Supplier<CompletableFuture<ApplyResult>> barrier, long waitMs) {
    this.store = store;
    this.barrier = barrier;
    this.waitMs = waitMs;
  }

  /**
   * Appends any entry. A fetched file that may overlap a write gets a position mismatch.
   *
   * @param log appends the entry, and returns when its place in the log is fixed
   */
  CompletableFuture<ApplyResult> append(
      LogEntry entry, Supplier<CompletableFuture<ApplyResult>> log) {
    LogEntry.LoadFile fetched =
        entry instanceof LogEntry.LoadFile load && load.source().isFetch() ? load : null;
    Lock lock = fetched == null ? order.readLock() : order.writeLock();
    lock.lock();
    try {
      ApplyResult checked = fetched == null ? null : check(fetched);
      return checked == null || checked instanceof ApplyResult.Applied
          ? log.get()
          : CompletableFuture.completedFuture(checked);
    } finally {
      lock.unlock();
    }
  }

  private ApplyResult check(LogEntry.LoadFile load) {
    ApplyResult tooSlow =
        new ApplyResult.Unavailable(
            StatusCode.WRITE_REJECTED, "Earlier writes have not finished in time. Try again.");
    ApplyResult passed = NodeRuntime.orAfter(waitMs, tooSlow, barrier.get()).join();
    if (!(passed instanceof ApplyResult.Applied)) {
      return passed;
    }

    try (RegionView view = store.view()) {
      boolean overlaps =
          view.files().stream()
                  .anyMatch(
                      file ->
                          file.end() > load.set().cutBy() && file.times().overlaps(load.range()))
              || view.memory().stream().anyMatch(memory -> overlaps(memory, load));
      return overlaps
          ? new ApplyResult.AppliedPositionMismatch(
              store.image().appliedPositions().get(load.source()))
          : passed;
    }
  }

  private static boolean overlaps(RegionView.Memory memory, LogEntry.LoadFile load) {
    for (SeriesInfo series : load.series()) {
      PointBatch points = memory.points(series.key());
      if (points != null
          && Arrays.stream(points.times(), 0, points.count()).anyMatch(load.range()::contains)) {
        return true;
      }
    }
    return false;
  }
}

package io.sluice.datanode.replication.replica;

import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.thread.NodeRuntime;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.convert.StoredValueCheck;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.write.SealOptions;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Keeps points that were compared with a region from replacing a change that was made since. This
 * concerns FETCH PIPE (ADR 54), RESTORE (ADR 114) and repeated changesets (ADR 74). It also keeps a
 * value that does not fit from entering a series just before its type changes (ADR 85). The leader
 * holds back other entries during the check. Thread-safe.
 */
final class EditGuard {
  private static final TsFileCutter INDEXES = new ChunkCutter(SealOptions.DEFAULT);

  private final RegionStore store;
  private final Supplier<CompletableFuture<ApplyResult>> barrier;
  private final long waitMs;
  private final ReadWriteLock order = new ReentrantReadWriteLock();

  /**
   * Creates the guard of one region.
   *
   * @param barrier appends an entry, whose result shows that all earlier ones are applied
   */
  EditGuard(RegionStore store, Supplier<CompletableFuture<ApplyResult>> barrier, long waitMs) {
    this.store = store;
    this.barrier = barrier;
    this.waitMs = waitMs;
  }

  /**
   * Returns the index as of which a fetched or restored file was compared. Its position carries
   * that index.
   */
  static OptionalLong readIndexOf(LogEntry entry) {
    return entry instanceof LogEntry.LoadFile load
            && (load.source().isFetch() || (load.route().isHere() && load.set().cutBy() > 0))
        ? OptionalLong.of(load.set().cutBy())
        : OptionalLong.empty();
  }

  /** Rejects a fetched or restored file that is already outdated, before it is sent to replicas. */
  Optional<ApplyResult> earlyObjection(LogEntry.LoadFile load) {
    OptionalLong readIndex = readIndexOf(load);
    return readIndex.isPresent() ? check(load, readIndex.getAsLong()) : Optional.empty();
  }

  /**
   * Appends any entry. Points that may overlap a change get a position mismatch.
   *
   * @param readIndex present if the entry has points that were compared as of this index
   * @param log appends the entry, and returns when its place in the log is fixed
   */
  CompletableFuture<ApplyResult> append(
      LogEntry entry, OptionalLong readIndex, Supplier<CompletableFuture<ApplyResult>> log) {
    if (entry instanceof LogEntry.SetDataType set) {
      var values = new StoredValueCheck(store, set.change());
      return values
          .run()
          .map(CompletableFuture::completedFuture)
          .orElseGet(() -> appendUnless(values::run, log));
    }
    if (readIndex.isPresent()) {
      return appendUnless(() -> check((LogEntry.LoadPoints) entry, readIndex.getAsLong()), log);
    }
    Lock lock = order.readLock();
    lock.lock();
    try {
      return log.get();
    } finally {
      lock.unlock();
    }
  }

  /** Asks for an objection when all earlier entries are applied and no other can be appended. */
  private CompletableFuture<ApplyResult> appendUnless(
      Supplier<Optional<ApplyResult>> objection, Supplier<CompletableFuture<ApplyResult>> log) {
    ApplyResult tooSlow =
        new ApplyResult.Unavailable(
            StatusCode.WRITE_REJECTED, "Earlier writes have not finished in time. Try again.");
    Lock lock = order.writeLock();
    lock.lock();
    try {
      ApplyResult passed = NodeRuntime.orAfter(waitMs, tooSlow, barrier.get()).join();
      Optional<ApplyResult> answer =
          passed instanceof ApplyResult.Applied ? objection.get() : Optional.of(passed);
      return answer.map(CompletableFuture::completedFuture).orElseGet(log);
    } finally {
      lock.unlock();
    }
  }

  private Optional<ApplyResult> check(LogEntry.LoadPoints load, long readIndex) {
    if (store.image().lastDataIndex() <= readIndex) {
      // The last file may end after that index, but only because of the entry that has sealed it.
      return Optional.empty();
    }
    Set<SeriesKey> series = load.series().stream().map(SeriesInfo::key).collect(Collectors.toSet());
    TimeRange times = load.range();
    // A sender's own changesets arrive one by one, but a fetch can meet the pipe of the same
    // cluster.
    Predicate<Route> foreign =
        route -> load.source().isFetch() || !route.broughtBy(load.source().clusterId());
    try (RegionView view = store.view()) {
      return changed(ViewPart.ofRoutes(view, foreign), series, times, readIndex)
          ? Optional.of(
              new ApplyResult.AppliedPositionMismatch(
                  store.image().appliedPositions().get(load.source())))
          : Optional.empty();
    }
  }

  private static boolean changed(
      RegionView view, Set<SeriesKey> series, TimeRange times, long readIndex) {
    return series.stream()
            .flatMap(key -> view.hidden(key).stream())
            .anyMatch(
                deletion -> deletion.atIndex() > readIndex && deletion.range().overlaps(times))
        || view.files().stream()
            .anyMatch(
                file ->
                    file.end() > readIndex && file.times().overlaps(times) && mayHold(file, series))
        || view.memory().stream()
            .flatMap(memory -> memory.writtenAfter(readIndex).stream())
            .anyMatch(column -> overlaps(column, series, times));
  }

  private static boolean mayHold(SealedFile file, Set<SeriesKey> series) {
    try {
      return INDEXES.series(file.path()).stream().anyMatch(one -> series.contains(one.key()));
    } catch (IOException e) {
      return true;
    }
  }

  private static boolean overlaps(SeriesPoints column, Set<SeriesKey> series, TimeRange times) {
    return series.contains(new SeriesKey(column.series().device(), column.series().measurement()))
        && Arrays.stream(column.times(), 0, column.count()).anyMatch(times::contains);
  }
}

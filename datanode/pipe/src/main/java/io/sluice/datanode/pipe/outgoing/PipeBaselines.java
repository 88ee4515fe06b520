package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.thread.NodeRuntime;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Records the {@link Baseline} of each local replica when a pipe is created (ADR 17), and copies it
 * into the region's log for the replicas that lack it (ADR 55). A pipe without a baseline for a
 * region sends everything that the region stores. Thread-safe.
 */
public final class PipeBaselines {

  /** Maximum time by which sealing the memtables delays CREATE PIPE. */
  private static final long SEAL_WAIT_MS = 2_000;

  private final Path directory;
  private final Supplier<List<LocalRegion>> regions;
  private final ToLongFunction<LocalRegion> firstUnexpiredTime;
  private final BooleanSupplier replicable;
  private final Map<Long, Map<UUID, Baseline>> byPipe = new ConcurrentHashMap<>();

  /** Regions with a proposed baseline that has not been answered yet. */
  private final Set<UUID> replicating = ConcurrentHashMap.newKeySet();

  /**
   * Creates an instance that keeps one file per pipe in a directory.
   *
   * @param regions the replicas on this node
   * @param firstUnexpiredTime the current TTL cutoff of a region; Long.MIN_VALUE for none
   * @param replicable whether all nodes of the cluster accept a baseline in a log
   */
  public PipeBaselines(
      Path directory,
      Supplier<List<LocalRegion>> regions,
      ToLongFunction<LocalRegion> firstUnexpiredTime,
      BooleanSupplier replicable) {
    this.replicable = replicable;
    this.directory = directory;
    this.regions = regions;
    this.firstUnexpiredTime = firstUnexpiredTime;
  }

  /**
   * Records the baselines of a new pipe. The caller must do this before CREATE PIPE is answered, so
   * that no later write counts as history.
   */
  public void create(long pipeNumber) throws IOException {
    // A pipe table that overtakes the statement leaves late baselines, which are replaced here.
    if (baselines(pipeNumber).values().stream().allMatch(Baseline::late)) {
      sealExpiringRegions(regions.get());
      write(pipeNumber, false);
      // Later deletions must follow the baseline in the log, or they replace the earlier ones.
      replicate(pipeNumber);
    }
  }

  /**
   * Records the baselines of a pipe that this node did not know, unless it has some. They limit
   * repeated deletions, but the pipe skips no expired points. Does not wait for regions.
   */
  public synchronized void createLate(long pipeNumber) throws IOException {
    if (baselines(pipeNumber).isEmpty()) {
      write(pipeNumber, true);
    }
  }

  private synchronized void write(long pipeNumber, boolean late) throws IOException {
    Map<UUID, Baseline> baselines = new HashMap<>();
    for (LocalRegion region : regions.get()) {
      RegionImage image = region.image();
      if (image.lastDataIndex() > 0) {
        long epoch = image.epochs().numberAt(image.index());
        long cutoffMs = firstUnexpiredTime.applyAsLong(region);
        baselines.put(
            region.id(), new Baseline(image.index(), epoch, image.lastDataIndex(), cutoffMs, late));
      }
    }
    if (!baselines.isEmpty()) {
      BaselineFile.write(file(pipeNumber), baselines);
      byPipe.put(pipeNumber, baselines);
    }
  }

  /**
   * Closes the memtables of regions with a TTL, so that history and new writes do not share a file.
   * If a region does not answer in time, the pipe also sends the expired points of its memtable.
   */
  private void sealExpiringRegions(List<LocalRegion> replicas) {
    CompletableFuture<?>[] seals =
        replicas.stream()
            .filter(LocalRegion::leads)
            .filter(region -> firstUnexpiredTime.applyAsLong(region) != Long.MIN_VALUE)
            .map(LocalRegion::flush)
            .toArray(CompletableFuture<?>[]::new);
    NodeRuntime.orAfter(SEAL_WAIT_MS, null, CompletableFuture.allOf(seals)).join();
  }

  /**
   * Proposes the pipe's local baselines to the regions led here that have no better one in their
   * log. Does not wait for the result; the next call repeats a proposal that has failed.
   */
  public void replicate(long pipeNumber) {
    if (!replicable.getAsBoolean() || baselines(pipeNumber).isEmpty()) {
      return;
    }
    for (LocalRegion region : regions.get()) {
      unreplicated(pipeNumber, region)
          .filter(baseline -> region.leads())
          .ifPresent(baseline -> propose(region, new LogEntry.SetBaseline(pipeNumber, baseline)));
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A proposal never completes exceptionally.
  private void propose(LocalRegion region, LogEntry.SetBaseline entry) {
    if (replicating.add(region.id())) {
      region.propose(entry).thenRun(() -> replicating.remove(region.id()));
    }
  }

  /** Removes the baselines of a dropped pipe. */
  public void drop(long pipeNumber) throws IOException {
    Files.deleteIfExists(file(pipeNumber));
    byPipe.remove(pipeNumber);
  }

  /** Returns the pipe's baseline for a region, or {@link Baseline#NONE}. */
  public Baseline of(long pipeNumber, LocalRegion region) {
    return unreplicated(pipeNumber, region)
        .orElseGet(() -> region.image().baselines().getOrDefault(pipeNumber, Baseline.NONE));
  }

  /** Returns the local baseline if the region's log has none, or has only a late one. */
  private Optional<Baseline> unreplicated(long pipeNumber, LocalRegion region) {
    RegionImage image = region.image();
    Baseline replicated = image.baselines().get(pipeNumber);
    return Optional.ofNullable(baselines(pipeNumber).get(region.id()))
        .filter(local -> replicated == null || (replicated.late() && !local.late()))
        .filter(local -> isPartOf(local, image));
  }

  /** Returns whether the log still contains the baseline, which a restore can undo. */
  private static boolean isPartOf(Baseline baseline, RegionImage image) {
    return baseline.index() <= image.index()
        && image.epochs().numberAt(baseline.index()) == baseline.epoch();
  }

  /**
   * Returns the timestamp before which a pipe skips the history of its baseline because it had
   * expired when the pipe was created, or Long.MIN_VALUE if it skips none.
   */
  long skippedBeforeMs(Baseline baseline, LocalRegion region) {
    // A TTL that was raised or removed has made some of these points visible again.
    boolean stillExpired = firstUnexpiredTime.applyAsLong(region) >= baseline.firstUnexpiredTime();
    return stillExpired ? baseline.firstUnexpiredTime() : Long.MIN_VALUE;
  }

  private Map<UUID, Baseline> baselines(long pipeNumber) {
    return byPipe.computeIfAbsent(pipeNumber, number -> BaselineFile.read(file(number)));
  }

  private Path file(long pipeNumber) {
    return directory.resolve("pipe-" + pipeNumber);
  }
}

package io.sluice.datanode.pipe;

import io.sluice.storage.region.compact.Excess;
import io.sluice.storage.region.compact.FreedRanges;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.compact.PipeFloors;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.sync.sender.report.Shipped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Tells compaction which files of the regions led here the pipes still need. Thread-safe. */
final class PipeRetention implements PipeFloors {
  /** Stands for a pipe that this node has not heard of: it needs deleted points. */
  private static final PipeFloor UNKNOWN_PIPE =
      new PipeFloor(0, 0, false, Long.MAX_VALUE, Set.of());

  private final LocalRegions regions;
  private final Function<UUID, List<Shipped>> shipped;
  private final BooleanSupplier pipesKnown;
  private final BooleanSupplier pipesComplete;
  private final PipeBacklog backlog;
  private final BackupHolds holds;
  private final SwapMonitor swaps;
  private final DeliveredHistory delivered;

  /**
   * Creates the view of a node's pipes.
   *
   * @param shipped the progress of every pipe in a region
   * @param pipesKnown whether the pipe table is confirmed, or no ConfigNode is reachable
   * @param pipesComplete whether no pipe can have been created without this node
   */
  PipeRetention(
      LocalRegions regions,
      Function<UUID, List<Shipped>> shipped,
      BooleanSupplier pipesKnown,
      BooleanSupplier pipesComplete,
      PipeBacklog backlog,
      BackupHolds holds,
      SwapMonitor swaps,
      DeliveredHistory delivered) {
    this.regions = regions;
    this.shipped = shipped;
    this.pipesKnown = pipesKnown;
    this.pipesComplete = pipesComplete;
    this.backlog = backlog;
    this.holds = holds;
    this.swaps = swaps;
    this.delivered = delivered;
  }

  @Override
  public Optional<List<PipeFloor>> of(UUID region) {
    if (!pipesKnown.getAsBoolean()) {
      return Optional.empty();
    }
    // Read the positions first: a series is quarantined before the position passes its points.
    List<Shipped> pipes = shipped.apply(region);
    return regions.find(region).map(local -> floors(pipes, local));
  }

  @Override
  public List<FreedRanges.Pipe> pipesOf(UUID region) {
    return shipped.apply(region).stream()
        .map(
            pipe ->
                new FreedRanges.Pipe(
                    pipe.pipeNumber(), pipe.selection(), pipe.deletions(), pipe.checkpointedTo()))
        .toList();
  }

  private List<PipeFloor> floors(List<Shipped> pipes, LocalRegion region) {
    List<PipeFloor> floors = new ArrayList<>();
    pipes.forEach(pipe -> floors.add(floor(pipe, region)));
    holds.floorOfUnselected(region).ifPresent(floors::add);
    if (!pipesComplete.getAsBoolean() && region.image().lastDeletion() > 0) {
      floors.add(UNKNOWN_PIPE);
    }
    return floors;
  }

  private PipeFloor floor(Shipped pipe, LocalRegion region) {
    PipeFloor floor =
        PipeFloor.of(
            region.image(),
            pipe.pipeNumber(),
            pipe.position(),
            pipe.begunTo(),
            pipe.deletions(),
            swaps.unmerged(pipe, region));
    return holds.adjust(floor, pipe, region.id());
  }

  @Override
  public boolean isFreeing(UUID region) {
    return delivered.isFreeing(region);
  }

  @Override
  public Optional<LogEntry.FileOrder> nextFreeing(UUID region) {
    return regions.find(region).flatMap(delivered::nextOrder);
  }

  @Override
  public boolean hasExcess(UUID region) {
    return backlog.hasExcess(region);
  }

  @Override
  public Optional<Excess> takeExcess(UUID region) {
    return pipesKnown.getAsBoolean() ? backlog.takeExcess(region) : Optional.empty();
  }
}

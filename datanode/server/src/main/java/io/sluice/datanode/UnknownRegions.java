package io.sluice.datanode;

import io.sluice.common.thread.Lane;
import io.sluice.datanode.catalog.CatalogIndex;
import io.sluice.storage.region.compact.Excess;
import io.sluice.storage.region.compact.FreedRanges;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.compact.PipeFloors;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports and protects the regions on this node's disk that the catalog does not know. They appear
 * when directories are restored from different backups, and may hold the only copy of their data.
 */
final class UnknownRegions implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(UnknownRegions.class);

  /** Longer than a region that is being created or dropped is normally absent from the catalog. */
  private static final long CHECK_INTERVAL_MS = 5_000;

  private final Supplier<List<LocalRegion>> onDisk;
  private final Supplier<CatalogIndex> catalog;
  private final Lane lane = Lane.serial("unknown-regions");
  private Set<UUID> unknownAtLastCheck = Set.of();
  private volatile Set<UUID> reported = Set.of();

  /** Starts the periodic check. */
  UnknownRegions(Supplier<List<LocalRegion>> onDisk, Supplier<CatalogIndex> catalog) {
    this.onDisk = onDisk;
    this.catalog = catalog;
    lane.repeat(0, CHECK_INTERVAL_MS, this::check);
  }

  /** Logs each region once, when it is unknown at two checks in a row. */
  private void check() {
    CatalogIndex index = catalog.get();
    Set<UUID> unknown = new HashSet<>();
    Set<UUID> confirmed = new HashSet<>();
    for (LocalRegion region : onDisk.get()) {
      UUID id = region.id();
      if (index.knows(id)) {
        continue;
      }
      unknown.add(id);
      if (unknownAtLastCheck.contains(id)) {
        confirmed.add(id);
        if (!reported.contains(id)) {
          LOG.warn(
              "Region {} of database {} is on disk in {}, but the catalog does not know it. Its"
                  + " data is kept, but is not queried or sent. The ConfigNodes and this DataNode"
                  + " were probably restored from different backups. See docs/operate/recovery.md.",
              id,
              region.database(),
              region.stagingFolder().getParent());
        }
      }
    }
    unknownAtLastCheck = unknown;
    reported = confirmed;
  }

  /** Returns the number of unknown regions as of the last check. */
  int count() {
    return reported.size();
  }

  /**
   * Wraps the floors so that no file of an unknown region is merged or removed. Otherwise the TTL
   * of a new database with the same name, or a full disk, would delete them.
   */
  PipeFloors protect(PipeFloors floors) {
    return new PipeFloors() {
      @Override
      public Optional<List<PipeFloor>> of(UUID region) {
        return catalog.get().knows(region) ? floors.of(region) : Optional.empty();
      }

      @Override
      public List<FreedRanges.Pipe> pipesOf(UUID region) {
        return floors.pipesOf(region);
      }

      @Override
      public boolean isFreeing(UUID region) {
        return floors.isFreeing(region);
      }

      @Override
      public Optional<LogEntry.FileOrder> nextFreeing(UUID region) {
        return catalog.get().knows(region) ? floors.nextFreeing(region) : Optional.empty();
      }

      @Override
      public boolean hasExcess(UUID region) {
        return catalog.get().knows(region) && floors.hasExcess(region);
      }

      @Override
      public Optional<Excess> takeExcess(UUID region) {
        return catalog.get().knows(region) ? floors.takeExcess(region) : Optional.empty();
      }
    };
  }

  @Override
  public void close() {
    lane.shutdown();
  }
}

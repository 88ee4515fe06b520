package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.ttl.DatabaseTtl;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Databases by name and regions by id, draining ones and shared logs too.
 *
 * @param changes of regions' replicas under way, by region id: at most one each
 * @param stale replicas that take part no more and are still to be deleted
 * @param pendingDrops what regions of dropped databases wait for, by region id
 * @param nextGeneration above every generation ever given
 * @param ttlRules see {@link DatabaseTtl}
 */
public record DatabasesImage(
    PersistentMap<String, Database> databases,
    PersistentMap<Integer, Region> regions,
    PersistentMap<Integer, RegionChange> changes,
    SortedSet<StaleReplica> stale,
    PersistentMap<Integer, PendingDrop> pendingDrops,
    int nextRegionId,
    long nextGeneration,
    NavigableMap<String, Long> ttlRules) {
  /** A shared log may have thousands of regions. */
  private static final int SHOWN_IDS_MAX = 10;

  static final DatabasesImage EMPTY =
      new DatabasesImage(
          PersistentMap.empty(),
          PersistentMap.empty(),
          PersistentMap.empty(),
          Collections.emptySortedSet(),
          PersistentMap.empty(),
          0,
          1,
          Collections.emptyNavigableMap());

  /** Regions of databases that exist, by id. */
  public List<Region> liveRegions() {
    return regions.values().stream().filter(Region::live).toList();
  }

  /**
   * What is to be on its nodes, led and moved, by id: shared logs, and regions with a log of their
   * own, those that pipes wait for too.
   */
  public List<Region> logs() {
    return regions.values().stream()
        .filter(r -> r.log() == Region.OWN_LOG && r.phase() != Region.Phase.DRAINING)
        .toList();
  }

  /** Returns the regions that hold data, by the ID of their log. Empty logs are absent. */
  public Map<Integer, List<Region>> regionsByLog() {
    return regions.values().stream()
        .filter(region -> !region.sharedLog() && region.phase() != Region.Phase.DRAINING)
        .collect(Collectors.groupingBy(Region::logId));
  }

  /** Returns the logs that hold data, by ID. */
  public List<Region> usedLogs() {
    Set<Integer> used = regionsByLog().keySet();
    return logs().stream().filter(log -> used.contains(log.id())).toList();
  }

  /**
   * What is in these logs, by the numbers that SHOW REGIONS has: for messages, since nobody sees
   * those of shared logs.
   */
  public String regionsIn(Collection<Integer> logIds) {
    List<Integer> ids =
        regions.values().stream()
            .filter(region -> !region.sharedLog() && logIds.contains(region.logId()))
            .map(Region::id)
            .toList();
    if (ids.isEmpty()) {
      return "logs " + logIds + " without regions";
    }
    int more = ids.size() - SHOWN_IDS_MAX;
    return "regions "
        + (more <= 0 ? ids : ids.subList(0, SHOWN_IDS_MAX) + " and " + more + " more");
  }

  /** Whether some DataNode has yet to make a region of the database, or a log that one is in. */
  public boolean unmade(String database) {
    Database found = databases.get(database);
    return found != null
        && found.regionIds().stream()
            .map(id -> logOf(regions.get(id)))
            .anyMatch(log -> !log.unconfirmed().isEmpty());
  }

  /** The Raft group that the region's entries go through: itself, or its shared log. */
  public Region logOf(Region region) {
    return region.log() == Region.OWN_LOG ? region : regions.get(region.log());
  }

  /** Regions of dropped databases that this pipe has still to ship, by id. */
  public List<Region> regionsKeptFor(long pipeNumber) {
    return pendingDrops.values().stream()
        .filter(pendingDrop -> pendingDrop.pipes().contains(pipeNumber))
        .map(pendingDrop -> regions.get(pendingDrop.regionId()))
        .toList();
  }

  /** Regions of any phase that some DataNode has yet to make or remove, by id. */
  public List<Region> unfinishedRegions() {
    return regions.values().stream().filter(r -> !r.unconfirmed().isEmpty()).toList();
  }

  /** Returns the TTLs of a database's devices. */
  public DatabaseTtl ttlOf(Database database) {
    return new DatabaseTtl(database.name(), database.ttlMs(), ttlRules);
  }

  DatabasesImage withTtlRules(Consumer<Map<String, Long>> change) {
    TreeMap<String, Long> changed = new TreeMap<>(ttlRules);
    change.accept(changed);
    return new DatabasesImage(
        databases,
        regions,
        changes,
        stale,
        pendingDrops,
        nextRegionId,
        nextGeneration,
        Collections.unmodifiableNavigableMap(changed));
  }

  DatabasesImage with(Database database) {
    return new DatabasesImage(
        databases.with(database.name(), database),
        regions,
        changes,
        stale,
        pendingDrops,
        nextRegionId,
        Math.max(nextGeneration, database.generation() + 1),
        ttlRules);
  }

  DatabasesImage without(String database) {
    return new DatabasesImage(
        databases.without(database),
        regions,
        changes,
        stale,
        pendingDrops,
        nextRegionId,
        nextGeneration,
        ttlRules);
  }

  /** The regions in a shared log have its replicas, so they change with it. */
  DatabasesImage with(Region region) {
    Region before = regions.get(region.id());
    boolean moved =
        region.sharedLog() && before != null && !before.replicas().equals(region.replicas());
    PersistentMap<Integer, Region> changed = regions.with(region.id(), region);
    if (moved) {
      for (Region held : regions.values()) {
        if (held.log() == region.id() && held.phase() != Region.Phase.DRAINING) {
          changed = changed.with(held.id(), held.withReplicas(region.replicas()));
        }
      }
    }
    return withRegions(changed, Math.max(nextRegionId, region.id() + 1));
  }

  private DatabasesImage withRegions(PersistentMap<Integer, Region> changed, int nextId) {
    return new DatabasesImage(
        databases, changed, changes, stale, pendingDrops, nextId, nextGeneration, ttlRules);
  }

  DatabasesImage withoutRegion(int id) {
    return withRegions(regions.without(id), nextRegionId);
  }

  DatabasesImage withCounters(int regionId, long generation) {
    return new DatabasesImage(
        databases, regions, changes, stale, pendingDrops, regionId, generation, ttlRules);
  }

  /**
   * Who joins a shared log copies what is there of regions that are being removed: it has to remove
   * them as well.
   */
  DatabasesImage with(RegionChange change) {
    PersistentMap<Integer, Region> removed = regions;
    if (change.takesIn()) {
      for (Region held : regions.values()) {
        if (held.log() == change.regionId() && held.phase() == Region.Phase.DRAINING) {
          removed = removed.with(held.id(), held.alsoOn(change.to()));
        }
      }
    }
    return withRegions(removed, nextRegionId).withChanges(changes.with(change.regionId(), change));
  }

  DatabasesImage withoutChange(int regionId) {
    return withChanges(changes.without(regionId));
  }

  private DatabasesImage withChanges(PersistentMap<Integer, RegionChange> changed) {
    return new DatabasesImage(
        databases, regions, changed, stale, pendingDrops, nextRegionId, nextGeneration, ttlRules);
  }

  DatabasesImage with(PendingDrop pendingDrop) {
    return withPendingDrops(pendingDrops.with(pendingDrop.regionId(), pendingDrop));
  }

  DatabasesImage withoutPendingDrop(int regionId) {
    return withPendingDrops(pendingDrops.without(regionId));
  }

  private DatabasesImage withPendingDrops(PersistentMap<Integer, PendingDrop> changed) {
    return new DatabasesImage(
        databases, regions, changes, stale, changed, nextRegionId, nextGeneration, ttlRules);
  }

  DatabasesImage with(StaleReplica more) {
    TreeSet<StaleReplica> changed = new TreeSet<>(stale);
    changed.add(more);
    return withStale(changed);
  }

  DatabasesImage without(StaleReplica deleted) {
    TreeSet<StaleReplica> changed = new TreeSet<>(stale);
    changed.remove(deleted);
    return withStale(changed);
  }

  private DatabasesImage withStale(TreeSet<StaleReplica> changed) {
    return new DatabasesImage(
        databases,
        regions,
        changes,
        Collections.unmodifiableSortedSet(changed),
        pendingDrops,
        nextRegionId,
        nextGeneration,
        ttlRules);
  }
}

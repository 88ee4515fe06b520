package io.sluice.datanode.routing;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.SeriesSlot;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.ConfigNodeLocation;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.ExpiryCutoffs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The databases of a cluster with two DataNodes, in maps. Each database has two regions. */
public class FakeDatabases implements ClusterRegions {
  public static final long NOW_MS = 1_795_410_145_373L;

  private static final int SLOTS = 10_000;
  private static final int REGIONS_PER_DATABASE = 2;
  private static final ParallelCalls CALLS = new ParallelCalls(3, 3);

  public final Map<String, List<FakeRegionAccess>> databases = new LinkedHashMap<>();

  /** Classes by the names of functions. */
  public final Map<String, String> functions = new TreeMap<>();

  public volatile ClusterFeatures features = ClusterFeatures.ALL;
  public int refreshes;

  /** Null for milliseconds. */
  public volatile String timestampPrecision;

  /** All regions' entries of one kind. */
  public <E> List<E> entries(Class<E> kind) {
    return databases.values().stream()
        .flatMap(List::stream)
        .flatMap(region -> region.entries.stream())
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  public int openScans() {
    return databases.values().stream()
        .flatMap(List::stream)
        .mapToInt(region -> region.openScans.get())
        .sum();
  }

  public synchronized boolean create(String database) {
    if (databases.containsKey(database)) {
      return false;
    }
    List<FakeRegionAccess> regions = new ArrayList<>();
    for (int i = 0; i < REGIONS_PER_DATABASE; i++) {
      regions.add(new FakeRegionAccess());
    }
    databases.put(database, regions);
    return true;
  }

  /** TTL by database; databases without one keep their points forever. */
  private final Map<String, Long> ttls = new HashMap<>();

  public synchronized boolean setTtl(String database, long ttlMs) {
    if (ttlMs == 0) {
      ttls.remove(database);
    } else {
      ttls.put(database, ttlMs);
    }
    return databases.containsKey(database);
  }

  public synchronized void drop(List<String> names) {
    databases.keySet().removeAll(names);
  }

  @Override
  public synchronized Catalog catalog() {

    List<DatabaseInfo> infos = new ArrayList<>();
    List<RegionInfo> regions = new ArrayList<>();
    databases.forEach(
        (name, members) -> {
          List<Integer> ids = new ArrayList<>();
          for (FakeRegionAccess region : members) {
            int id = regions.size();
            ids.add(id);
            regions.add(
                new RegionInfo(id, region.id().toString(), name, List.of(1 + id % 2), NOW_MS));
          }
          DatabaseInfo info = new DatabaseInfo(name, 1, 1, ids, NOW_MS);
          infos.add(ttls.containsKey(name) ? info.setTtlMs(ttls.get(name)) : info);
        });
    return new Catalog(
            1,
            "3f0e4d6a-0000-4000-8000-000000000001",
            "defaultCluster",
            SLOTS,
            List.of(dataNode(1, 6667), dataNode(2, 6669)),
            List.of(
                new ConfigNodeLocation(
                    0, new Endpoint("127.0.0.1", 10_710), new Endpoint("127.0.0.1", 10_720))),
            infos,
            regions)
        .setTimestampPrecision(timestampPrecision)
        .setFunctions(functions);
  }

  private static DataNodeLocation dataNode(int id, int clientPort) {
    return new DataNodeLocation(
        id,
        new Endpoint("127.0.0.1", clientPort),
        new Endpoint("127.0.0.1", 10_728 + 2 * id),
        new Endpoint("127.0.0.1", 10_758 + 2 * id));
  }

  @Override
  public ClusterFeatures features() {
    return features;
  }

  @Override
  public synchronized List<String> databasesOf(List<PathPattern> patterns) {
    return databases.keySet().stream()
        .filter(
            name ->
                patterns.stream()
                    .anyMatch(pattern -> pattern.couldMatchBelow(PathPattern.split(name))))
        .toList();
  }

  @Override
  public synchronized List<RegionAccess> regions(String database) {
    return List.copyOf(databases.get(database));
  }

  @Override
  public synchronized Optional<RegionAccess> region(int number) {
    return databases.values().stream().<RegionAccess>flatMap(List::stream).skip(number).findFirst();
  }

  @Override
  public synchronized RegionAccess regionOf(String device) throws StatusException {
    for (Map.Entry<String, List<FakeRegionAccess>> database : databases.entrySet()) {
      if ((device + ".").startsWith(database.getKey() + ".")) {
        return database.getValue().get(SeriesSlot.of(device, SLOTS) % REGIONS_PER_DATABASE);
      }
    }
    throw new StatusException(StatusCode.DATABASE_NOT_EXIST, "no database holds " + device);
  }

  @Override
  public synchronized RegionAccess regionForWriting(String device) throws StatusException {
    try {
      return regionOf(device);
    } catch (StatusException e) {
      create(String.join(".", PathPattern.split(device).subList(0, 2)));
      return regionOf(device);
    }
  }

  @Override
  public synchronized ExpiryCutoffs cutoffs(String database) {
    return new ExpiryCutoffs(
        new DatabaseTtl(
            database, ttls.getOrDefault(database, DatabaseTtl.FOREVER), new TreeMap<>()),
        NOW_MS);
  }

  @Override
  public synchronized long firstShownTime(String device) {
    return ttls.entrySet().stream()
        .filter(one -> (device + ".").startsWith(one.getKey() + "."))
        .map(one -> NOW_MS - one.getValue())
        .findFirst()
        .orElse(Long.MIN_VALUE);
  }

  @Override
  public <A, B> List<B> each(List<A> all, ParallelCalls.Call<A, B> call) throws StatusException {
    return CALLS.each(all, call);
  }

  @Override
  public void refresh() {
    refreshes++;
  }

  @Override
  public void refreshIfReachable() {
    refresh();
  }

  @Override
  public void refreshForRead(List<PathPattern> patterns) {
    refresh();
  }

  @Override
  public void requireAnnounced() {}

  @Override
  public void refreshForDeletion(List<PathPattern> patterns) {
    refresh();
  }

  @Override
  public long confirmedMsAgo() {
    return 0;
  }
}

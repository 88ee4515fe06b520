package io.sluice.confignode.core.command;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.ToIntFunction;

/**
 * The regions of a database that is being created, and the shared logs that they need. Ids go up in
 * the order of the answer.
 */
record NewRegions(ClusterImage image, DatabaseCommand.CreateDatabase wish, long nowMs) {

  /** Each a Raft group; fewer than there are DataNodes when there is no room for more. */
  List<Region> withOwnLogs() {
    return groups(wish.name(), wish.regionUuids());
  }

  /**
   * In the shared logs with the fewest regions; before them the logs that are new. Empty when no
   * log is there, nor room for one.
   */
  List<Region> inSharedLogs() {
    List<Region> existing = sharedLogs();
    List<Region> available = existing.stream().filter(this::available).toList();
    List<Region> logs = new ArrayList<>(healthiest(available));
    // Logs that are unavailable for now count too, because they stay.
    int missing = Math.max(wish.logUuids().size() - existing.size(), nodesWithout(existing));
    int wanted = Math.max(missing, logs.isEmpty() ? 1 : 0);
    List<Region> made = groups("", wish.logUuids().subList(0, wanted));
    logs.addAll(made);
    Map<Integer, Integer> regionsIn = regionsInLogs();
    logs = inTurns(logs.isEmpty() ? available : logs, regionsIn);
    List<Region> regions = new ArrayList<>(made);
    for (int i = 0; i < wish.regionUuids().size() && !logs.isEmpty(); i++) {
      Region log = logs.get(i % logs.size());
      regions.add(
          new Region(
              image.databases().nextRegionId() + regions.size(),
              wish.regionUuids().get(i),
              wish.name(),
              log.replicas(),
              nowMs,
              Region.Phase.LIVE,
              new TreeSet<>(),
              log.id()));
    }
    return regions;
  }

  /**
   * Returns the logs without an impaired replica, or else those with a majority of healthy ones.
   */
  private List<Region> healthiest(List<Region> logs) {
    List<Region> healthy =
        logs.stream().filter(log -> !wish.impaired().containsKey(log.uuid())).toList();
    return healthy.isEmpty() ? logs.stream().filter(this::hasHealthyMajority).toList() : healthy;
  }

  private boolean hasHealthyMajority(Region log) {
    Set<Integer> healthy = new HashSet<>(wish.dataNodes());
    healthy.removeAll(wish.impaired().get(log.uuid()));
    return log.majority(healthy);
  }

  /**
   * Returns the number of Running DataNodes that have none of the logs, and are not getting one.
   */
  private int nodesWithout(List<Region> logs) {
    Set<Integer> nodes = new HashSet<>(wish.dataNodes());
    logs.forEach(log -> log.replicas().forEach(nodes::remove));
    image.databases().changes().values().forEach(change -> nodes.remove(change.to()));
    // An operator may have emptied a node on purpose.
    return image.balance().pinned().isEmpty() ? nodes.size() : 0;
  }

  /** Orders the logs so that their leaders take turns, those with the fewest regions first. */
  private static List<Region> inTurns(List<Region> logs, Map<Integer, Integer> regionsIn) {
    ToIntFunction<Region> size = log -> regionsIn.getOrDefault(log.id(), 0);
    Map<Integer, Integer> led = new HashMap<>();
    Map<Integer, Integer> dealt = new HashMap<>();
    Map<Integer, Integer> turns = new HashMap<>();
    List<Region> sorted = new ArrayList<>(logs);
    sorted.sort(Comparator.comparingInt(size).thenComparing(Region::id));
    for (Region log : sorted) {
      led.merge(log.replicas().get(0), size.applyAsInt(log), Integer::sum);
      turns.put(log.id(), dealt.merge(log.replicas().get(0), 1, Integer::sum));
    }
    sorted.sort(
        Comparator.comparing((Region log) -> turns.get(log.id()))
            .thenComparing(log -> led.get(log.replicas().get(0))));
    return sorted;
  }

  /** The shared logs with the database's replication factor. */
  private List<Region> sharedLogs() {
    return image.databases().logs().stream()
        .filter(log -> log.sharedLog() && replicationFactor(log) == wish.replicationFactor())
        .toList();
  }

  /** Returns the number of replicas that a log will have after its change. */
  private int replicationFactor(Region log) {
    Set<Integer> replicas = new HashSet<>(log.replicas());
    RegionChange change = image.databases().changes().get(log.id());
    if (change != null) {
      replicas.add(change.to());
      replicas.removeAll(List.of(change.from(), RegionChange.NOBODY));
    }
    return replicas.size();
  }

  /** A replica on a DataNode that is being removed serves until it has been moved. */
  private boolean available(Region log) {
    Set<Integer> running = Set.copyOf(wish.dataNodes());
    return log.majority(running)
        || log.replicas().stream()
            .allMatch(
                node ->
                    running.contains(node)
                        || (image.nodes().removing().contains(node)
                            && !image.nodes().silent().contains(node)));
  }

  /** By log. */
  private Map<Integer, Integer> regionsInLogs() {
    Map<Integer, Integer> regionsIn = new HashMap<>();
    image.databases().regionsByLog().forEach((log, regions) -> regionsIn.put(log, regions.size()));
    return regionsIn;
  }

  /** One for each UUID, as long as there is room. */
  private List<Region> groups(String database, List<UUID> uuids) {
    Placement placement = new Placement(image);
    List<Region> made = new ArrayList<>();
    for (UUID uuid : uuids) {
      List<Integer> replicas =
          placement.deal(
              placement.below(wish.replicasMax(), wish.dataNodes()), wish.replicationFactor());
      if (replicas.size() < wish.replicationFactor()) {
        break;
      }
      made.add(
          new Region(
              image.databases().nextRegionId() + made.size(),
              uuid,
              database,
              replicas,
              nowMs,
              Region.Phase.LIVE,
              new TreeSet<>(replicas)));
    }
    return made;
  }
}

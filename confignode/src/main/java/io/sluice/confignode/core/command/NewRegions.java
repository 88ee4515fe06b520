package io.sluice.confignode.core.command;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The regions of a database that is being created, one for each DataNode, and the shared logs that
 * they need. Ids go up in the order of the answer.
 */
record NewRegions(ClusterImage image, DatabaseCommand.CreateDatabase wish, long nowMs) {
  /** Shared logs for each DataNode and number of replicas. More do not make one faster. */
  private static final int LOGS_PER_DATA_NODE = 1;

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
    List<Region> logs = new ArrayList<>(existing.stream().filter(this::available).toList());
    // A shared log is never removed, so those that are unavailable for now count too.
    int missing = LOGS_PER_DATA_NODE * wish.dataNodes().size() - existing.size();
    int wanted = Math.max(missing, logs.isEmpty() ? 1 : 0);
    List<Region> made = groups("", wish.logUuids().subList(0, wanted));
    logs.addAll(made);
    Map<Integer, Integer> regionsIn = regionsInLogs();
    logs.sort(
        Comparator.<Region>comparingInt(log -> regionsIn.getOrDefault(log.id(), 0))
            .thenComparing(Region::id));
    List<Region> regions = new ArrayList<>(made);
    for (int i = 0; i < wish.dataNodes().size() && !logs.isEmpty(); i++) {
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

  /** The shared logs with the database's replication factor. */
  private List<Region> sharedLogs() {
    return image.databases().logs().stream()
        .filter(log -> log.sharedLog() && replicationFactor(log) == wish.replicationFactor())
        .toList();
  }

  /** In the last step of a migration, both the old and the new replica are recorded. */
  private int replicationFactor(Region log) {
    RegionChange change = image.databases().changes().get(log.id());
    boolean both =
        change != null
            && log.replicas().contains(change.from())
            && log.replicas().contains(change.to());
    return log.replicas().size() - (both ? 1 : 0);
  }

  /** A replica on a DataNode that is being removed serves until it has been moved. */
  private boolean available(Region log) {
    Set<Integer> running = Set.copyOf(wish.dataNodes());
    return log.majority(running)
        || log.replicas().stream()
            .allMatch(node -> running.contains(node) || image.nodes().removing().contains(node));
  }

  /** By log. */
  private Map<Integer, Integer> regionsInLogs() {
    Map<Integer, Integer> regionsIn = new HashMap<>();
    for (Region region : image.databases().regions().values()) {
      if (!region.sharedLog() && region.phase() != Region.Phase.DRAINING) {
        regionsIn.merge(region.log(), 1, Integer::sum);
      }
    }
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

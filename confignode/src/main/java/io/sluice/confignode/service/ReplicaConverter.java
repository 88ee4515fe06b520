package io.sluice.confignode.service;

import io.sluice.common.rpc.NodeStatus;
import io.sluice.common.rpc.ReplicaStatus;
import io.sluice.common.rpc.ReplicaView;
import io.sluice.confignode.controller.NodeHealth;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.region.ReplicaSeen;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The replicas as SHOW REGIONS prints them: what is recorded, and what was seen last. */
public final class ReplicaConverter {
  private ReplicaConverter() {}

  /** By region, then by node. Regions in a shared log show its replicas, but for their failures. */
  static List<ReplicaView> of(ClusterImage image, NodeHealth health) {
    Map<Integer, List<ReplicaView>> ofLog = new HashMap<>();
    List<ReplicaView> views = new ArrayList<>();
    for (Region region : image.databases().liveRegions()) {
      List<ReplicaView> log =
          ofLog.computeIfAbsent(
              region.logId(), id -> ofLog(image, health, image.databases().logOf(region)));
      List<ReplicaSeen> failed =
          region.logId() == region.id() ? List.of() : health.replicas(region);
      for (ReplicaView view : log) {
        ReplicaView its = new ReplicaView(view).setRegion(region.id());
        ReplicaSeen.at(failed, view.getNode())
            .ifPresent(own -> its.setStatus(ReplicaStatus.UNKNOWN).setMessage(own.failure()));
        views.add(its);
      }
    }
    return views;
  }

  private static List<ReplicaView> ofLog(ClusterImage image, NodeHealth health, Region log) {
    List<ReplicaView> views = new ArrayList<>();
    RegionChange change = image.databases().changes().get(log.id());
    List<ReplicaSeen> seen = health.replicas(log);
    Optional<ReplicaSeen> leader = ReplicaSeen.leader(seen);
    TreeSet<Integer> holders = new TreeSet<>(log.replicas());
    if (change != null) {
      holders.add(change.takesIn() ? change.to() : change.from());
    }
    holders.remove(RegionChange.NOBODY);
    for (int node : holders) {
      boolean leads =
          leader.map(l -> l.dataNode() == node).orElse(seen.isEmpty() && holders.size() == 1);
      views.add(
          new ReplicaView(log.id(), node, status(change, node, health.status(node), seen), leads)
              .setMessage(ReplicaSeen.at(seen, node).map(ReplicaSeen::message).orElse(null)));
    }
    return views;
  }

  private static ReplicaStatus status(
      RegionChange change, int node, NodeStatus nodeStatus, List<ReplicaSeen> seen) {
    if (change != null && change.takesIn() && change.to() == node) {
      return ReplicaStatus.ADDING;
    }
    if (change != null && change.from() == node) {
      return ReplicaStatus.REMOVING;
    }
    Optional<ReplicaSeen> replica = ReplicaSeen.at(seen, node);
    if (nodeStatus != NodeStatus.UNKNOWN && replica.filter(ReplicaSeen::catchingUp).isPresent()) {
      return ReplicaStatus.ADDING;
    }
    boolean down = replica.isPresent() && !replica.get().running();
    boolean leaderless = !seen.isEmpty() && ReplicaSeen.leader(seen).isEmpty();
    if (nodeStatus == NodeStatus.UNKNOWN || down || leaderless) {
      return ReplicaStatus.UNKNOWN;
    }
    return nodeStatus == NodeStatus.READ_ONLY ? ReplicaStatus.READ_ONLY : ReplicaStatus.RUNNING;
  }

  /** Region id to the DataNode that leads it; without those that nobody leads. */
  static Map<Integer, Integer> leaders(ClusterImage image, NodeHealth health) {
    Map<Integer, Integer> ofLog = health.leaders(image.databases().logs());
    Map<Integer, Integer> leaders = new TreeMap<>();
    for (Region region : image.databases().liveRegions()) {
      Integer leader = ofLog.get(region.logId());
      if (leader != null) {
        leaders.put(region.id(), leader);
      }
    }
    return leaders;
  }

  /** Regions that no replica leads, as far as DataNodes that answer say; their state is known. */
  public static long withoutLeader(ClusterImage image, NodeHealth health) {
    return image.databases().liveRegions().size() - leaders(image, health).size();
  }

  /** Replicas that do not take part: their node is Unknown, or their Raft server has ended. */
  public static long down(ClusterImage image, NodeHealth health) {
    Map<Integer, Long> ofLog = new HashMap<>();
    return image.databases().liveRegions().stream()
        .mapToLong(
            region ->
                ofLog.computeIfAbsent(
                    region.logId(), id -> down(health, image.databases().logOf(region))))
        .sum();
  }

  private static long down(NodeHealth health, Region log) {
    List<ReplicaSeen> seen = health.replicas(log);
    return log.replicas().stream()
        .filter(
            node ->
                health.status(node) == NodeStatus.UNKNOWN
                    || seen.stream().anyMatch(r -> r.dataNode() == node && !r.running()))
        .count();
  }
}

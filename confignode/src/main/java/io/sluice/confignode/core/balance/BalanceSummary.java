package io.sluice.confignode.core.balance;

import io.sluice.common.disk.DiskRoom;
import io.sluice.common.feature.Feature;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.ReplicaSeen;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The state of the placement as a whole.
 *
 * @param message the most important reason for a status other than {@link Status#EVEN}; may be
 *     empty while steps run
 */
public record BalanceSummary(Status status, String message) {
  /** The statuses of SHOW BALANCER. */
  public enum Status {
    EVEN,
    BALANCING,
    WAITING,
    DEGRADED,
    UNEVEN,
    OFF
  }

  /** Judges a cluster and its plan. */
  public static BalanceSummary of(
      ClusterImage image, ClusterLoad load, BalancePlan plan, boolean enabled) {
    List<Region> logs = image.databases().usedLogs();
    Optional<String> fault = fault(image, load, logs);
    boolean stepping = !plan.underWay().isEmpty() || !plan.planned().isEmpty();
    Optional<String> waiting =
        image.databases().logs().stream()
            .flatMap(log -> load.waiting(image, log.id()).stream())
            .findFirst();
    if (image.featureLevel() < Feature.BALANCING.level()) {
      return new BalanceSummary(
          Status.OFF, "The balancer starts when all nodes have been upgraded.");
    }
    return as(Status.WAITING, silent(load.known().up(), load).or(() -> waiting))
        .or(() -> as(Status.BALANCING, when(stepping, plan.blocked().orElse(""))))
        .or(
            () ->
                as(
                    fault.isPresent() ? Status.DEGRADED : Status.WAITING,
                    plan.blocked().or(() -> fault)))
        .or(() -> as(Status.OFF, when(!enabled, "balancer_enabled is false.")))
        .or(() -> as(Status.BALANCING, unfinished(image, load, logs)))
        .or(() -> as(Status.UNEVEN, plan.uneven()))
        .orElse(new BalanceSummary(Status.EVEN, ""));
  }

  private static Optional<BalanceSummary> as(Status status, Optional<String> reason) {
    return reason.map(message -> new BalanceSummary(status, message));
  }

  private static Optional<String> when(boolean condition, String message) {
    return condition ? Optional.of(message) : Optional.empty();
  }

  private static Optional<String> silent(Collection<Integer> nodes, ClusterLoad load) {
    List<Integer> silent =
        nodes.stream().filter(node -> !load.nodes().containsKey(node)).sorted().toList();
    return when(!silent.isEmpty(), "DataNodes " + silent + " do not answer.");
  }

  private static Optional<String> fault(ClusterImage image, ClusterLoad load, List<Region> logs) {
    return Stream.of(
            logs.stream().map(log -> missingReplicas(log, load)),
            load.nodes().keySet().stream().map(node -> lackOfSpace(image, node, load)),
            logs.stream().map(log -> impairment(log, load)),
            image.databases().databases().values().stream()
                .map(database -> tooFewReplicas(image, database)),
            Stream.of(silent(image.nodes().stayingDataNodes(), load)))
        .flatMap(kind -> kind.flatMap(Optional::stream))
        .findFirst();
  }

  private static Optional<String> missingReplicas(Region log, ClusterLoad load) {
    Set<Integer> missing = new TreeSet<>(log.replicas());
    missing.removeAll(load.logs().get(log.uuid()).serving());
    return when(
        !missing.isEmpty(),
        "Replicas on DataNodes " + missing + " are not running. See SHOW REGIONS.");
  }

  private static Optional<String> lackOfSpace(ClusterImage image, int node, ClusterLoad load) {
    List<DiskRoom> disks =
        load.nodes().get(node).disks().stream().map(ClusterLoad.Disk::room).toList();
    if (disks.isEmpty()) {
      return Optional.of(
          "DataNode " + node + " has no working disk. Repair it, or remove the node.");
    } else if (disks.stream().anyMatch(DiskRoom::isCrowded)) {
      return Optional.of(
          "A disk of DataNode %d is %s. Free space, or add a disk or a DataNode.%s"
              .formatted(
                  node,
                  disks.stream().anyMatch(DiskRoom::isFull) ? "full" : "almost full",
                  image.balance().pinned().isEmpty()
                      ? ""
                      : " Pinned regions move only after UNPIN REGIONS."));
    }
    return when(
        !load.known().running().contains(node) && !image.nodes().removing().contains(node),
        "DataNode " + node + " rejects writes. See SHOW PROBLEMS.");
  }

  private static Optional<String> impairment(Region log, ClusterLoad load) {
    ClusterLoad.Log condition = load.logs().get(log.uuid());
    return condition.seen().stream()
        .filter(
            replica -> log.replicas().contains(replica.dataNode()) && replica.impairment() != null)
        .findFirst()
        .map(
            replica ->
                "A replica on DataNode %d cannot serve: %s"
                    .formatted(replica.dataNode(), replica.impairment()))
        .or(() -> when(condition.damaged(), "A region has failed. See SHOW REGIONS."))
        .or(
            () ->
                when(
                    ReplicaSeen.leader(condition.seen()).isEmpty(),
                    "Regions on DataNodes " + log.replicas() + " have no leader."));
  }

  private static Optional<String> tooFewReplicas(ClusterImage image, Database database) {
    return database.regionIds().stream()
        .map(image.databases().regions()::get)
        .filter(region -> region.replicas().size() < database.replicationFactor())
        .findFirst()
        .map(
            region ->
                "%1$s has too few replicas. To add them, run ALTER DATABASE %1$s WITH DATA_REPLICATION_FACTOR=%2$d."
                    .formatted(database.name(), database.replicationFactor()));
  }

  /** Returns the work that remains although it needs no step. */
  private static Optional<String> unfinished(
      ClusterImage image, ClusterLoad load, List<Region> logs) {
    for (Region log : logs) {
      int preferred = log.replicas().get(0);
      if (ReplicaSeen.leader(load.logs().get(log.uuid()).seen()).orElseThrow().dataNode()
          != preferred) {
        return Optional.of(
            "DataNode "
                + preferred
                + " takes over its share of the leaders when it has caught up.");
      }
    }
    return image.nodes().removing().stream()
        .filter(image.nodes().dataNodes()::containsKey)
        .findFirst()
        .map(node -> "DataNode " + node + " is being removed.");
  }
}

package io.sluice.confignode.core.command;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.metadata.StaleReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Wishes about where a region's replicas are. The first three begin a change, {@link Advance}
 * records that a step of it was done. What is wished of a region in a shared log happens to that
 * log, and so to all regions in it.
 */
public sealed interface RegionCommand extends Command {
  /**
   * What the leader knows of the DataNodes.
   *
   * @param running may be given replicas: Running and not Removing
   * @param up answer: not Unknown
   * @param sharing know shared logs: only they may be given replicas of one
   * @param schemas limits which replicas each of them may be given
   * @param led the logs that have a leader
   */
  record Nodes(
      Set<Integer> running,
      Set<Integer> up,
      Set<Integer> sharing,
      SchemaRoom schemas,
      Set<UUID> led) {
    /** Nodes that have reported neither their schema memory nor their replicas. */
    public Nodes(Set<Integer> running, Set<Integer> up, Set<Integer> sharing) {
      this(running, up, sharing, SchemaRoom.UNLIMITED, Set.of());
    }

    public Nodes {
      running = Set.copyOf(running);
      up = Set.copyOf(up);
      sharing = Set.copyOf(sharing);
    }

    /** Returns whether a node may be given a replica of a log. */
    public boolean accepts(Region log, int node) {
      return running.contains(node) && (!log.sharedLog() || sharing.contains(node));
    }

    /** A log that was reset has a leader without a majority of the recorded replicas. */
    boolean hasQuorum(Region log) {
      return log.majority(up) || led.contains(log.uuid());
    }
  }

  record Extend(int regionId, int to, Nodes nodes) implements RegionCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      Region log = logOf(image, regionId);
      if (wishedBefore(image, log, RegionChange.extend(log.id(), to, nowMs))) {
        return List.of();
      }
      checkNewcomer(image, regionId, log, to, nodes);
      checkIdle(image, regionId, log);
      checkMajority(regionId, log, nodes, List.of());
      return List.of(new MetadataRecord.RegionChangeSet(RegionChange.extend(log.id(), to, nowMs)));
    }
  }

  /** Of a replica that is just being added: gives the adding up. */
  record RemoveReplica(int regionId, int from, Nodes nodes) implements RegionCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      Region log = logOf(image, regionId);
      existingNode(image, from);
      RegionChange underWay = image.databases().changes().get(log.id());
      if (underWay != null && underWay.takesIn() && underWay.to() == from) {
        return List.of(
            new MetadataRecord.RegionChangeSet(RegionChange.remove(log.id(), from, nowMs)));
      } else if (wishedBefore(image, log, RegionChange.remove(log.id(), from, nowMs))) {
        return List.of();
      }
      checkHolder(regionId, log, from);
      if (log.replicas().size() == 1) {
        throw refused(
            "DataNode "
                + from
                + " holds the only replica of region "
                + regionId
                + ": EXTEND it to another DataNode first, or MIGRATE it");
      }
      checkIdle(image, regionId, log);
      checkMajority(regionId, log, nodes, List.of(from));
      return List.of(
          new MetadataRecord.RegionChangeSet(RegionChange.remove(log.id(), from, nowMs)));
    }
  }

  record Migrate(int regionId, int from, int to, Nodes nodes) implements RegionCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      Region log = logOf(image, regionId);
      existingNode(image, from);
      if (wishedBefore(image, log, RegionChange.migrate(log.id(), from, to, nowMs))) {
        return List.of();
      }
      checkHolder(regionId, log, from);
      checkNewcomer(image, regionId, log, to, nodes);
      checkIdle(image, regionId, log);
      checkMajority(regionId, log, nodes, List.of(from));
      return List.of(
          new MetadataRecord.RegionChangeSet(RegionChange.migrate(log.id(), from, to, nowMs)));
    }
  }

  /** The step {@code done} is at was done. Nothing when the change has moved on or ended. */
  record Advance(RegionChange done) implements RegionCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      Region region = image.databases().regions().get(done.regionId());
      if (!done.equals(image.databases().changes().get(done.regionId()))) {
        return List.of();
      }
      return switch (done.step()) {
        case CREATING ->
            List.of(new MetadataRecord.RegionChangeSet(done.at(RegionChange.Step.ADDING)));
        case ADDING -> added(image, region);
        case REMOVING -> removed(image, region);
      };
    }

    private List<MetadataRecord> added(ClusterImage image, Region region) {
      List<Integer> replicas = new ArrayList<>(region.replicas());
      replicas.add(done.to());
      if (done.kind() == RegionChange.Kind.MIGRATE) {
        return List.of(
            new MetadataRecord.RegionSet(region.withReplicas(replicas)),
            new MetadataRecord.RegionChangeSet(done.at(RegionChange.Step.REMOVING)));
      }
      return List.of(
          new MetadataRecord.RegionSet(
              region.withReplicas(new Placement(image).leaderFirst(region, replicas))),
          new MetadataRecord.RegionChangeGone(region.id()));
    }

    private List<MetadataRecord> removed(ClusterImage image, Region region) {
      List<Integer> replicas = new ArrayList<>(region.replicas());
      replicas.remove((Integer) done.from());
      return List.of(
          new MetadataRecord.RegionSet(
              region.withReplicas(new Placement(image).leaderFirst(region, replicas))),
          new MetadataRecord.RegionChangeGone(region.id()),
          new MetadataRecord.StaleReplicaSet(new StaleReplica(region.uuid(), done.from())));
    }
  }

  /** A DataNode deleted what was left of a replica. */
  record ConfirmStale(StaleReplica deleted) implements RegionCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      return image.databases().stale().contains(deleted)
          ? List.of(new MetadataRecord.StaleReplicaGone(deleted))
          : List.of();
    }
  }

  /** What is changed when the region is: its shared log, or it itself. */
  private static Region logOf(ClusterImage image, int regionId) throws StatusException {
    Region region = image.databases().regions().get(regionId);
    if (region == null || region.phase() == Region.Phase.DRAINING) {
      throw refused("Region " + regionId + " does not exist");
    }
    return image.databases().logOf(region);
  }

  /** By a statement for several regions, of which two are in the same log. */
  private static boolean wishedBefore(ClusterImage image, Region log, RegionChange wish) {
    RegionChange underWay = image.databases().changes().get(log.id());
    return log.sharedLog()
        && underWay != null
        && underWay.kind() == wish.kind()
        && underWay.from() == wish.from()
        && underWay.to() == wish.to();
  }

  private static void existingNode(ClusterImage image, int node) throws StatusException {
    if (!image.nodes().dataNodes().containsKey(node)) {
      throw refused("DataNode " + node + " does not exist");
    }
  }

  private static void checkHolder(int regionId, Region log, int node) throws StatusException {
    if (!log.replicas().contains(node)) {
      throw refused("DataNode " + node + " holds no replica of region " + regionId);
    }
  }

  private static void checkNewcomer(
      ClusterImage image, int regionId, Region log, int node, Nodes nodes) throws StatusException {
    existingNode(image, node);
    if (log.replicas().contains(node)) {
      throw refused("DataNode " + node + " holds a replica of region " + regionId + " already");
    }
    if (image.nodes().removing().contains(node)) {
      throw refused("DataNode " + node + " is being removed and cannot receive a replica");
    }
    if (!nodes.running().contains(node)) {
      throw refused("DataNode " + node + " is not Running and cannot receive a replica");
    }
    if (!nodes.accepts(log, node)) {
      throw refused(
          "DataNode "
              + node
              + " runs version 0.1.0, which cannot hold the shared log of region "
              + regionId
              + ". Upgrade the node first.");
    }
    if (!nodes.schemas().fits(image, log, node)) {
      throw refused(
          "DataNode "
              + node
              + " has too little schema memory for region "
              + regionId
              + " and the regions that share its log. Choose another DataNode, delete series, or raise SLUICE_HEAP on that node.");
    }
    if (image.databases().stale().contains(new StaleReplica(log.uuid(), node))) {
      throw refused(
          "DataNode "
              + node
              + " has yet to delete its former replica of region "
              + regionId
              + ": try again in a moment");
    }
  }

  private static void checkIdle(ClusterImage image, int regionId, Region log)
      throws StatusException {
    RegionChange underWay = image.databases().changes().get(log.id());
    if (underWay != null) {
      throw refused(
          "region "
              + regionId
              + " is being changed ("
              + underWay.text()
              + "): wait until SHOW REGIONS shows its replicas Running");
    }
    if (image.balance().splits().containsKey(log.id()) || image.balance().isSplitting(regionId)) {
      throw refused("The log of region " + regionId + " is being split. Try again in a moment.");
    }
  }

  /**
   * A group changes its members by a majority of those it has.
   *
   * @param going need not have made their replicas yet
   */
  private static void checkMajority(int regionId, Region log, Nodes nodes, List<Integer> going)
      throws StatusException {
    List<Integer> unmade =
        log.unconfirmed().stream()
            .filter(node -> !going.contains(node) || log.replicas().size() == 1)
            .toList();
    if (!unmade.isEmpty()) {
      throw refused(
          "region "
              + regionId
              + " is still being created on DataNodes "
              + unmade
              + ". Try again later.");
    }
    if (!nodes.hasQuorum(log)) {
      throw refused(
          "region "
              + regionId
              + " has no quorum: too few of its replicas (DataNodes "
              + log.replicas()
              + ") are reachable. Start the missing DataNodes first.");
    }
  }

  private static StatusException refused(String text) {
    return new StatusException(StatusCode.EXECUTE_ERROR, text);
  }
}

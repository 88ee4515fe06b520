package io.sluice.confignode.core.balance;

import io.sluice.common.disk.DiskRoom;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.region.ReplicaSeen;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;

/**
 * What the DataNodes have reported.
 *
 * @param nodes those that answer
 * @param known the limits that the commands of the steps check
 */
public record ClusterLoad(
    SortedMap<Integer, Node> nodes,
    RegionCommand.Nodes known,
    Map<UUID, Size> regions,
    Map<UUID, Log> logs) {
  /**
   * The limits of one node.
   *
   * @param disks those that work
   * @param sizeBytes of its disks together; 0 if unknown
   * @param logsMax the most logs that its memory allows
   * @param logBytesMax larger logs cannot be spread over its disks
   */
  public record Node(List<Disk> disks, long sizeBytes, int logsMax, long logBytesMax) {
    /** A node before version 0.4.0, which reports no sizes and cannot split a log. */
    public static final Node UNMEASURED =
        new Node(
            List.of(new Disk(new DiskRoom(0, Long.MAX_VALUE / 2), false, Set.of())),
            0,
            Integer.MAX_VALUE,
            Long.MAX_VALUE);
  }

  /**
   * A disk and the logs on it.
   *
   * @param splittable whether it has the space to write the memtables of a split
   */
  public record Disk(DiskRoom room, boolean splittable, Set<UUID> logs) {}

  /** The size of a region. */
  public record Size(long fileBytes, long memtableBytes) {
    static final Size NONE = new Size(0, 0);

    public Size max(Size other) {
      return new Size(
          Math.max(fileBytes, other.fileBytes), Math.max(memtableBytes, other.memtableBytes));
    }
  }

  /**
   * The condition of a log.
   *
   * @param serving the nodes whose replica runs and is complete
   * @param damaged whether one of its regions does not serve on some node
   * @param seen the replicas in the latest heartbeats
   * @param failure why the latest attempt at its step has failed
   */
  public record Log(
      Set<Integer> serving, boolean damaged, List<ReplicaSeen> seen, Optional<String> failure) {}

  /** Returns why the step of a log cannot proceed. */
  public Optional<String> waiting(ClusterImage image, int logId) {
    RegionChange change = image.databases().changes().get(logId);
    Log log = logs.get(image.databases().regions().get(logId).uuid());
    if (change == null || !change.takesIn()) {
      return log.failure();
    } else if (!nodes.containsKey(change.to())) {
      return Optional.of(
          "DataNode " + change.to() + " does not answer. Start it, or run CANCEL ALL MIGRATIONS.");
    } else if (ReplicaSeen.leader(log.seen()).isEmpty()) {
      return Optional.of("The regions have no leader. See SHOW REGIONS.");
    }
    return log.failure();
  }
}

package io.sluice.confignode.core.balance;

import io.sluice.confignode.core.command.SchemaRoom;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;

/**
 * What the DataNodes have reported.
 *
 * @param nodes those that take part: they answer and are not being removed
 * @param regionBytes the size of each region's files
 * @param impairedLogs those with a region that does not serve on some node, so that it cannot move
 */
public record ClusterLoad(
    SortedMap<Integer, Node> nodes,
    Map<UUID, Long> regionBytes,
    Set<UUID> impairedLogs,
    SchemaRoom schemas) {
  /**
   * The limits of one node.
   *
   * @param roomBytes what new replicas may occupy; 0 if it takes none
   * @param logsMax the most logs that its memory allows
   * @param logBytesMax larger logs cannot be spread over its disks
   * @param splittable whether it has room to write the memtables of a split
   */
  public record Node(long roomBytes, int logsMax, long logBytesMax, boolean splittable) {}
}

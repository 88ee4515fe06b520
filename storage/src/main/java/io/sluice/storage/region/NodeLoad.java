package io.sluice.storage.region;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * What a node stores, for the balancer.
 *
 * @param logBytes the size of the files of each log in which this node takes part, including those
 *     that have arrived for a copy
 * @param impairedLogs those with a region that does not serve here
 * @param disks those that work
 * @param sizeBytes of these disks together
 * @param logBytesMax larger logs cannot be spread over the node's disks
 */
public record NodeLoad(
    Map<UUID, RegionFigures> regions,
    Map<UUID, Long> logBytes,
    Set<UUID> impairedLogs,
    List<Disk> disks,
    long sizeBytes,
    long logBytesMax) {
  /**
   * A disk, without the space that rows in memory need.
   *
   * @param roomBytes what can be added before it rejects writes
   */
  public record Disk(long roomBytes, long freeBytes, Set<UUID> logs) {}
}

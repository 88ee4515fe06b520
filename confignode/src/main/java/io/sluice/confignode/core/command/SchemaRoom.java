package io.sluice.confignode.core.command;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import java.util.Map;
import java.util.UUID;

/**
 * The schema memory that the DataNodes have reported. Nodes and logs without a report are not
 * limited.
 *
 * @param freeBytes by DataNode
 * @param logBytes the heap of the schemas of a log's regions, by the log's UUID
 */
public record SchemaRoom(Map<Integer, Long> freeBytes, Map<UUID, Long> logBytes) {
  /** Without any reports. */
  public static final SchemaRoom UNLIMITED = new SchemaRoom(Map.of(), Map.of());

  public SchemaRoom {
    freeBytes = Map.copyOf(freeBytes);
    logBytes = Map.copyOf(logBytes);
  }

  /** Returns whether a replica of the log fits on a node, besides those that are on their way. */
  public boolean fits(ClusterImage image, Region log, int node) {
    long arrivingBytes =
        image.databases().changes().values().stream()
            .filter(
                change -> change.takesIn() && change.to() == node && change.regionId() != log.id())
            .mapToLong(change -> bytes(image.databases().regions().get(change.regionId())))
            .sum();
    return bytes(log) == 0
        || bytes(log) + arrivingBytes <= freeBytes.getOrDefault(node, Long.MAX_VALUE);
  }

  private long bytes(Region log) {
    return logBytes.getOrDefault(log.uuid(), 0L);
  }
}

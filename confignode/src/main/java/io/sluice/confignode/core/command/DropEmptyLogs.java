package io.sluice.confignode.core.command;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.metadata.StaleReplica;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Drops the shared logs without regions that would need a move or a repair. They have nothing to
 * lose, so no quorum is required. Other empty logs stay for new databases.
 *
 * @param failed the logs that have a failed replica and no leader to rebuild it from
 */
public record DropEmptyLogs(Set<UUID> failed) implements Command {
  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
    if (failed.isEmpty() && image.nodes().removing().isEmpty()) {
      return List.of();
    }
    Set<Integer> used = image.databases().regionsByLog().keySet();
    return image.databases().logs().stream()
        .filter(log -> !used.contains(log.id()) && image.balance().splitInto(log.uuid()).isEmpty())
        .filter(
            log ->
                failed.contains(log.uuid())
                    || !Collections.disjoint(holders(image, log), image.nodes().removing()))
        .flatMap(log -> drop(image, log).stream())
        .toList();
  }

  private static Set<Integer> holders(ClusterImage image, Region log) {
    RegionChange change = image.databases().changes().get(log.id());
    return log.drain(change == null ? RegionChange.NOBODY : change.newcomer()).unconfirmed();
  }

  /** The files of its deleted regions are removed together with the replicas. */
  private static List<MetadataRecord> drop(ClusterImage image, Region log) {
    List<MetadataRecord> records = new ArrayList<>();
    List<UUID> stale = new ArrayList<>(List.of(log.uuid()));
    if (image.databases().changes().containsKey(log.id())) {
      records.add(new MetadataRecord.RegionChangeGone(log.id()));
    }
    LogSplit split = image.balance().splits().get(log.id());
    if (split != null) {
      records.add(new MetadataRecord.LogSplitGone(log.id()));
      if (!split.switched()) {
        stale.add(split.newLog());
      }
    }
    if (image.balance().pinned().containsKey(log.id())) {
      records.add(new MetadataRecord.LogPinned(log.id(), false));
    }
    image.databases().regions().values().stream()
        .filter(region -> region.logId() == log.id())
        .forEach(region -> records.add(new MetadataRecord.RegionGone(region.id())));
    for (int node : holders(image, log)) {
      stale.forEach(
          uuid -> records.add(new MetadataRecord.StaleReplicaSet(new StaleReplica(uuid, node))));
    }
    return records;
  }
}

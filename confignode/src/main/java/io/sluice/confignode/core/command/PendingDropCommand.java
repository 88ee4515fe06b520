package io.sluice.confignode.core.command;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.PendingDrop;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;

/** Wishes about regions of dropped databases that pipes have still to ship. */
public sealed interface PendingDropCommand extends Command {
  /**
   * These pipes' receivers have all of the region and know that it was dropped. The last one lets
   * it go; pipes that were dropped meanwhile are waited for no more.
   */
  record Passed(int regionId, Collection<Long> pipes) implements PendingDropCommand {
    public Passed {
      pipes = List.copyOf(pipes);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      PendingDrop pendingDrop = image.databases().pendingDrops().get(regionId);
      if (pendingDrop == null) {
        return List.of();
      }
      SortedSet<Long> rest = pendingDrop.without(pipes, image);
      if (rest.equals(pendingDrop.pipes())) {
        return List.of();
      } else if (!rest.isEmpty()) {
        return List.of(new MetadataRecord.RegionPendingDropSet(pendingDrop.withPipes(rest)));
      }
      List<MetadataRecord> records = new ArrayList<>();
      records.add(new MetadataRecord.RegionPendingDropGone(regionId));
      records.addAll(draining(image, regionId));
      return records;
    }
  }

  /** The region of a dropped database: kept for {@code pipes}, or removed at once for none. */
  static List<MetadataRecord> dropped(
      ClusterImage image, Database database, int regionId, SortedSet<Long> pipes) {
    if (pipes.isEmpty()) {
      return draining(image, regionId);
    }
    // A change of its replicas goes on: it may be what brings it off a node that leaves.
    return List.of(
        new MetadataRecord.RegionSet(image.databases().regions().get(regionId).pendingDrop()),
        new MetadataRecord.RegionPendingDropSet(
            new PendingDrop(regionId, pipes, image.databases().ttlOf(database).longestMs())));
  }

  private static List<MetadataRecord> draining(ClusterImage image, int regionId) {
    List<MetadataRecord> records = new ArrayList<>();
    Region region = image.databases().regions().get(regionId);
    RegionChange change = image.databases().changes().get(region.logId());
    int newcomer = change == null ? RegionChange.NOBODY : change.newcomer();
    records.add(new MetadataRecord.RegionSet(region.drain(newcomer)));
    if (change != null && region.log() == Region.OWN_LOG) {
      records.add(new MetadataRecord.RegionChangeGone(regionId));
    }
    return records;
  }
}

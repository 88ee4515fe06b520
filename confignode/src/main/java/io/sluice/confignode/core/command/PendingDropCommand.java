package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.sync.DeliveredDrop;
import io.sluice.common.sync.DropBytes;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.PendingDrop;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/** Wishes about regions of dropped databases that pipes have still to ship. */
public sealed interface PendingDropCommand extends Command {
  /**
   * These pipes' receivers have all of the region and know that it was dropped. The last one lets
   * it go; pipes that were dropped meanwhile are waited for no more.
   *
   * @param dropIndex of the drop in the region's log
   * @param contents by pipe number, what the pipes need to repeat the drop
   */
  record Passed(int regionId, Collection<Long> pipes, long dropIndex, Map<Long, DropBytes> contents)
      implements PendingDropCommand {
    public Passed {
      pipes = List.copyOf(pipes);
      contents = Map.copyOf(contents);
    }

    /** Creates the command for a drop that no pipe can repeat. */
    public Passed(int regionId, Collection<Long> pipes) {
      this(regionId, pipes, 0, Map.of());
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
      }
      // One catalog version both publishes the drop and lets the pipe send the database's
      // successor.
      List<MetadataRecord> records = new ArrayList<>(delivered(image, pendingDrop));
      if (rest.isEmpty()) {
        records.add(new MetadataRecord.RegionPendingDropGone(regionId));
        records.addAll(draining(image, regionId));
      } else {
        records.add(new MetadataRecord.RegionPendingDropSet(pendingDrop.withPipes(rest)));
      }
      return records;
    }

    private List<MetadataRecord> delivered(ClusterImage image, PendingDrop pendingDrop) {
      if (image.featureLevel() < Feature.DELIVERED_DROPS.level()) {
        return List.of();
      }
      Region region = image.databases().regions().get(regionId);
      return PendingDrop.shipping(image).stream()
          .filter(pipe -> pipes.contains(pipe) && pendingDrop.pipes().contains(pipe))
          .filter(pipe -> image.pipes().pipes().get(pipe).syncDeletions())
          .map(
              pipe ->
                  new DeliveredDrop(
                      pipe,
                      regionId,
                      region.uuid(),
                      region.database(),
                      region.createdAtMs(),
                      dropIndex,
                      contents.getOrDefault(pipe, DropBytes.NONE)))
          .filter(image.deliveredDrops()::needs)
          .<MetadataRecord>map(MetadataRecord.DropDelivered::new)
          .toList();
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

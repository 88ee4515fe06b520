package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.store.IncomingImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Copies a shared log's regions from its leader, to be installed when the log is opened again. */
record SharedLogCopy(
    ReplicatedLog log,
    SharedRegions regions,
    SharedFolders folders,
    RegionStores stores,
    PeerReplicas peers) {

  /**
   * Copies the regions that are further at the leader, after ending those that have ended there.
   */
  PeerReplicas.Sharing copyChanged(int leader) throws IOException {
    PeerReplicas.Sharing there = peers.sharing(log.id(), leader);
    // Their files may occupy the space that the others need.
    there.ended().stream()
        .filter(regions::exists)
        .sorted()
        .forEach(id -> regions.applyEnd(id, log.durable().getIndex() + 1));
    for (PeerReplicas.SharedRegion region : there.regions()) {
      UUID id = region.id();
      Path folder = folders.of(id);
      IncomingImage incoming = stores.incoming(folder, id);
      Optional<RegionReplica> here = regions.find(id);
      if (!Manifest.existsIn(folder)) {
        log.images()
            .exclusively(
                id,
                () -> {
                  stores.create(folder, id, region.database());
                  return null;
                });
      }
      long reached =
          Math.max(here.map(RegionReplica::durableIndex).orElse(0L), incoming.publishedIndex());
      if (reached < region.durableIndex()
          && !log.images()
              .copyPast(
                  region.durableIndex(), id, leader, incoming, here.map(RegionReplica::store))) {
        throw new IOException(
            "DataNode "
                + leader
                + " offers an older image of region "
                + id
                + " than it has listed");
      }
    }
    return there;
  }

  /** Copies the log's own image first: whatever that does not have, the regions have. */
  void copyAndPublish(int leader) throws IOException {
    IncomingImage own = stores.incoming(log.folder(), log.id());
    log.images().assemble(log.id(), leader, own, Optional.empty());
    PeerReplicas.Sharing there = copyChanged(leader);
    Map<UUID, Long> existing = new HashMap<>();
    there.regions().forEach(region -> existing.put(region.id(), region.durableIndex()));
    log.requireReopening("it is installing a copy from DataNode " + leader);
    for (UUID id : folders.present()) {
      // A leader does not know the regions that ended before version 0.4.0.
      if (!existing.containsKey(id) && !there.ended().contains(id)) {
        folders.markForRemoval(id);
      }
    }
    folders.record(existing, there.ended());
    own.publish();
  }
}

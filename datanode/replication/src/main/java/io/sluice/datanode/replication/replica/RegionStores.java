package io.sluice.datanode.replication.replica;

import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.scrub.BackedUpFiles;
import io.sluice.storage.region.store.IncomingImage;
import io.sluice.storage.region.store.LostFiles;
import io.sluice.storage.region.store.MemoryBudget;
import io.sluice.storage.region.store.MissingFiles;
import io.sluice.storage.region.store.RegionFolder;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Makes and opens the stores of one node's regions.
 *
 * @param memtables counts their rows' bytes
 */
public record RegionStores(
    UUID clusterId, SealedFileWriter writer, MemoryBudget memtables, BackedUpFiles backups) {
  /** Makes an empty region's folder; durable on return. */
  public void create(Path folder, UUID id, String database) throws IOException {
    RegionStore.create(folder, new ManifestIdentity(clusterId, id, database));
  }

  /**
   * Opens a store as it is on disk.
   *
   * @param missing asked for files that are not here
   */
  public RegionStore open(Path folder, UUID id, MissingFiles missing) throws IOException {
    try {
      return RegionStore.open(folder, clusterId, id, writer, memtables, missing);
    } catch (RegionRefusedException e) {
      if (!LostFiles.replace(new RegionFolder(folder), backups)) {
        throw e;
      }
      return RegionStore.open(folder, clusterId, id, writer, memtables, missing);
    }
  }

  /** Where a peer's image of the region arrives. */
  public IncomingImage incoming(Path folder, UUID id) {
    return new IncomingImage(folder, clusterId, id);
  }
}

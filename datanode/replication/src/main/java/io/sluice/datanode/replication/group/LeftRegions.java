package io.sluice.datanode.replication.group;

import io.sluice.common.file.DurableFiles;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.store.IncomingImage;
import io.sluice.storage.region.store.MissingFiles;
import io.sluice.storage.region.store.RegionFolder;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.read.BlockChecksums;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Regions that have left a shared log, in the state in which every replica has them.
 *
 * @param last the position of the last LEAVE item. The new log starts there, so that the indexes
 *     and terms in files and in the positions of pipes stay valid
 */
public record LeftRegions(TermIndex last, List<RegionStore> regions) {
  /** Fills the directory of the new log with hard links to their files. Durable on return. */
  public void linkInto(Path folder, UUID log, RegionStores stores) throws IOException {
    stores.create(folder, log, "");
    var folders = new SharedFolders(folder);
    Map<UUID, Long> indexes = new HashMap<>();
    for (RegionStore region : regions) {
      UUID id = region.identity().regionId();
      link(region, folders.of(id));
      long index = region.durable().index();
      if (index > last.getIndex()) {
        // This replica was behind, and has copied the region from a peer's new log.
        IncomingImage.noteInstalled(folders.of(id), index);
      }
      indexes.put(id, index);
    }
    folders.record(indexes, Set.of());
    try (RegionStore manifest = stores.open(folder, log, MissingFiles.NOWHERE)) {
      manifest.passDurably(last.getTerm(), last.getIndex());
    }
  }

  private static void link(RegionStore region, Path directory) throws IOException {
    Path files = Files.createDirectories(new RegionFolder(directory).files());
    try (DurableImage image = region.openImage()) {
      for (DurableImage.Entry entry : image.entries()) {
        Path link = Files.createLink(directory.resolve(entry.name()), entry.path());
        if (link.startsWith(files)) {
          BlockChecksums.share(link, region.folder().root().resolve(entry.name()));
        } else {
          DurableFiles.syncName(link);
        }
      }
    }
    DurableFiles.syncFolder(files);
    DurableFiles.syncFolder(directory);
  }
}

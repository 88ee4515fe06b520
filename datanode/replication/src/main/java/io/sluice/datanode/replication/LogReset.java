package io.sluice.datanode.replication;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.file.DurableFiles;
import io.sluice.datanode.replication.group.LogSalvage;
import io.sluice.datanode.replication.raft.RaftGroups;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.store.RegionFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last resort for a log that has no intact quorum and no backup. The operator requests it with
 * a signal file. At the next start the node keeps what it can still read and becomes the only
 * member of a new log; the ConfigNodes then add the other replicas again.
 */
final class LogReset {
  private static final Logger LOG = LoggerFactory.getLogger(LogReset.class);

  private final ReplicaFolders folders;
  private final RegionStores stores;
  private final Incarnations incarnations;
  private final RaftGroups raft;

  LogReset(
      ReplicaFolders folders, RegionStores stores, Incarnations incarnations, RaftGroups raft) {
    this.raft = raft;
    this.incarnations = incarnations;
    this.folders = folders;
    this.stores = stores;
  }

  /** Resets the log if its signal file exists. The file is deleted last, so a crash repeats it. */
  void runIfRequested(UUID id, RegionMember self, ClusterFeatures features) throws IOException {
    Path folder = folders.folder(id);
    Path signal = new RegionFolder(folder).resetSignal();
    if (!Files.exists(signal)) {
      return;
    }
    if (!Manifest.existsIn(folder) && !hasDataFiles(folder)) {
      stores.create(folder, id, "");
    }
    TermIndex start = LogSalvage.run(id, folder, folders.log(id), stores, features);
    Path discarded = folders.logs().resolveSibling("discarded");
    if (Files.exists(folders.log(id))) {
      Path target = Files.createDirectories(discarded).resolve(id + "-" + start.getIndex());
      Files.move(folders.log(id), target, StandardCopyOption.ATOMIC_MOVE);
      DurableFiles.syncFolder(discarded);
    }
    raft.format(folders.log(id), start, List.of(self));
    incarnations.forget(id);
    Files.delete(signal);
    DurableFiles.syncFolder(folder);
    LOG.warn(
        "Log {} was reset as requested. Writes that were only in its missing entries are lost. The"
            + " old log is no longer needed; it was moved to {}",
        id,
        discarded);
  }

  /** A shared log has no data files of its own, so its manifest can be created again. */
  private static boolean hasDataFiles(Path folder) throws IOException {
    Path files = new RegionFolder(folder).files();
    if (!Files.isDirectory(files)) {
      return false;
    }
    try (Stream<Path> entries = Files.list(files)) {
      return entries.findAny().isPresent();
    }
  }
}

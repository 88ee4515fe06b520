package io.sluice.datanode.replication;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.UuidDirectories;
import io.sluice.datanode.replication.group.LogRemedy;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.manifest.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Where the replicas of a node lie: a folder and a log each. A mark in the folder says that the
 * replica is being made or removed, so that a crash leaves either a whole one or something that is
 * cleared away at the next start.
 *
 * @param regions has a folder for each
 * @param logs has a log for each
 */
record ReplicaFolders(Path regions, Path logs) {
  private static final String UNFINISHED = "unfinished";

  static ReplicaFolders in(Path node) {
    return new ReplicaFolders(node.resolve("regions"), node.resolve("raft"));
  }

  Path folder(UUID id) {
    return regions.resolve(id.toString());
  }

  Path log(UUID id) {
    return logs.resolve(id.toString());
  }

  void make() throws IOException {
    Files.createDirectories(regions);
    Files.createDirectories(logs);
    Path node = regions.toAbsolutePath().getParent();
    DurableFiles.syncFolder(node);
    DurableFiles.syncFolder(node.getParent());
  }

  List<UUID> withFolder() throws IOException {
    return UuidDirectories.in(regions);
  }

  List<UUID> withLog() throws IOException {
    return UuidDirectories.in(logs);
  }

  /** Before anything of it is made or removed. */
  void begin(UUID id) throws IOException {
    Files.createDirectories(folder(id));
    DurableFiles.replace(folder(id).resolve(UNFINISHED), new byte[0]);
    DurableFiles.syncFolder(regions);
  }

  /** It is whole. */
  void finish(UUID id) throws IOException {
    Files.delete(folder(id).resolve(UNFINISHED));
    DurableFiles.syncFolder(folder(id));
  }

  /** The mark is there from before there is a log until after there is none. */
  boolean unfinished(UUID id) throws IOException {
    if (Files.exists(folder(id).resolve(UNFINISHED))) {
      return true;
    }
    if (Manifest.existsIn(folder(id))) {
      return false;
    }
    if (Files.exists(log(id))) {
      throw new RegionRefusedException(
          folder(id)
              + " has no manifest, but its log is in "
              + log(id)
              + ". "
              + LogRemedy.of(folder(id)));
    }
    return true;
  }

  /** Durable when it returns: a log without its folder counts as a region that failed. */
  void removeLog(UUID id) throws IOException {
    DurableFiles.deleteTree(log(id));
    DurableFiles.syncFolder(logs);
  }

  /** Removes a replica, such that the next start completes an interrupted removal. */
  void remove(UUID id) throws IOException {
    begin(id);
    removeLog(id);
    removeFolder(id);
  }

  void removeFolder(UUID id) throws IOException {
    for (Path entry : removalOrder(folder(id))) {
      DurableFiles.deleteTree(entry);
    }
    DurableFiles.deleteTree(folder(id));
    DurableFiles.syncFolder(regions);
  }

  /** The mark goes last: what a crash on the way leaves behind must not pass for a region. */
  static List<Path> removalOrder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    Path mark = folder.resolve(UNFINISHED);
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted(Comparator.comparing(mark::equals)).toList();
    }
  }
}

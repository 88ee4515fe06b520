package io.sluice.datanode.replication.group;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.UuidDirectories;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.store.RegionFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The directories of the regions that share a log, and the files that list them. Thread-safe. */
final class SharedFolders {
  private static final Logger LOG = LoggerFactory.getLogger(SharedFolders.class);

  /** In the directory of a region that is to be removed. */
  private static final String ENDED = "ended";

  private final Path root;
  private final RegionSetFile begun;
  private final RegionSetFile ended;
  private final FlushedIndexes flushed;

  /** Opens the directories, and removes those that have ended or were never completed. */
  SharedFolders(Path logFolder) throws IOException {
    this.root = logFolder.resolve("regions");
    this.begun = new RegionSetFile(logFolder.resolve("begun"));
    this.ended = new RegionSetFile(logFolder.resolve("ended-regions"));
    this.flushed = new FlushedIndexes(logFolder.resolve("flushed"));
    Files.createDirectories(root);
    DurableFiles.syncFolder(root.toAbsolutePath().getParent());
    for (UUID id : present()) {
      boolean marked = Files.exists(of(id).resolve(ENDED));
      if (marked || ended.all().contains(id) || (unmade(id) && !begun.all().contains(id))) {
        remove(id);
      }
    }
  }

  Path of(UUID region) {
    return root.resolve(region.toString());
  }

  /**
   * Whether it was never made whole: then the log begins the region again. One that has files and
   * no manifest has lost that, and stays as it is.
   */
  private boolean unmade(UUID region) throws IOException {
    if (Manifest.existsIn(of(region))) {
      return false;
    }
    Path files = new RegionFolder(of(region)).files();
    if (!Files.isDirectory(files)) {
      return true;
    }
    try (Stream<Path> sealed = Files.list(files)) {
      return sealed.findAny().isEmpty();
    }
  }

  List<UUID> present() throws IOException {
    return UuidDirectories.in(root);
  }

  /** Regions that the log does not begin again, and that have no folder any more. */
  Set<UUID> lost() throws IOException {
    Set<UUID> ids = new TreeSet<>(begun.all());
    ids.removeAll(ended.all());
    present().forEach(ids::remove);
    return ids;
  }

  /** Returns the ended regions as last recorded. */
  Set<UUID> ended() {
    return ended.all();
  }

  /**
   * Records the regions durably, before the log may lose the entries that began or ended them.
   *
   * @param existing the index that the manifest of each has reached
   */
  synchronized void record(Map<UUID, Long> existing, Set<UUID> endedNow) throws IOException {
    DurableFiles.syncFolder(root);
    recordEnded(endedNow);
    begun.write(existing.keySet());
    flushed.write(existing);
  }

  /** The index that was last given to {@link #record} for the region; 0 if there was none. */
  long flushedIndex(UUID region) {
    return flushed.of(region);
  }

  /**
   * Removes the directory of a region whose END entry is committed. The end is recorded first.
   * Otherwise the region would count as lost after a restart, until the entry has been replayed.
   */
  void removeEnded(UUID region) throws IOException {
    try {
      recordEnded(Set.of(region));
    } catch (IOException e) {
      // On a full disk, only the removal makes room.
      LOG.debug("The end of region {} is recorded later", region, e);
    }
    remove(region);
  }

  private synchronized void recordEnded(Set<UUID> regions) throws IOException {
    Set<UUID> all = new HashSet<>(ended.all());
    all.addAll(regions);
    ended.write(all);
  }

  /** Has the next opening remove a region's directory. */
  void markForRemoval(UUID region) throws IOException {
    Path mark = of(region).resolve(ENDED);
    if (!Files.exists(mark)) {
      Files.createFile(mark);
    }
    DurableFiles.syncFolder(of(region));
  }

  /**
   * Removes a region's directory durably. The mark goes last, so that a rest is not taken for a
   * region.
   */
  void remove(UUID region) throws IOException {
    if (Files.isDirectory(of(region))) {
      markForRemoval(region);
      Path mark = of(region).resolve(ENDED);
      try (Stream<Path> entries = Files.list(of(region))) {
        for (Path entry : entries.filter(path -> !path.equals(mark)).toList()) {
          DurableFiles.deleteTree(entry);
        }
      }
      DurableFiles.syncFolder(of(region));
      DurableFiles.deleteTree(of(region));
    }
    DurableFiles.syncFolder(root);
  }
}

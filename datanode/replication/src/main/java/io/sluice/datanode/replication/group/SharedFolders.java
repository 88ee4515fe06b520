package io.sluice.datanode.replication.group;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.UuidDirectories;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.store.RegionFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folders of the regions that share a log. One of a region that has ended is marked, then
 * removed beside the log, which keeps the entry that ended the region until then.
 */
final class SharedFolders {
  private static final Logger LOG = LoggerFactory.getLogger(SharedFolders.class);

  /** In the folder of a region that has ended. */
  private static final String ENDED = "ended";

  /** Readers of files have this long to finish. */
  private static final long READERS_WAIT_MS = 5_000;

  private final Path root;
  private final BegunRegions begun;
  private final FlushedIndexes flushed;
  private final Executor remover;

  /** Log indexes of the entries that ended regions whose folders are there still. */
  private final Map<UUID, Long> ending = new ConcurrentHashMap<>();

  /**
   * @param remover for removing files, which may take a while
   */
  SharedFolders(Path logFolder, Executor remover) throws IOException {
    this.root = logFolder.resolve("regions");
    this.begun = new BegunRegions(logFolder.resolve("begun"));
    this.flushed = new FlushedIndexes(logFolder.resolve("flushed"));
    this.remover = remover;
    Files.createDirectories(root);
    DurableFiles.syncFolder(root.toAbsolutePath().getParent());
    for (UUID id : children()) {
      if (ended(id) || unmade(id) && !begun.all().contains(id)) {
        DurableFiles.deleteTree(of(id));
      }
    }
  }

  Path of(UUID region) {
    return root.resolve(region.toString());
  }

  private boolean ended(UUID region) {
    return Files.exists(of(region).resolve(ENDED));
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

  private List<UUID> children() throws IOException {
    return UuidDirectories.in(root);
  }

  /** Regions that have a folder and have not ended. */
  Set<UUID> present() throws IOException {
    Set<UUID> ids = new HashSet<>(children());
    ids.removeIf(this::ended);
    return ids;
  }

  /** Regions that the log does not begin again, and that have no folder any more. */
  Set<UUID> lost() throws IOException {
    Set<UUID> ids = new HashSet<>(begun.all());
    children().forEach(ids::remove);
    return ids;
  }

  /**
   * Before the log may lose the entries that began them. Durable on return.
   *
   * @param regions the index that the manifest of each has reached
   */
  void begun(Map<UUID, Long> regions) throws IOException {
    DurableFiles.syncFolder(root);
    begun.write(regions.keySet());
    flushed.write(regions);
  }

  /** The index that was last given to {@link #begun} for the region; 0 if there was none. */
  long flushedIndex(UUID region) {
    return flushed.of(region);
  }

  /** The others end once what is on disk is opened again. */
  void keepOnly(Collection<UUID> regions) throws IOException {
    for (UUID id : present()) {
      if (!regions.contains(id)) {
        Files.createFile(of(id).resolve(ENDED));
      }
    }
  }

  /** Whether what is left of it is being removed. */
  boolean isEnding(UUID region) {
    return ending.containsKey(region);
  }

  /** The first log index that is needed for regions to stay ended; Long.MAX_VALUE for none. */
  long firstEnding() {
    return ending.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
  }

  /**
   * The region has ended. Does not wait for its readers, nor for the disk.
   *
   * @param replica null when it was not open
   */
  void end(UUID region, long atIndex, RegionReplica replica) throws IOException {
    if (!Files.isDirectory(of(region))) {
      return;
    }
    ending.put(region, atIndex);
    if (!ended(region)) {
      Files.createFile(of(region).resolve(ENDED));
    }
    if (replica != null) {
      replica.beginClose();
    }
    ReplicaContext.execute(remover, () -> remove(region, replica));
  }

  private void remove(UUID region, RegionReplica replica) {
    try {
      if (replica != null) {
        if (!replica.store().awaitReaders(READERS_WAIT_MS)) {
          LOG.warn("Region {}: removed under a reader", region);
        }
        replica.close();
      }
      Path mark = of(region).resolve(ENDED);
      try (Stream<Path> entries = Files.list(of(region))) {
        for (Path entry : entries.filter(path -> !path.equals(mark)).toList()) {
          DurableFiles.deleteTree(entry);
        }
      }
      DurableFiles.deleteTree(of(region));
      DurableFiles.syncFolder(root);
      ending.remove(region);
    } catch (IOException e) {
      LOG.warn("Region {}: what is left of it is removed at the next start", region, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

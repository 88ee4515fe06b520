package io.sluice.datanode.replication;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.UuidDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicas of this node that cannot be opened, and why. One that is made anew from another node's
 * replica has its old folder and log kept in {@code replaced/} until the new one has everything.
 * Thread-safe.
 */
final class FailedReplicas {
  private static final Logger LOG = LoggerFactory.getLogger(FailedReplicas.class);

  private final DataDisks disks;
  private final Map<UUID, String> reasons = new ConcurrentHashMap<>();

  /** Why each was replaced whose old files are still kept. */
  private final Map<UUID, String> keptFor = new ConcurrentHashMap<>();

  FailedReplicas(DataDisks disks) {
    this.disks = disks;
  }

  /** What earlier runs have set aside: a replica that was not made again meanwhile has failed. */
  void readReplaced(DataDisk disk) throws IOException {
    if (!Files.isDirectory(disk.replaced())) {
      return;
    }
    for (UUID id : UuidDirectories.in(disk.replaced())) {
      Path folder = disk.replaced().resolve(id.toString());
      keptFor.put(id, "what it was is in " + folder);
      if (!Files.exists(disks.of(id).folders().folder(id))) {
        add(id, "it was to be copied from another replica; what it was is in " + folder);
      }
    }
  }

  /** The first reason stays: what follows from it says less. */
  void add(UUID id, String reason) {
    if (reasons.putIfAbsent(id, reason) == null) {
      LOG.error("Region {}: cannot be opened, the others go on without it: {}", id, reason);
    }
  }

  Optional<String> reason(UUID id) {
    return Optional.ofNullable(reasons.get(id));
  }

  /** By region. */
  Map<UUID, String> all() {
    return Map.copyOf(reasons);
  }

  /**
   * Moves what is left of a failed replica out of the way, so that a new one can be made. Durable
   * on return; after a failure it may be called again.
   */
  synchronized void setAside(UUID id) throws IOException {
    DataDisk disk = disks.of(id);
    // What stays on a failed disk is recognized by its incarnation when that disk returns.
    disks.clean(disk, () -> setAside(id, disk));
    if (disks.hasReplacement(disk)) {
      // The directory also records that the successor is incomplete.
      setAside(id, disks.forNewLog());
    }
    keptFor.put(id, reason(id).orElse(""));
  }

  private static void setAside(UUID id, DataDisk disk) throws IOException {
    Path folder = disk.replaced().resolve(id.toString());
    Files.createDirectories(folder);
    move(disk.folders().folder(id), folder, "region");
    move(disk.folders().log(id), folder, "raft");
    DurableFiles.syncFolder(folder);
    DurableFiles.syncFolder(disk.replaced());
    DurableFiles.syncFolder(disk.replaced().toAbsolutePath().getParent());
    DurableFiles.syncFolder(disk.folders().regions());
    DurableFiles.syncFolder(disk.folders().logs());
  }

  /** Never onto what an earlier try has put there. */
  private static void move(Path from, Path into, String name) throws IOException {
    if (!Files.exists(from)) {
      return;
    }
    int number = 0;
    while (Files.exists(into.resolve(name + "-" + number))) {
      number++;
    }
    Files.move(from, into.resolve(name + "-" + number), StandardCopyOption.ATOMIC_MOVE);
  }

  /** The replica runs: it is a new one that has yet to catch up, or its disk has recovered. */
  void opened(UUID id) {
    reasons.remove(id);
  }

  /** Why a replica that runs does not have everything yet; empty when it has. */
  Optional<String> catchingUp(UUID id) {
    return reasons.containsKey(id) ? Optional.empty() : Optional.ofNullable(keptFor.get(id));
  }

  /** Replicas that were made anew and have not been seen whole yet. */
  Set<UUID> catchingUp() {
    Set<UUID> ids = new TreeSet<>(keptFor.keySet());
    ids.removeAll(reasons.keySet());
    return ids;
  }

  /**
   * Removes the old files of a replica whose successor has everything. It is reported as catching
   * up until the removal is durable, because it would be again after a power cut, possibly without
   * a leader to catch up with.
   */
  synchronized void restored(UUID id) {
    try {
      deleteKept(id);
      keptFor.remove(id);
      LOG.info("Region {}: has caught up; its old files are removed", id);
    } catch (IOException e) {
      LOG.warn("Region {}: its old files cannot be removed yet: {}", id, e.toString());
    }
  }

  /** The region is to leave this node, with all that was ever kept of it. */
  void delete(UUID id) throws IOException {
    deleteKept(id);
    keptFor.remove(id);
    reasons.remove(id);
  }

  private void deleteKept(UUID id) throws IOException {
    for (DataDisk disk : disks.all()) {
      if (Files.isDirectory(disk.replaced())) {
        disks.clean(
            disk,
            () -> {
              DurableFiles.deleteTree(disk.replaced().resolve(id.toString()));
              DurableFiles.syncFolder(disk.replaced());
            });
      }
    }
  }
}

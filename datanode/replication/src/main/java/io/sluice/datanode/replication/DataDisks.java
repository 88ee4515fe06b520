package io.sluice.datanode.replication;

import io.sluice.common.file.FileTrouble;
import io.sluice.datanode.replication.core.DiskPlan;
import io.sluice.storage.region.RegionRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The data directories of a node, and which of them holds each log. Thread-safe. */
final class DataDisks {
  private static final Logger LOG = LoggerFactory.getLogger(DataDisks.class);

  private final List<DataDisk> disks = new CopyOnWriteArrayList<>();
  private final boolean several;
  private final Map<UUID, DataDisk> places = new ConcurrentHashMap<>();
  private volatile double freeFractionMin;

  DataDisks(List<Path> roots, int reserveBytes) {
    roots.forEach(root -> disks.add(new DataDisk(root, reserveBytes)));
    this.several = roots.size() > 1;
  }

  /** Opens the directories. Those that fail are left out until a restart, unless all of them do. */
  void open() throws IOException {
    var used = new UsedDirectories(disks.stream().map(DataDisk::root).toList());
    for (DataDisk disk : List.copyOf(disks)) {
      try {
        used.requirePresent(disk.root());
        disk.open();
      } catch (IOException e) {
        if (e instanceof RegionRefusedException || disks.size() == 1) {
          throw e;
        }
        LOG.error(
            "The data directory {} cannot be used: {}. The node continues without it until a restart.",
            disk,
            FileTrouble.textOf(e));
        disks.remove(disk);
      }
    }
    used.record(disks.stream().map(DataDisk::root).toList());
  }

  List<DataDisk> all() {
    return Collections.unmodifiableList(disks);
  }

  /** Returns whether more than one directory is configured. */
  boolean areSeveral() {
    return several;
  }

  /** Returns the disk of a log; for an unknown one, the first disk. */
  DataDisk of(UUID log) {
    return places.getOrDefault(log, disks.get(0));
  }

  void place(UUID log, DataDisk disk) {
    places.put(log, disk);
  }

  void forget(UUID log) {
    places.remove(log);
  }

  /** Returns the disk for a new log. Blocks. */
  DataDisk forNewLog() {
    List<DataDisk> working = several ? disks.stream().filter(DataDisk::works).toList() : List.of();
    return DiskPlan.forNewLog(
            working, DataDisk::space, disk -> Collections.frequency(places.values(), disk))
        .orElse(disks.get(0));
  }

  /** Returns whether a disk has failed while another one works. Blocks. */
  boolean hasReplacement(DataDisk disk) {
    return several && !disk.works() && disks.stream().anyMatch(DataDisk::works);
  }

  /** Work on the files of a disk. */
  interface Cleanup {
    void run() throws IOException;
  }

  /** Removes files from a disk. If it has failed and another one works, they may stay. Blocks. */
  void clean(DataDisk disk, Cleanup cleanup) throws IOException {
    try {
      cleanup.run();
    } catch (IOException e) {
      if (!hasReplacement(disk)) {
        throw e;
      }
      LOG.debug("Files stay on the failed disk of {}", disk, e);
    }
  }

  void keepFree(double fraction) {
    freeFractionMin = fraction;
  }

  /** Returns how many bytes a disk takes before it counts as full. */
  long roomBytes(DataDisk disk) {
    DiskPlan.Space space = disk.space();
    return space.freeBytes() - (long) (freeFractionMin * space.totalBytes());
  }

  /**
   * Adjusts the reserves, and finds the disks that are full. With a single one, the node as a whole
   * rejects writes instead.
   *
   * @param promisedBytes of rows in memory
   */
  void measure(long promisedBytes) {
    for (DataDisk disk : disks) {
      disk.reserve().adjust();
      boolean full = several && roomBytes(disk) < promisedBytes;
      if (full != disk.isFull()) {
        LOG.warn(
            "The disk of {} {}",
            disk,
            full ? "is nearly full, so its regions are read-only" : "has room again");
      }
      disk.setFull(full);
    }
  }

  /** Returns the most that a disk has released of its reserve. */
  long releasedBytes() {
    return disks.stream().mapToLong(disk -> disk.reserve().releasedBytes()).max().orElse(0);
  }

  void close() {
    disks.forEach(DataDisk::close);
  }
}

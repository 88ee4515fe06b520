package io.sluice.datanode.replication;

import io.sluice.common.file.FileTrouble;
import io.sluice.datanode.replication.core.DiskPlan;
import io.sluice.storage.region.NodeLoad;
import io.sluice.storage.region.RegionRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The data directories of a node, and which of them holds each log. Thread-safe. */
final class DataDisks {
  private static final Logger LOG = LoggerFactory.getLogger(DataDisks.class);

  private final List<DataDisk> disks = new CopyOnWriteArrayList<>();
  private final List<Path> roots;

  private final Map<UUID, DataDisk> places = new ConcurrentHashMap<>();
  private volatile double freeFractionMin;
  private volatile long promisedBytes;
  private volatile List<DataDisk> usable = List.of();

  DataDisks(List<Path> roots, int reserveBytes) {
    roots.forEach(root -> disks.add(new DataDisk(root, reserveBytes)));
    this.roots = roots;
  }

  /** Opens the directories. Those that fail are left out until a restart, unless all of them do. */
  void open(MountPoints mounts) throws IOException {
    var used = new UsedDirectories(roots);
    for (DataDisk disk : List.copyOf(disks)) {
      try {
        used.requirePresent(disk.root());
        mounts.requireMounted(disk.root());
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
    usable = List.copyOf(disks);
    mounts.record(disks.stream().map(DataDisk::root).toList(), missing());
  }

  List<DataDisk> all() {
    return Collections.unmodifiableList(disks);
  }

  /** Returns the disks that were usable when they were last measured. */
  List<DataDisk> usable() {
    return usable;
  }

  /** Returns the configured directories that are not among them. */
  List<Path> missing() {
    return roots.stream()
        .filter(root -> usable.stream().noneMatch(disk -> disk.root().equals(root)))
        .toList();
  }

  /** Returns whether more than one directory is configured. */
  boolean areSeveral() {
    return roots.size() > 1;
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

  /** Returns the disk for a log that starts empty. Blocks. */
  DataDisk forNewLog() {
    return DiskPlan.forNewLog(working(), this::logCount).orElse(disks.get(0));
  }

  /** Returns the disk for the copy of another replica. Blocks. */
  DataDisk forCopy() {
    return DiskPlan.forCopy(working(), this::logCount).orElse(disks.get(0));
  }

  private Map<DataDisk, DiskPlan.Space> working() {
    return spaces(disks.stream().filter(disk -> areSeveral() && disk.works()).toList());
  }

  private int logCount(DataDisk disk) {
    return Collections.frequency(places.values(), disk);
  }

  /** Returns whether a disk has failed while another one works. Blocks. */
  boolean hasReplacement(DataDisk disk) {
    return areSeveral() && !disk.works() && disks.stream().anyMatch(DataDisk::works);
  }

  /** Work on the files of a disk. */
  interface Cleanup {
    void run() throws IOException;
  }

  /** Removes files from a disk. If it has failed and another one works, they may stay. Blocks. */
  void clean(DataDisk disk, Cleanup cleanup) throws IOException {
    try {
      disk.requireMounted();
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

  /** Returns the space of a disk, with the part that must stay free. */
  DiskPlan.Space space(DataDisk disk) {
    DiskPlan.Space all = disk.space();
    return new DiskPlan.Space(
        all.totalBytes(),
        all.freeBytes(),
        (long) (freeFractionMin * all.totalBytes()) + promisedBytes);
  }

  Map<DataDisk, DiskPlan.Space> spaces(List<DataDisk> some) {
    Map<DataDisk, DiskPlan.Space> spaces = new LinkedHashMap<>();
    some.forEach(disk -> spaces.put(disk, space(disk)));
    return spaces;
  }

  /** Describes the usable disks with those of the logs that each holds. */
  List<NodeLoad.Disk> loads(Set<UUID> logs) {
    List<NodeLoad.Disk> loads = new ArrayList<>();
    spaces(usable)
        .forEach(
            (disk, space) ->
                loads.add(
                    new NodeLoad.Disk(
                        space.roomBytes(),
                        space.freeBytes() - promisedBytes,
                        logs.stream()
                            .filter(log -> of(log).equals(disk))
                            .collect(Collectors.toSet()))));
    return loads;
  }

  /** Returns the size of the usable disks. A file system with several directories counts once. */
  long sizeBytes() {
    return usable.stream()
        .collect(Collectors.toMap(DataDisk::store, disk -> disk.space().totalBytes(), Math::max))
        .values()
        .stream()
        .mapToLong(Long::longValue)
        .sum();
  }

  long logBytesMax() {
    return DiskPlan.logBytesMax(usable.stream().map(DataDisk::space).toList());
  }

  /**
   * Adjusts the reserves, and finds the disks that are full. With a single one, the node as a whole
   * rejects writes instead.
   *
   * @param memoryBytes what the rows in memory will need
   */
  void measure(long memoryBytes) {
    promisedBytes = memoryBytes;
    usable = disks.stream().filter(DataDisk::isUsable).toList();
    for (DataDisk disk : usable) {
      disk.reserve().adjust();
      boolean full = areSeveral() && space(disk).roomBytes() < 0;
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

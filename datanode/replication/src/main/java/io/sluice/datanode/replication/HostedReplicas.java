package io.sluice.datanode.replication;

import io.sluice.datanode.replication.group.Damage;
import io.sluice.datanode.replication.group.LeftRegions;
import io.sluice.datanode.replication.group.LogRemedy;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.replica.HostRuntime;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.storage.region.NodeLoad;
import io.sluice.storage.region.OtherClusterException;
import io.sluice.storage.region.RegionFigures;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated logs of this node, with their regions. Each is open, or closed and about to be
 * opened again. One that cannot be opened is reported as failed, and the others continue.
 *
 * <p>A region's folder is made first, then its Raft group, and only when it leads the mark that it
 * is being made goes; it is removed in the reverse order under a mark of its own. So a crash leaves
 * either a whole region or something {@link #openAll} clears away.
 *
 * <p>Looking up is thread-safe; whatever changes something comes one at a time.
 */
final class HostedReplicas {
  private static final Logger LOG = LoggerFactory.getLogger(HostedReplicas.class);

  /** A new group of one member leads within this, or something is wrong. */
  private static final long LEAD_WAIT_MS = 20_000;

  private static final long REPLAY_CHECK_MS = 200;
  private static final long READERS_WAIT_MS = 3_000;
  private static final long TASKS_WAIT_MS = 3_000;

  /** Attempts on a working disk after which a log that has run is reported as failed. */
  private static final int ATTEMPTS_BEFORE_FAILED = 3;

  private static final Comparator<RegionReplica> FURTHEST =
      Comparator.comparing((RegionReplica region) -> !region.hasLeft())
          .thenComparingLong(region -> region.image().index());

  private final DataDisks disks;
  private final ReplicaOpener opener;
  private final FailedReplicas failed;

  private final HostRuntime runtime;
  private final Map<UUID, Slot> slots = new ConcurrentHashMap<>();

  /** A log that belongs here. */
  private static final class Slot {
    /** Null while it is closed. */
    volatile ReplicatedLog log;

    /** Why it is closed. */
    volatile String outage;

    /** False while it is being created. */
    volatile boolean complete = true;

    boolean prepared;
    int failures;
  }

  HostedReplicas(ReplicaOpener opener, FailedReplicas failed) {
    this.disks = opener.disks();
    this.opener = opener;
    this.failed = failed;

    this.runtime = opener.shared().runtime();
  }

  /** Returns the logs that belong here, whether they are open or not. */
  List<UUID> ids() {
    return slots.entrySet().stream()
        .filter(slot -> slot.getValue().complete)
        .map(Map.Entry::getKey)
        .toList();
  }

  boolean has(UUID id) {
    return slots.containsKey(id);
  }

  /** Returns the open logs. */
  List<ReplicatedLog> running() {
    List<ReplicatedLog> all = new ArrayList<>(slots.size());
    slots.keySet().forEach(id -> running(id).ifPresent(all::add));
    return all;
  }

  Optional<ReplicatedLog> running(UUID id) {
    Slot slot = slots.get(id);
    return slot == null || !slot.complete ? Optional.empty() : Optional.ofNullable(slot.log);
  }

  /** Returns why a log that belongs here is closed. */
  Optional<String> outage(UUID id) {
    return Optional.ofNullable(slots.get(id))
        .filter(slot -> slot.log == null)
        .map(slot -> slot.outage);
  }

  /** All regions that serve, whichever log they are in. */
  List<RegionReplica> regions() {
    List<RegionReplica> all = new ArrayList<>();
    running().forEach(log -> all.addAll(log.regions()));
    all.removeIf(RegionReplica::hasLeft);
    return all;
  }

  /**
   * Returns a region. After a split, its former log has it too until it ends there, or while that
   * log is replayed. The new log is then further.
   */
  Optional<RegionReplica> region(UUID id) {
    if (slots.containsKey(id)) {
      return running(id).flatMap(own -> own.region(id));
    }
    RegionReplica found = null;
    for (Slot slot : slots.values()) {
      ReplicatedLog log = slot.log;
      RegionReplica region = log == null ? null : log.region(id).orElse(null);
      if (region != null && (found == null || FURTHEST.compare(region, found) > 0)) {
        found = region;
      }
    }
    return Optional.ofNullable(found);
  }

  NodeLoad load(Predicate<UUID> takesPart) {
    Map<UUID, RegionFigures> figures = new HashMap<>();
    regions().forEach(region -> figures.put(region.id(), region.figures()));
    Map<UUID, Long> logBytes = new HashMap<>();
    Set<UUID> impaired = new HashSet<>();
    for (ReplicatedLog log : running()) {
      if (takesPart.test(log.id())) {
        logBytes.put(log.id(), log.fileBytes());
      }
      if (!log.impairedRegions().isEmpty()) {
        impaired.add(log.id());
      }
    }
    return new NodeLoad(
        figures,
        logBytes,
        impaired,
        disks.loads(logBytes.keySet()),
        disks.sizeBytes(),
        disks.logBytesMax());
  }

  /** On the chores thread. */
  void tick(long nowMs) {
    for (Slot slot : slots.values()) {
      ReplicatedLog log = slot.log;
      try {
        if (log != null) {
          log.tick(nowMs);
        }
      } catch (RuntimeException | Error e) {
        LOG.warn("{}: looking after it failed", log, e);
      }
    }
  }

  // ---------------------------------------------------------------- opening

  /** Opens what earlier runs have left, and clears away what they left half done. */
  void openAll() throws IOException {
    Map<UUID, List<DataDisk>> found = new LinkedHashMap<>();
    for (DataDisk disk : disks.all()) {
      disk.folders()
          .withFolder()
          .forEach(id -> found.computeIfAbsent(id, first -> new ArrayList<>()).add(disk));
    }
    for (UUID id : found.keySet()) {
      Slot slot = new Slot();
      slots.put(id, slot);
      try {
        locate(id, found.get(id));
        open(id, slot);
      } catch (OtherClusterException e) {
        throw e;
      } catch (IOException | RuntimeException e) {
        slot.outage = Damage.describe(e);
        if (Damage.caused(e)) {
          // The operator may be restoring its files, so it is not tried again.
          slots.remove(id);
          failed.add(id, slot.outage);
        } else {
          LOG.warn("Log {} cannot be opened yet", id, e);
        }
      }
    }
    for (DataDisk disk : disks.all()) {
      failed.readReplaced(disk);
      reportWithoutFolder(disk);
    }
  }

  /** Of several directories, which a move or the return of a disk leaves, the latest one counts. */
  private void locate(UUID id, List<DataDisk> holders) throws IOException {
    disks.place(id, holders.get(0));
    if (holders.size() == 1) {
      return;
    }
    for (DataDisk disk : holders) {
      if (opener.incarnations().isLatest(id, disk.folders().folder(id))) {
        disks.place(id, disk);

        return;
      }
    }
    throw new RegionRefusedException(
        "It is in several data directories: "
            + holders
            + ". Remove the outdated copies and restart the node.");
  }

  private void reportWithoutFolder(DataDisk disk) throws IOException {
    ReplicaFolders folders = disk.folders();
    for (UUID id : folders.withLog()) {
      if (!slots.containsKey(id) && failed.reason(id).isEmpty()) {
        disks.place(id, disk);
        failed.add(
            id,
            "its log is in %s, but it has no folder in %s. %s"
                .formatted(folders.log(id), folders.regions(), LogRemedy.of(folders.folder(id))));
      }
    }
  }

  private void open(UUID id, Slot slot) throws IOException {
    if (!slot.prepared && !opener.prepare(id)) {
      slots.remove(id);
      return;
    }
    slot.prepared = true;
    slot.log = opener.open(id);
    slot.failures = 0;
  }

  /** Returns when each log with a single member has replayed its entries, or is out of service. */
  void awaitLeaders() throws InterruptedException {
    for (ReplicatedLog log : running()) {
      while (log.status().member()
          && log.others().isEmpty()
          && !runtime.await(log.firstLead(), REPLAY_CHECK_MS)) {
        LOG.debug("{} is being replayed", log);
      }
    }
  }

  /** Closes a log if it is open, and opens it again. After a failure it stays closed. */
  void reopen(UUID id) throws InterruptedException {
    Slot slot = slots.get(id);
    if (slot == null) {
      return;
    }
    try {
      if (slot.log != null) {
        slot.outage = slot.log.outage().orElse("its Raft server has stopped working");
        close(slot);
      }
      probe(id, slot);
      openOnWorkingDisk(id, slot);
    } catch (IOException | RuntimeException e) {
      String outage = Damage.describe(e);
      if (!outage.equals(slot.outage)) {
        LOG.warn("Log {} cannot be opened yet: {}. This node keeps trying.", id, outage);
      }
      slot.outage = outage;
    }
  }

  /** A new replica would not open on a full or failing disk either, but it would on another one. */
  private void probe(UUID id, Slot slot) throws IOException {
    DataDisk disk = disks.of(id);
    try {
      disk.probe();
    } catch (IOException e) {
      if (disks.hasReplacement(disk) && ++slot.failures >= ATTEMPTS_BEFORE_FAILED) {
        failed.add(id, "the disk of " + disk + " does not work: " + Damage.describe(e));
      }
      throw e;
    }
  }

  private void openOnWorkingDisk(UUID id, Slot slot) throws IOException {
    try {
      open(id, slot);
    } catch (IOException | RuntimeException e) {
      if (++slot.failures >= ATTEMPTS_BEFORE_FAILED) {
        failed.add(id, Damage.describe(e));
      }
      throw e;
    }
    failed.opened(id);
    LOG.info("Log {} has been opened again; it was closed because {}", id, slot.outage);
  }

  /**
   * Makes the replica of a new log and starts it. After a failure it is to be removed.
   *
   * @param database of its region; empty for a log that regions are to share
   * @param members none for one that waits to be taken in; a single one leads on return
   */
  ReplicatedLog make(UUID id, String database, List<RegionMember> members)
      throws IOException, InterruptedException {
    Slot slot = new Slot();
    slot.complete = false;
    slot.prepared = true;
    slots.put(id, slot);
    ReplicaFolders folders = begin(id, members.isEmpty() ? disks.forCopy() : disks.forNewLog());
    ReplicatedLog log = opener.create(id, database, members);
    slot.log = log;
    if (members.size() == 1 && !(runtime.await(log.firstLead(), LEAD_WAIT_MS) && log.leads())) {
      throw new IOException(log.outage().orElse("no leader after " + LEAD_WAIT_MS + " ms"));
    }
    folders.finish(id);
    slot.complete = true;
    return log;
  }

  /** Returns the place of a new log, without the remains of an earlier attempt. */
  private ReplicaFolders begin(UUID id, DataDisk disk) throws IOException {
    disks.place(id, disk);
    disk.requireMounted();
    if (Files.exists(disk.folders().folder(id))) {
      disk.folders().remove(id);
    }
    disk.folders().begin(id);
    disk.folders().removeLog(id);
    return disk.folders();
  }

  /**
   * Makes the replica of a log that continues regions of another one, on that log's disk. It is
   * whole before it starts, so that a crash does not clear away what it has acknowledged.
   */
  void makeFrom(UUID id, UUID source, LeftRegions regions, List<RegionMember> members)
      throws IOException, InterruptedException {
    if (opener.incarnations().isRecorded(id)) {
      throw new IOException("it has served here before, and its directory is missing");
    }
    ReplicaFolders folders = begin(id, disks.of(source));
    opener.createFrom(id, regions, members);
    folders.finish(id);
    Slot slot = new Slot();
    slot.outage = "it had just been created";
    slots.put(id, slot);
    opener.incarnations().record(id, folders.folder(id));
    reopen(id);
  }

  /**
   * Closes a log, completes its copy on another disk, and opens it there. After a failure, it opens
   * where it was.
   */
  void move(LogMirror mirror) throws IOException, InterruptedException {
    UUID id = mirror.id();
    Slot slot = slots.get(id);
    Incarnations incarnations = opener.incarnations();
    incarnations.adopt(id, mirror.from().folders().folder(id));
    slot.outage = "it was moving from " + mirror.from() + " to " + mirror.to();
    close(slot);
    try {
      mirror.complete();
      incarnations.draw(mirror.staged().folder(id));
      mirror.publish();
      incarnations.record(id, mirror.to().folders().folder(id));
    } finally {
      // Even a call that fails may have recorded the copy.
      locate(
          id,
          Stream.of(mirror.from(), mirror.to())
              .filter(disk -> Files.exists(disk.folders().folder(id)))
              .toList());
      reopen(id);
    }
  }

  // ---------------------------------------------------------------- closing

  private void close(Slot slot) throws IOException, InterruptedException {
    ReplicatedLog log = slot.log;
    if (log == null) {
      return;
    }
    if (!runtime.await(log.stop(), TASKS_WAIT_MS)) {
      throw new IOException("it waits for a copy from another node to end");
    }
    slot.log = null;
    try {
      log.awaitReaders(READERS_WAIT_MS);
    } finally {
      log.close();
    }
  }

  /** Closes a log for good, if there is one. Its files stay as they are. */
  void close(UUID id) throws IOException, InterruptedException {
    Slot slot = slots.get(id);
    if (slot != null) {
      close(slot);
      slots.remove(id);
    }
  }

  /** Stops the replica, if there is one, and removes its files and log. */
  void remove(UUID id) throws IOException, InterruptedException {
    Slot slot = slots.computeIfAbsent(id, closed -> new Slot());
    slot.complete = false;
    close(slot);
    removeOutdated(id);
    disks.clean(disks.of(id), () -> disks.of(id).folders().remove(id));
    disks.forget(id);
    slots.remove(id);
  }

  /** Removes the outdated copies of the logs that run and have everything. */
  void removeOutdated() throws IOException {
    for (ReplicatedLog log : running()) {
      if (failed.reason(log.id()).isEmpty() && failed.catchingUp(log.id()).isEmpty()) {
        removeOutdated(log.id());
      }
    }
  }

  private void removeOutdated(UUID id) throws IOException {
    for (DataDisk disk : disks.all()) {
      if (!disk.equals(disks.of(id)) && Files.exists(disk.folders().folder(id))) {
        disks.clean(disk, () -> disk.folders().remove(id));
      }
    }
  }

  /** Lets go whatever waits in a log, so that the Raft server can end. */
  void beginClose() {
    slots.values().stream()
        .map(slot -> slot.log)
        .filter(Objects::nonNull)
        .forEach(ReplicatedLog::beginClose);
  }

  /** After the Raft server and whatever works for the replicas have ended. */
  void close() {
    slots.values().stream()
        .map(slot -> slot.log)
        .filter(Objects::nonNull)
        .forEach(ReplicatedLog::close);
    slots.clear();
  }
}

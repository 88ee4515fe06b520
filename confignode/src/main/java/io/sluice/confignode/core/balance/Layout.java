package io.sluice.confignode.core.balance;

import io.sluice.common.disk.DiskRoom;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.metadata.StaleReplica;
import io.sluice.confignode.core.region.ReplicaSeen;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;

/**
 * The logs as they will be after the steps so far, beginning with those under way. Made for one
 * plan.
 */
final class Layout {
  /** Smaller regions count as this large, so that a small cluster evens out by their number. */
  static final long REGION_BYTES_MIN = 8L << 20;

  private static final int STEPS_MAX = 200;

  /** Each log costs a node threads, memory and heartbeats. */
  static final int LOGS_PER_NODE_MAX = 96;

  /** What a replica needs beside its regions: one segment of its log. */
  private static final long LOG_BYTES = 8L << 20;

  /** The nodes that answer, including those that are being removed. */
  final NavigableMap<Integer, Node> nodes = new TreeMap<>();

  /** The logs that have regions. */
  final List<Log> logs = new ArrayList<>();

  final List<BalanceStep> underWay = new ArrayList<>();
  final List<BalanceStep> planned = new ArrayList<>();

  /** A region. {@code factor} is 0 unless its database is changing the replication factor. */
  record Part(int id, long bytes, long memtableBytes, long schemaBytes, int factor) {
    long weight() {
      return Math.max(bytes, REGION_BYTES_MIN);
    }

    /** Rows in memory are in the log, and need as much again for their file. */
    long neededBytes() {
      return bytes + 2 * memtableBytes;
    }
  }

  /**
   * A disk. The space that a step will free is not offered to others, because that step may fail.
   */
  static final class Disk {
    final ClusterLoad.Disk reported;
    private long arrivingBytes;
    private long leavingBytes;

    Disk(ClusterLoad.Disk reported) {
      this.reported = reported;
    }

    /** Returns the disk without the logs that leave it. */
    DiskRoom relieved() {
      return reported.room().plus(-leavingBytes);
    }

    /** Returns how large the regions of one more log may be, if a share is to stay spare. */
    long takesBytes(double share) {
      return reported.room().roomBeyond(share) - arrivingBytes - LOG_BYTES;
    }
  }

  /** A DataNode. */
  static final class Node {
    final int id;
    final ClusterLoad.Node limits;
    final boolean staying;
    final List<Disk> disks;
    final Set<Log> logs = new LinkedHashSet<>();
    private long schemaRoomBytes;

    Node(int id, ClusterLoad.Node limits, boolean staying, long schemaRoomBytes) {
      this.id = id;
      this.limits = limits;
      this.staying = staying;
      this.disks = limits.disks().stream().map(Disk::new).toList();
      this.schemaRoomBytes = schemaRoomBytes;
    }

    /** Returns the disk on which the node puts a replica that it copies. */
    Optional<Disk> roomiest() {
      return disks.stream().max(Comparator.comparingLong(disk -> disk.reported.room().roomBytes()));
    }

    long takesBytes(double share) {
      return roomiest().map(disk -> disk.takesBytes(share)).orElse(-1L);
    }

    /** Returns whether the node can take a replica of these regions of a log. */
    boolean takes(Log log, Collection<Part> parts, double share) {
      return staying
          && log.places.test(id)
          && !log.replicas.contains(id)
          && logs.size() < limits.logsMax()
          && sum(parts, Part::neededBytes) <= takesBytes(share)
          && sum(parts, Part::schemaBytes) <= Math.max(0, schemaRoomBytes);
    }
  }

  /** A log with its regions, the largest first. */
  static final class Log {
    final int id;
    final boolean pinned;
    final List<Integer> replicas;
    final Set<Integer> serving = new HashSet<>();
    final Map<Integer, Disk> disks = new HashMap<>();
    List<Part> parts;
    long weight;
    boolean damaged;

    /** Whether its step cannot proceed, so that no other one can follow. */
    boolean stuck;

    boolean led;
    private Set<Integer> unconfirmed = Set.of();
    private IntPredicate places = node -> false;

    Log(int id, boolean pinned, List<Integer> replicas, List<Part> parts) {
      this.id = id;
      this.pinned = pinned;
      this.replicas = new ArrayList<>(replicas);
      set(parts);
    }

    void set(List<Part> changed) {
      parts = changed.stream().sorted(Comparator.comparingLong(Part::weight).reversed()).toList();
      weight = sum(parts, Part::weight);
    }

    long bytes() {
      return sum(parts, Part::bytes);
    }

    /** Returns whether all its replicas serve all its regions. */
    boolean isComplete() {
      return !damaged && !stuck && serving.containsAll(replicas);
    }

    /** A log that was reset has a leader without a majority of the recorded replicas. */
    boolean hasQuorum() {
      return led || 2 * serving.size() > replicas.size();
    }

    /** Returns whether a node could accept writes as the leader. */
    boolean isWritableOn(int node) {
      Disk disk = disks.get(node);
      return serving.contains(node) && (disk == null || !disk.reported.room().isFull());
    }

    /**
     * Returns whether its members can change, with this one leaving; {@link RegionChange#NOBODY}
     * for none.
     */
    boolean canChange(int from) {
      return !stuck && hasQuorum() && unconfirmed.stream().allMatch(node -> node == from);
    }

    /** Returns whether the other replicas can do all that the log can do now. */
    boolean canLose(int from) {
      List<Integer> rest = serving.stream().filter(node -> node != from).toList();
      return canChange(from)
          && (!serving.contains(from)
              || (2 * rest.size() >= replicas.size()
                  && (!isWritableOn(from) || rest.stream().anyMatch(this::isWritableOn))));
    }
  }

  Layout(ClusterImage image, ClusterLoad load) {
    Map<Integer, Long> schemaRoom = load.known().schemas().freeBytes();
    load.nodes()
        .forEach(
            (id, limits) ->
                nodes.put(
                    id,
                    new Node(
                        id,
                        limits,
                        !image.nodes().removing().contains(id),
                        schemaRoom.getOrDefault(id, Long.MAX_VALUE))));
    Map<Integer, List<Region>> byLog = image.databases().regionsByLog();
    for (Region recorded : image.databases().logs()) {
      List<Part> parts =
          partsOf(recorded, byLog.getOrDefault(recorded.id(), List.of()), image, load);
      Log log = logOf(recorded, parts, image, load);
      add(log);
      Optional.ofNullable(image.databases().changes().get(log.id))
          .ifPresent(change -> move(log, change.from(), change.to()));
      Optional.ofNullable(image.balance().splits().get(log.id))
          .ifPresent(split -> complete(log, split));
    }
    logs.removeIf(log -> log.parts.isEmpty());
    underWay.addAll(planned);
    planned.clear();
  }

  private static List<Part> partsOf(
      Region log, List<Region> regions, ClusterImage image, ClusterLoad load) {
    long schemaBytes =
        load.known().schemas().logBytes().getOrDefault(log.uuid(), 0L)
            / Math.max(1, regions.size());
    List<Part> parts = new ArrayList<>();
    for (Region region : regions) {
      ClusterLoad.Size size = load.regions().getOrDefault(region.uuid(), ClusterLoad.Size.NONE);
      parts.add(
          new Part(
              region.id(),
              size.fileBytes(),
              size.memtableBytes(),
              schemaBytes,
              wantedFactor(image, region)));
    }
    return parts;
  }

  private Log logOf(Region recorded, List<Part> parts, ClusterImage image, ClusterLoad load) {
    UUID uuid = recorded.uuid();
    ClusterLoad.Log condition = load.logs().get(uuid);
    var log =
        new Log(
            recorded.id(),
            image.balance().pinned().containsKey(recorded.id()),
            recorded.replicas(),
            parts);
    log.damaged = condition.damaged();
    log.unconfirmed = recorded.unconfirmed();
    log.places =
        node ->
            load.known().accepts(recorded, node)
                && !image.databases().stale().contains(new StaleReplica(uuid, node));
    log.stuck =
        load.waiting(image, image.balance().splitInto(uuid).map(LogSplit::logId).orElse(log.id))
            .isPresent();
    for (int node : recorded.replicas()) {
      if (condition.serving().contains(node) && !recorded.unconfirmed().contains(node)) {
        log.serving.add(node);
        nodes.get(node).disks.stream()
            .filter(disk -> disk.reported.logs().contains(uuid))
            .forEach(disk -> log.disks.put(node, disk));
      }
    }
    log.led =
        ReplicaSeen.leader(condition.seen())
            .filter(leader -> log.serving.contains(leader.dataNode()))
            .isPresent();
    return log;
  }

  private static int wantedFactor(ClusterImage image, Region region) {
    return region.live() && image.balance().resizing().containsKey(region.database())
        ? image.databases().databases().get(region.database()).replicationFactor()
        : 0;
  }

  private void complete(Log log, LogSplit split) {
    if (split.switched()) {
      planned.add(
          new BalanceStep(
              BalanceStep.Action.SPLIT,
              log.id,
              split.regionIds(),
              RegionChange.NOBODY,
              RegionChange.NOBODY,
              0));
    } else {
      split(log, log.parts.stream().filter(part -> split.regionIds().contains(part.id())).toList());
    }
  }

  static long sum(Collection<Part> parts, ToLongFunction<Part> measure) {
    return parts.stream().mapToLong(measure).sum();
  }

  private void add(Log log) {
    logs.add(log);
    log.replicas.stream()
        .map(nodes::get)
        .filter(Objects::nonNull)
        .forEach(node -> node.logs.add(log));
  }

  /** Returns whether the plan may have more steps. */
  boolean isOpen() {
    return planned.size() < STEPS_MAX;
  }

  /** Regions take no writes during their split, so it must be able to finish at once. */
  boolean canSplit(Log log) {
    return log.parts.size() > 1
        && log.isComplete()
        && log.replicas.stream()
            .map(nodes::get)
            .allMatch(
                node ->
                    node.logs.size() < Math.min(LOGS_PER_NODE_MAX, node.limits.logsMax())
                        && log.disks.containsKey(node.id)
                        && log.disks.get(node.id).reported.splittable());
  }

  /** Moves regions to a new log on the same nodes. */
  void split(Log log, List<Part> leaving) {
    record(BalanceStep.Action.SPLIT, log, leaving, RegionChange.NOBODY, RegionChange.NOBODY);
    Set<Part> left = Set.copyOf(leaving);
    log.set(log.parts.stream().filter(part -> !left.contains(part)).toList());
    var created = new Log(-1 - underWay.size() - planned.size(), log.pinned, log.replicas, leaving);
    created.serving.addAll(log.serving);
    created.disks.putAll(log.disks);
    created.places = log.places;
    created.stuck = log.stuck;
    add(created);
  }

  /** Moves a replica; one of the nodes may be {@link RegionChange#NOBODY}. */
  void move(Log log, int from, int to) {
    BalanceStep.Action adding =
        from == RegionChange.NOBODY ? BalanceStep.Action.ADD : BalanceStep.Action.MOVE;
    record(
        to == RegionChange.NOBODY ? BalanceStep.Action.REMOVE : adding, log, log.parts, from, to);
    log.replicas.remove(Integer.valueOf(from));
    log.serving.remove(from);
    leaveDisk(log, from);
    Optional.ofNullable(nodes.get(from)).ifPresent(node -> node.logs.remove(log));
    if (to != RegionChange.NOBODY && !log.replicas.contains(to)) {
      log.replicas.add(to);
    }
    Node target = nodes.get(to);
    if (target != null && target.logs.add(log)) {
      log.serving.add(to);
      target.roomiest().ifPresent(disk -> putOnDisk(log, to, disk));
      target.schemaRoomBytes -= sum(log.parts, Part::schemaBytes);
    }
  }

  /**
   * Expects a replica on a disk of its node. This is not a step, because the node moves it there.
   */
  void putOnDisk(Log log, int node, Disk disk) {
    leaveDisk(log, node);
    log.disks.put(node, disk);
    disk.arrivingBytes += sum(log.parts, Part::neededBytes);
  }

  private static void leaveDisk(Log log, int node) {
    Disk disk = log.disks.remove(node);
    if (disk != null && !log.stuck) {
      disk.leavingBytes += log.bytes();
    }
  }

  void lead(Log log, int to) {
    record(BalanceStep.Action.LEAD, log, log.parts, log.replicas.get(0), to);
    log.replicas.sort(Comparator.comparing(node -> node != to));
  }

  private void record(BalanceStep.Action action, Log log, List<Part> parts, int from, int to) {
    planned.add(
        new BalanceStep(
            action,
            log.id,
            parts.stream().map(Part::id).sorted().toList(),
            from,
            to,
            sum(parts, Part::bytes)));
  }
}

package io.sluice.sim.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.disk.DiskRoom;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.balance.ClusterLoad;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.ReplicaSeen;
import io.sluice.datanode.replication.core.DiskPlan;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The DataNodes of a history with their disks. Replicas are copied at once, and {@link DiskPlan}
 * chooses their disks.
 */
final class Machines {
  static final long GB = 1L << 30;

  ClusterImage image = ClusterImage.EMPTY;
  final SortedMap<Integer, List<Disk>> disks = new TreeMap<>();
  final Set<Integer> dead = new TreeSet<>();
  private final Map<UUID, Long> regionBytes = new TreeMap<>();
  private final Map<UUID, Long> logBytes = new HashMap<>();

  /** A disk that keeps a twentieth of its size free. */
  final class Disk {
    final long sizeBytes;
    final Set<UUID> logs = new TreeSet<>();
    long foreignBytes;
    boolean missing;

    Disk(long sizeBytes) {
      this.sizeBytes = sizeBytes;
    }

    long dataBytes() {
      long bytes = 0;
      for (UUID log : logs) {
        bytes += logBytes.getOrDefault(log, 0L);
      }
      return bytes;
    }

    DiskPlan.Space space() {
      return new DiskPlan.Space(sizeBytes, sizeBytes - foreignBytes - dataBytes(), sizeBytes / 20);
    }

    long roomBytes() {
      return space().roomBytes();
    }
  }

  /** Returns the refusal of a command, or nothing if it was accepted. */
  Optional<String> attempt(Command command) {
    try {
      image = image.replay(command.decide(image, 0));
      logBytes.clear();
      usedRegions()
          .forEach(region -> logBytes.merge(logOf(region).uuid(), bytesOf(region), Long::sum));
      return Optional.empty();
    } catch (StatusException e) {
      return Optional.of(e.getMessage());
    }
  }

  void decide(Command command) {
    assertThat(attempt(command)).as("%s", command).isEmpty();
  }

  Stream<Region> usedRegions() {
    return image.databases().regions().values().stream().filter(Region::live);
  }

  Region logOf(Region region) {
    return image.databases().logOf(region);
  }

  /** Returns the size of a region or of a whole log. */
  long bytesOf(Region region) {
    return (region.sharedLog() ? logBytes : regionBytes).getOrDefault(region.uuid(), 0L);
  }

  void grow(Region region, long bytes) {
    regionBytes.merge(region.uuid(), bytes, Long::sum);
    logBytes.merge(logOf(region).uuid(), bytes, Long::sum);
  }

  List<Integer> up() {
    return image.nodes().dataNodes().keySet().stream()
        .filter(node -> !dead.contains(node))
        .toList();
  }

  List<Disk> working(int node) {
    return disks.get(node).stream().filter(disk -> !disk.missing && !dead.contains(node)).toList();
  }

  private Map<Disk, DiskPlan.Space> spaces(int node) {
    Map<Disk, DiskPlan.Space> spaces = new LinkedHashMap<>();
    working(node).forEach(disk -> spaces.put(disk, disk.space()));
    return spaces;
  }

  Optional<Disk> diskOf(Region log, int node) {
    return working(node).stream().filter(disk -> disk.logs.contains(log.uuid())).findFirst();
  }

  List<Integer> serving(Region log) {
    return log.replicas().stream().filter(node -> diskOf(log, node).isPresent()).toList();
  }

  boolean hasQuorum(Region log) {
    return log.majority(serving(log));
  }

  boolean hasRoom(Region log, int node) {
    return diskOf(log, node).filter(disk -> disk.roomBytes() > 0).isPresent();
  }

  boolean isWritable(Region log) {
    return hasQuorum(log) && log.replicas().stream().anyMatch(node -> hasRoom(log, node));
  }

  RegionCommand.Nodes known() {
    Set<Integer> running =
        image.nodes().stayingDataNodes().stream()
            .filter(node -> working(node).stream().anyMatch(disk -> disk.roomBytes() > 0))
            .collect(Collectors.toSet());
    return new RegionCommand.Nodes(running, Set.copyOf(up()), Set.copyOf(up()));
  }

  List<ReplicaSeen> seen(Region log) {
    List<Integer> serving = serving(log);
    return log.replicas().stream()
        .filter(node -> !dead.contains(node))
        .map(
            node ->
                new ReplicaSeen(
                    node,
                    log.majority(serving) && node.equals(serving.get(0)),
                    1,
                    serving.contains(node),
                    new TreeMap<>(),
                    0,
                    serving.contains(node) ? null : "its disk is missing",
                    hasRoom(log, node) ? null : "its disk is full",
                    Set.of()))
        .toList();
  }

  ClusterLoad load(Map<Integer, String> failures) {
    SortedMap<Integer, ClusterLoad.Node> nodes = new TreeMap<>();
    for (int node : up()) {
      nodes.put(
          node,
          new ClusterLoad.Node(
              working(node).stream()
                  .map(
                      disk ->
                          new ClusterLoad.Disk(
                              new DiskRoom(disk.dataBytes(), disk.roomBytes()),
                              disk.space().freeBytes() > 0,
                              disk.logs))
                  .toList(),
              working(node).stream().mapToLong(disk -> disk.sizeBytes).sum(),
              1_000,
              DiskPlan.logBytesMax(List.copyOf(spaces(node).values()))));
    }
    Map<UUID, ClusterLoad.Size> sizes = new HashMap<>();
    regionBytes.forEach((region, bytes) -> sizes.put(region, new ClusterLoad.Size(bytes, 0)));
    Map<UUID, ClusterLoad.Log> logs = new HashMap<>();
    image
        .databases()
        .logs()
        .forEach(
            log ->
                logs.put(
                    log.uuid(),
                    new ClusterLoad.Log(
                        Set.copyOf(serving(log)),
                        serving(log).stream()
                            .anyMatch(
                                node -> diskOf(log, node).orElseThrow().space().freeBytes() <= 0),
                        seen(log),
                        Optional.ofNullable(failures.get(log.id())))));
    return new ClusterLoad(nodes, known(), sizes, logs);
  }

  boolean create(Region log, int node) {
    Optional<Disk> target = DiskPlan.forNewLog(spaces(node), disk -> disk.logs.size());
    target.ifPresent(disk -> put(log.uuid(), node, disk));
    return target.isPresent();
  }

  /** Copies a replica to a node, unless that would fill its disk. */
  boolean copy(Region log, int node) {
    Optional<Disk> target =
        DiskPlan.forCopy(spaces(node), disk -> disk.logs.size())
            .filter(disk -> bytesOf(log) < disk.roomBytes());
    target.ifPresent(disk -> put(log.uuid(), node, disk));
    return target.isPresent();
  }

  /** Returns whether the node has moved a log to another of its disks. */
  boolean moveLocally(int node) {
    List<DiskPlan.Log<Disk>> logs =
        image.databases().logs().stream()
            .flatMap(
                log ->
                    diskOf(log, node)
                        .map(disk -> new DiskPlan.Log<>(log.uuid(), disk, bytesOf(log), 0, true))
                        .stream())
            .toList();
    Optional<DiskPlan.Move<Disk>> move = DiskPlan.next(spaces(node), logs);
    move.ifPresent(one -> put(one.log(), node, one.to()));
    return move.isPresent();
  }

  private void put(UUID log, int node, Disk disk) {
    delete(log, node);
    disk.logs.add(log);
  }

  void delete(UUID log, int node) {
    disks.get(node).forEach(disk -> disk.logs.remove(log));
  }
}

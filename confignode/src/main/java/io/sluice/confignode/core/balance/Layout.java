package io.sluice.confignode.core.balance;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The logs as they will be after the steps so far, beginning with those under way. Made for one
 * plan.
 */
final class Layout {
  /** Smaller regions count as this large, so that a small cluster evens out by their number. */
  static final long REGION_BYTES_MIN = 8L << 20;

  /** Each log costs a node threads, memory and heartbeats. */
  static final int LOGS_PER_NODE_MAX = 96;

  final NavigableMap<Integer, Node> nodes = new TreeMap<>();
  final List<Log> logs = new ArrayList<>();
  final List<BalanceStep> underWay = new ArrayList<>();
  final List<BalanceStep> planned = new ArrayList<>();

  /** A region. {@code factor} is 0 unless its database is changing the replication factor. */
  record Part(int id, long bytes, long schemaBytes, int factor) {
    long weight() {
      return Math.max(bytes, REGION_BYTES_MIN);
    }
  }

  /** A DataNode that takes part. */
  static final class Node {
    final ClusterLoad.Node limits;
    final Set<Log> logs = new LinkedHashSet<>();
    long roomBytes;
    long schemaRoomBytes;

    Node(ClusterLoad.Node limits, long schemaRoomBytes) {
      this.limits = limits;
      this.roomBytes = limits.roomBytes();
      this.schemaRoomBytes = schemaRoomBytes;
    }

    boolean fits(Collection<Part> parts) {
      return logs.size() < limits.logsMax()
          && sum(parts, Part::bytes) < roomBytes
          && sum(parts, Part::schemaBytes) <= Math.max(0, schemaRoomBytes);
    }
  }

  /** A log with its regions, the largest first. */
  static final class Log {
    final int id;
    final boolean pinned;
    final List<Integer> replicas;
    List<Part> parts;
    long weight;
    boolean impaired;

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
  }

  Layout(ClusterImage image, ClusterLoad load) {
    load.nodes()
        .forEach(
            (id, limits) ->
                nodes.put(
                    id,
                    new Node(limits, load.schemas().freeBytes().getOrDefault(id, Long.MAX_VALUE))));
    Map<Integer, List<Region>> byLog =
        image.databases().regions().values().stream()
            .filter(region -> !region.sharedLog() && region.phase() != Region.Phase.DRAINING)
            .collect(Collectors.groupingBy(Region::logId));
    for (Region recorded : image.databases().logs()) {
      List<Region> regions = byLog.getOrDefault(recorded.id(), List.of());
      long schemaBytes =
          load.schemas().logBytes().getOrDefault(recorded.uuid(), 0L) / Math.max(1, regions.size());
      List<Part> parts =
          regions.stream()
              .map(
                  region ->
                      new Part(
                          region.id(),
                          load.regionBytes().getOrDefault(region.uuid(), 0L),
                          schemaBytes,
                          wantedFactor(image, region)))
              .toList();
      Log log =
          add(
              new Log(
                  recorded.id(),
                  image.balance().pinned().containsKey(recorded.id()),
                  recorded.replicas(),
                  parts));
      log.impaired = load.impairedLogs().contains(recorded.uuid());
      Optional.ofNullable(image.databases().changes().get(log.id))
          .ifPresent(change -> move(log, change.from(), change.to()));
      Optional.ofNullable(image.balance().splits().get(log.id))
          .ifPresent(split -> complete(log, split));
    }
    underWay.addAll(planned);
    planned.clear();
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

  private Log add(Log log) {
    logs.add(log);
    log.replicas.stream()
        .map(nodes::get)
        .filter(Objects::nonNull)
        .forEach(node -> node.logs.add(log));
    return log;
  }

  /** Returns whether all replicas of a log serve, on nodes that take part. */
  boolean isComplete(Log log) {
    return !log.impaired && nodes.keySet().containsAll(log.replicas);
  }

  boolean canSplit(Log log) {
    return log.parts.size() > 1
        && isComplete(log)
        && log.replicas.stream()
            .map(nodes::get)
            .allMatch(
                node ->
                    node.logs.size() < Math.min(LOGS_PER_NODE_MAX, node.limits.logsMax())
                        && node.limits.splittable());
  }

  /** Moves regions to a new log on the same nodes. */
  void split(Log log, List<Part> leaving) {
    record(BalanceStep.Action.SPLIT, log, leaving, RegionChange.NOBODY, RegionChange.NOBODY);
    Set<Part> left = Set.copyOf(leaving);
    log.set(log.parts.stream().filter(part -> !left.contains(part)).toList());
    add(new Log(-1 - logs.size(), log.pinned, log.replicas, leaving));
  }

  /** Moves a replica; one of the nodes may be {@link RegionChange#NOBODY}. */
  void move(Log log, int from, int to) {
    BalanceStep.Action adding =
        from == RegionChange.NOBODY ? BalanceStep.Action.ADD : BalanceStep.Action.MOVE;
    record(
        to == RegionChange.NOBODY ? BalanceStep.Action.REMOVE : adding, log, log.parts, from, to);
    log.replicas.remove(Integer.valueOf(from));
    Optional.ofNullable(nodes.get(from)).ifPresent(node -> node.logs.remove(log));
    if (to != RegionChange.NOBODY && !log.replicas.contains(to)) {
      log.replicas.add(to);
    }
    Node target = nodes.get(to);
    if (target != null && target.logs.add(log)) {
      target.roomBytes -= sum(log.parts, Part::bytes);
      target.schemaRoomBytes -= sum(log.parts, Part::schemaBytes);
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

package io.sluice.confignode.core.balance;

import io.sluice.common.disk.DiskRoom;
import io.sluice.common.feature.Feature;
import io.sluice.confignode.core.command.BalanceCommand;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.DatabaseCommand;
import io.sluice.confignode.core.command.Images;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Region;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Metadata on which plans are executed with the production commands, as if every call to a DataNode
 * succeeded.
 */
final class BalancedCluster {
  static final long GB = 1L << 30;

  ClusterImage image =
      Images.cluster(1)
          .replay(List.of(new MetadataRecord.FeatureLevelSet(Feature.BALANCING.level())));
  final Map<Integer, Long> roomBytes = new HashMap<>();
  final Map<Integer, Long> sizeBytes = new HashMap<>();
  long logBytesMax = Long.MAX_VALUE;
  final Set<Integer> down = new HashSet<>();
  final Set<UUID> impaired = new HashSet<>();
  final List<BalanceStep> executed = new ArrayList<>();
  private final Map<UUID, Long> bytes = new HashMap<>();
  private long uuids;

  void decide(Command command) {
    image = Images.after(image, command);
  }

  void addNodes(int count) {
    for (int i = 0; i < count; i++) {
      decide(Images.join("edge", image.nodes().dataNodes().size()));
    }
  }

  private UUID uuid() {
    return new UUID(7, ++uuids);
  }

  private List<UUID> uuids(int count) {
    return Stream.generate(this::uuid).limit(count).toList();
  }

  /** Creates a database whose regions have this size each. */
  void create(String name, int factor, int regions, long regionBytes) {
    List<Integer> nodes = List.copyOf(image.nodes().dataNodes().keySet());
    List<UUID> ids = uuids(regions);
    ids.forEach(id -> bytes.put(id, regionBytes));
    decide(
        new DatabaseCommand.CreateDatabase(
            name,
            false,
            factor,
            nodes,
            Map.of(),
            ids,
            uuids(nodes.size()),
            Map.of(),
            Database.NO_TTL));
    if (image.databases().unmade(name)) {
      image = Images.made(image);
    }
  }

  void grow(LongUnaryOperator growth) {
    bytes.replaceAll((region, before) -> growth.applyAsLong(before));
  }

  RegionCommand.Nodes running() {
    return Images.running(
        image.nodes().dataNodes().keySet().stream()
            .filter(node -> !down.contains(node))
            .toArray(Integer[]::new));
  }

  private ClusterLoad load() {
    Set<UUID> logs =
        image.databases().logs().stream().map(Region::uuid).collect(Collectors.toSet());
    SortedMap<Integer, ClusterLoad.Node> nodes = new TreeMap<>();
    for (int node : running().up()) {
      var disk =
          new ClusterLoad.Disk(
              new DiskRoom(0, roomBytes.getOrDefault(node, Long.MAX_VALUE / 2)), true, logs);
      nodes.put(
          node,
          new ClusterLoad.Node(
              List.of(disk), sizeBytes.getOrDefault(node, 100 * GB), 1_000, logBytesMax));
    }
    Map<UUID, ClusterLoad.Size> sizes = new HashMap<>();
    bytes.forEach((region, size) -> sizes.put(region, new ClusterLoad.Size(size, 0)));
    return new ClusterLoad(
        nodes, running(), sizes, Images.conditions(image, nodes.keySet(), impaired));
  }

  BalancePlan plan(boolean evenOut) {
    return BalancePlan.of(
        image, load(), evenOut ? BalancePlan.Scope.ALL : BalancePlan.Scope.REQUESTED);
  }

  BalanceSummary summary() {
    return BalanceSummary.of(image, load(), plan(true), true);
  }

  /** Executes plans until one is empty, and returns that one. */
  BalancePlan balance(boolean evenOut) {
    for (int round = 0; round < 5_000; round++) {
      decide(new BalanceCommand.EndResizing());
      BalancePlan plan = plan(evenOut);
      if (plan.planned().isEmpty()) {
        return plan;
      }
      for (BalanceStep step : plan.next()) {
        executed.add(step);
        decide(step.command(image, running(), this::uuid));
      }
      complete();
    }
    throw new AssertionError("the balancer does not stop: " + plan(evenOut).planned().get(0));
  }

  /** Completes the changes and splits that are under way. */
  void complete() {
    for (LogSplit split : image.balance().splits().values()) {
      decide(new BalanceCommand.Switch(split, running().up()));
      decide(new BalanceCommand.EndSplit(split.afterSwitch()));
    }
    while (!image.databases().changes().isEmpty()) {
      image
          .databases()
          .changes()
          .values()
          .forEach(change -> decide(new RegionCommand.Advance(change)));
    }
    image.databases().stale().forEach(stale -> decide(new RegionCommand.ConfirmStale(stale)));
  }

  /** Returns a sum for each DataNode, in the order of their IDs. */
  private List<Long> sums(Function<Region, List<Integer>> nodes, ToLongFunction<Region> measure) {
    SortedMap<Integer, Long> sums = new TreeMap<>();
    image.nodes().dataNodes().keySet().forEach(node -> sums.put(node, 0L));
    image
        .databases()
        .liveRegions()
        .forEach(
            region ->
                nodes
                    .apply(region)
                    .forEach(node -> sums.merge(node, measure.applyAsLong(region), Long::sum)));
    return List.copyOf(sums.values());
  }

  List<Long> replicas() {
    return sums(Region::replicas, region -> 1);
  }

  List<Long> leaders() {
    return sums(region -> region.replicas().subList(0, 1), region -> 1);
  }

  List<Long> storedBytes() {
    return sums(Region::replicas, region -> bytes.get(region.uuid()));
  }

  long copiedBytes() {
    return executed.stream().mapToLong(BalanceStep::copiedBytes).sum();
  }

  List<String> databases() {
    return List.copyOf(image.databases().databases().keySet());
  }

  Region regionOf(String database) {
    return image
        .databases()
        .regions()
        .get(image.databases().databases().get(database).regionIds().get(0));
  }

  /** Returns by which fraction of their mean the values deviate at most. */
  static double deviation(List<Long> values) {
    LongSummaryStatistics all = values.stream().mapToLong(Long::longValue).summaryStatistics();
    return Math.max(all.getMax() - all.getAverage(), all.getAverage() - all.getMin())
        / all.getAverage();
  }
}

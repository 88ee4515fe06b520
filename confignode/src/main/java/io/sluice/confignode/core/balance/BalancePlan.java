package io.sluice.confignode.core.balance;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DatabasesImage;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The steps that bring a cluster into balance. A plan is derived from the metadata and the reported
 * sizes alone, so it is simply made again whenever a step has ended.
 *
 * @param underWay the changes and splits in progress, including those of an operator
 * @param planned the steps after them, at most {@link #STEPS_MAX}
 * @param obstacle why the cluster will still be uneven afterwards; empty if it will not
 */
public record BalancePlan(List<BalanceStep> underWay, List<BalanceStep> planned, String obstacle) {
  static final int STEPS_MAX = 200;

  /**
   * Makes a plan: first for the changed replication factors, then for the disks within a node, the
   * data, and the leaders.
   *
   * @param evenOut whether to plan more than the changes of replication factors
   */
  public static BalancePlan of(ClusterImage image, ClusterLoad load, boolean evenOut) {
    var layout = new Layout(image, load);
    var data = new Evening(layout, Evening.Measure.DATA);
    var leads = new Evening(layout, Evening.Measure.LEADS);
    boolean more = true;
    while (more && layout.planned.size() < STEPS_MAX) {
      more =
          resize(layout, data)
              || (evenOut && (halveForDisks(layout, data) || data.step() || leads.step()));
    }
    return new BalancePlan(
        layout.underWay, layout.planned, more ? "" : obstacle(layout, data, evenOut));
  }

  /**
   * Returns why some data has fewer working replicas than its database asks for.
   *
   * @param serving the DataNodes on which a log's replica works
   */
  public static Optional<String> shortage(
      ClusterImage image, Function<Region, Set<Integer>> serving) {
    DatabasesImage databases = image.databases();
    for (Region log : databases.logs()) {
      Set<Integer> missing = new TreeSet<>(log.replicas());
      missing.removeAll(serving.apply(log));
      if (!missing.isEmpty()) {
        return Optional.of(
            "Replicas on DataNodes " + missing + " are not running. See SHOW REGIONS.");
      }
    }
    return databases.databases().values().stream()
        .filter(
            database ->
                database.regionIds().stream()
                    .map(databases.regions()::get)
                    .anyMatch(region -> region.replicas().size() < database.replicationFactor()))
        .findFirst()
        .map(
            database ->
                "%1$s has too few replicas. To add them, run ALTER DATABASE %1$s WITH DATA_REPLICATION_FACTOR=%2$d."
                    .formatted(database.name(), database.replicationFactor()));
  }

  private static List<Layout.Part> toResize(Layout.Log log) {
    List<Layout.Part> all =
        log.parts.stream()
            .filter(part -> part.factor() != 0 && part.factor() != log.replicas.size())
            .toList();
    return all.stream().filter(part -> part.factor() == all.get(0).factor()).toList();
  }

  private static boolean resize(Layout layout, Evening data) {
    for (Layout.Log log : layout.logs) {
      List<Layout.Part> parts = toResize(log);
      if (parts.isEmpty() || log.impaired) {
        continue;
      }
      if (parts.size() == log.parts.size()) {
        if (resize(layout, log, parts.get(0).factor(), data.loads())) {
          return true;
        }
      } else if (layout.canSplit(log)) {
        layout.split(log, parts.stream().limit(LogSplit.REGIONS_MAX).toList());
        return true;
      }
    }
    return false;
  }

  private static boolean resize(
      Layout layout, Layout.Log log, int factor, Map<Integer, Long> loads) {
    // A replica on a node that does not take part is the first to go.
    Comparator<Integer> byLoad =
        Comparator.comparing(node -> loads.getOrDefault(node, Long.MAX_VALUE));
    if (factor < log.replicas.size()) {
      layout.move(log, Collections.max(log.replicas, byLoad), RegionChange.NOBODY);
      return true;
    }
    Optional<Integer> to =
        layout.nodes.keySet().stream()
            .filter(node -> !log.replicas.contains(node) && layout.nodes.get(node).fits(log.parts))
            .min(byLoad);
    to.ifPresent(node -> layout.move(log, RegionChange.NOBODY, node));
    return to.isPresent();
  }

  /** A node moves only whole logs between its disks. */
  private static boolean halveForDisks(Layout layout, Evening data) {
    for (Layout.Node node : layout.nodes.values()) {
      for (Layout.Log log : node.logs) {
        if (log.weight > node.limits.logBytesMax()
            && Layout.sum(log.parts, Layout.Part::bytes) > node.limits.logBytesMax()
            && layout.canSplit(log)) {
          layout.split(log, data.upTo(log, log.weight / 2.0));
          return true;
        }
      }
    }
    return false;
  }

  private static String obstacle(Layout layout, Evening data, boolean evenOut) {
    if (layout.logs.stream().anyMatch(log -> !toResize(log).isEmpty())) {
      return "The replication factor of some regions cannot be reached, because too few DataNodes are running or have room, or because a region has failed.";
    }
    Map<Integer, Long> loads = data.loads();
    LongSummaryStatistics all =
        loads.values().stream().mapToLong(Long::longValue).summaryStatistics();
    if (!evenOut
        || loads.isEmpty()
        || all.getMax() - all.getMin()
            <= Math.max(2 * Evening.TOLERANCE * all.getAverage(), Layout.REGION_BYTES_MIN)) {
      return "";
    }
    int emptiest = Collections.min(loads.keySet(), Comparator.comparing(loads::get));
    long shareBytes = (long) all.getAverage() - all.getMin();
    if (layout.nodes.get(emptiest).roomBytes < shareBytes) {
      return "DataNode " + emptiest + " has no room for its share of the data.";
    } else if (layout.logs.stream().anyMatch(log -> log.pinned)) {
      return "Some regions are pinned. UNPIN REGIONS lets the balancer move them.";
    } else if (!layout.logs.stream().allMatch(layout::isComplete)) {
      return "Regions stay where they are while a replica in their log is unreachable or has failed. See SHOW REGIONS.";
    }
    return "No further move would help: the regions are too large, or the nodes are short of memory for schemas or logs.";
  }

  /** Returns the planned steps that can begin now. Each node takes part in one step at a time. */
  public List<BalanceStep> next(ClusterImage image) {
    Set<Integer> busy = new HashSet<>();
    underWay.forEach(step -> busy.addAll(nodesOf(image, step)));
    List<BalanceStep> next = new ArrayList<>();
    for (BalanceStep step : planned) {
      Set<Integer> nodes = nodesOf(image, step);
      if (step.logId() >= 0 && Collections.disjoint(busy, nodes)) {
        next.add(step);
      }
      // A later step may depend on this one.
      busy.addAll(nodes);
    }
    return next;
  }

  private static Set<Integer> nodesOf(ClusterImage image, BalanceStep step) {
    Set<Integer> nodes = new HashSet<>(List.of(step.from(), step.to()));
    nodes.remove(RegionChange.NOBODY);
    if (step.logId() >= 0) {
      nodes.addAll(image.databases().regions().get(step.logId()).replicas());
    }
    return nodes;
  }
}

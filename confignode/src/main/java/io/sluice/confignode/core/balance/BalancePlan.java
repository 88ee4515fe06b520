package io.sluice.confignode.core.balance;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The steps that bring a cluster into balance. A plan is derived from the metadata and the reports
 * alone, so it is simply made again whenever a step has ended. It has only steps that are possible.
 *
 * @param underWay the changes and splits in progress, including those of an operator
 * @param planned the first of the steps after them
 * @param next those of them that can begin now
 * @param blocked why a removal or a change of a replication factor cannot be completed
 * @param uneven why the cluster will still be uneven afterwards
 */
public record BalancePlan(
    List<BalanceStep> underWay,
    List<BalanceStep> planned,
    List<BalanceStep> next,
    Optional<String> blocked,
    Optional<String> uneven) {
  /** What a plan covers. Each scope includes the ones before it. */
  public enum Scope {
    /** Removals of nodes and changes of replication factors. */
    REQUESTED,
    /** The relief of crowded disks. */
    NEEDED,
    /** The spreading of logs over the disks of a node, and of data and leaders over the nodes. */
    ALL
  }

  /** Makes a plan, with the most urgent steps first. */
  public static BalancePlan of(ClusterImage image, ClusterLoad load, Scope scope) {
    var layout = new Layout(image, load);
    var data = new Evening(layout, Evening.Measure.DATA);
    var leads = new Evening(layout, Evening.Measure.LEADS);
    var needed = new NeededMoves(layout, data);
    needed.redirect(image, load);
    if (scope != Scope.REQUESTED) {
      needed.relieve();
    }
    needed.drain(image.nodes());
    int urgent = layout.planned.size();
    needed.resize();
    boolean more = scope == Scope.ALL;
    while (more && layout.isOpen()) {
      more = halveForDisks(layout, data) || data.step() || leads.step();
    }
    return new BalancePlan(
        layout.underWay,
        layout.planned,
        next(image, load, layout, urgent),
        needed.obstacles.stream().findFirst(),
        scope == Scope.ALL && layout.isOpen() ? data.obstacle() : Optional.empty());
  }

  /** A node moves only whole logs between its disks. */
  private static boolean halveForDisks(Layout layout, Evening data) {
    for (Layout.Node node : layout.nodes.values()) {
      for (Layout.Log log : node.logs) {
        if (log.weight > node.limits.logBytesMax()
            && log.bytes() > node.limits.logBytesMax()
            && layout.canSplit(log)) {
          layout.split(log, data.upTo(log, log.weight / 2.0));
          return true;
        }
      }
    }
    return false;
  }

  /**
   * A node takes part in one step at a time, or in two if the second is urgent. A step that cannot
   * proceed does not count.
   */
  private static List<BalanceStep> next(
      ClusterImage image, ClusterLoad load, Layout layout, int urgent) {
    Map<Integer, Integer> steps = new HashMap<>();
    Set<Integer> busyLogs = new HashSet<>();
    for (BalanceStep step : layout.underWay) {
      if (load.waiting(image, step.logId()).isEmpty()) {
        busyLogs.add(step.logId());
        nodesOf(image, step).forEach(node -> steps.merge(node, 1, Integer::sum));
      }
    }
    List<BalanceStep> next = new ArrayList<>();
    for (int i = 0; i < layout.planned.size(); i++) {
      BalanceStep step = layout.planned.get(i);
      int limit = i < urgent ? 2 : 1;
      Set<Integer> nodes = nodesOf(image, step);
      if (step.logId() >= 0
          && busyLogs.add(step.logId())
          && image
              .balance()
              .splitInto(image.databases().regions().get(step.logId()).uuid())
              .isEmpty()
          && nodes.stream().allMatch(node -> steps.getOrDefault(node, 0) < limit)) {
        next.add(step);
      }
      // Later steps must not keep this one from its turn.
      nodes.forEach(node -> steps.merge(node, 1, Integer::sum));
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

package io.sluice.confignode.core.balance;

import io.sluice.confignode.core.metadata.LogSplit;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the next step that evens out one measure. It shifts a whole log from a node that has much
 * to one that has little. If no log is small enough, it splits one. Every shift narrows the gap
 * between its two nodes, so the steps come to an end.
 */
record Evening(Layout layout, Measure measure) {
  /** A node is even if it is within this fraction of the mean. */
  static final double TOLERANCE = 0.05;

  /** A shift may reverse the gap between two nodes only by half, so that it does not return. */
  private static final double GAP_SHIFTED_MAX = 0.75;

  /** A log is still shifted whole if it has grown by this factor since it was split off. */
  private static final double GROWTH_MAX = 1.25;

  /** What is evened out. */
  enum Measure {
    /** The bytes that each node stores. */
    DATA,
    /** The number of regions that each node leads. */
    LEADS
  }

  private long weight(Layout.Part part) {
    return measure == Measure.DATA ? part.weight() : 1;
  }

  private long weight(Layout.Log log) {
    return measure == Measure.DATA ? log.weight : log.parts.size();
  }

  private Stream<Layout.Log> logsOf(int node) {
    return layout.nodes.get(node).logs.stream()
        .filter(log -> measure == Measure.DATA || log.replicas.get(0) == node);
  }

  /** Returns the load of each node. */
  SortedMap<Integer, Long> loads() {
    SortedMap<Integer, Long> loads = new TreeMap<>();
    layout
        .nodes
        .keySet()
        .forEach(node -> loads.put(node, logsOf(node).mapToLong(this::weight).sum()));
    return loads;
  }

  /** Plans one step. Returns false if the nodes are even, or if nothing can be shifted. */
  boolean step() {
    Map<Integer, Long> loads = loads();
    double mean = loads.values().stream().mapToLong(Long::longValue).average().orElse(0);
    double slack = TOLERANCE * mean;
    List<Integer> rising =
        loads.keySet().stream().sorted(Comparator.comparing(loads::get)).toList();
    for (int i = rising.size() - 1; i > 0; i--) {
      for (int to : rising.subList(0, i)) {
        long high = loads.get(rising.get(i));
        long low = loads.get(to);
        if (high - low <= slack || (high <= mean + slack && low >= mean - slack)) {
          break;
        }
        // Each of the two may pass the mean a little, so that fewer logs are needed.
        double amount = (high - low) / 2.0;
        if (low < mean && mean < high) {
          amount = Math.min(amount, Math.min(high - mean, mean - low) + slack / 2);
        }
        if (shift(rising.get(i), to, amount, GAP_SHIFTED_MAX * (high - low))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean shift(int from, int to, double wanted, double most) {
    Layout.Node target = layout.nodes.get(to);
    double amount = measure == Measure.DATA ? Math.min(wanted, (double) target.roomBytes) : wanted;
    List<Layout.Log> candidates =
        logsOf(from)
            .filter(log -> !log.pinned && !log.parts.isEmpty() && layout.isComplete(log))
            .filter(log -> log.replicas.contains(to) == (measure == Measure.LEADS))
            .filter(log -> measure == Measure.DATA || target.limits.roomBytes() > 0)
            .sorted(Comparator.comparingLong((Layout.Log log) -> -weight(log)))
            .toList();
    for (Layout.Log log : candidates) {
      if (weight(log) <= Math.min(most, GROWTH_MAX * amount) && take(log, log.parts, from, to)) {
        return true;
      }
    }
    for (Layout.Log log : candidates) {
      if (take(log, upTo(log, amount), from, to)) {
        return true;
      }
    }
    // Every region is larger than the amount. One that is alone in its log needs no split.
    return candidates.stream()
        .filter(log -> weight(smallest(log)) <= most)
        .sorted(
            Comparator.comparing((Layout.Log log) -> log.parts.size() > 1)
                .thenComparingLong(log -> weight(smallest(log))))
        .anyMatch(log -> take(log, List.of(smallest(log)), from, to));
  }

  private static Layout.Part smallest(Layout.Log log) {
    return log.parts.get(log.parts.size() - 1);
  }

  /**
   * Returns regions of a log that together come close to an amount without exceeding it. They are
   * taken from all sizes in proportion, so that the number of regions evens out with their bytes.
   */
  List<Layout.Part> upTo(Layout.Log log, double amount) {
    Set<Layout.Part> chosen = new LinkedHashSet<>();
    double share = amount / weight(log);
    double due = 0;
    long total = 0;
    // The second round fills what the first has left of the amount.
    for (int round = 0; round < 2; round++) {
      for (Layout.Part part : log.parts) {
        due += share * weight(part);
        if (total + weight(part) / 2.0 <= due
            && total + weight(part) <= amount
            && chosen.size() < LogSplit.REGIONS_MAX
            && chosen.add(part)) {
          total += weight(part);
        }
      }
      due = Double.POSITIVE_INFINITY;
    }
    return List.copyOf(chosen);
  }

  /**
   * Plans the shift of these regions, or first their split. Returns false if neither is possible.
   */
  private boolean take(Layout.Log log, List<Layout.Part> parts, int from, int to) {
    boolean whole = parts.size() == log.parts.size();
    if (parts.isEmpty()
        || (measure == Measure.DATA && !layout.nodes.get(to).fits(parts))
        || !(whole || layout.canSplit(log))) {
      return false;
    } else if (!whole) {
      layout.split(log, parts);
    } else if (measure == Measure.DATA) {
      layout.move(log, from, to);
    } else {
      layout.lead(log, to);
    }
    return true;
  }
}

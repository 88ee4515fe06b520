package io.sluice.confignode.core.balance;

import io.sluice.common.disk.DiskRoom;
import io.sluice.confignode.core.metadata.LogSplit;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the next step that evens out one measure. It shifts a whole log from a node that has much
 * to one that has little. If no log is small enough, it splits one. Every shift narrows the gap
 * between its two nodes, so the steps come to an end.
 */
record Evening(Layout layout, Measure measure) {
  /** A node is even if it is within this fraction of the mean. */
  private static final double TOLERANCE = 0.05;

  /**
   * A shift may exceed the amount that levels two nodes only by half, so that it does not return.
   */
  private static final double OVERSHOOT_MAX = 1.5;

  /** A log is still shifted whole if it has grown by this factor since it was split off. */
  private static final double GROWTH_MAX = 1.25;

  /** What is evened out. */
  enum Measure {
    /** The bytes that each node stores, in proportion to the size of its disks. */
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

  /** What a node has, and its size relative to the others. */
  private record Level(int node, long load, double size) {
    double height() {
      return load / size;
    }

    /** Returns the amount whose shift makes both nodes equally high. */
    double above(Level low) {
      return (height() - low.height()) / (1 / size + 1 / low.size);
    }
  }

  /** Returns the nodes that stay, the lowest first. */
  private List<Level> levels() {
    List<Layout.Node> nodes =
        layout.nodes.values().stream()
            .filter(node -> node.staying && !node.disks.isEmpty())
            .toList();
    long unit =
        measure == Measure.LEADS
            ? 0
            : nodes.stream().mapToLong(node -> node.limits.sizeBytes()).min().orElse(0);
    return nodes.stream()
        .map(
            node ->
                new Level(
                    node.id,
                    logsOf(node.id).mapToLong(this::weight).sum(),
                    unit == 0 ? 1 : (double) node.limits.sizeBytes() / unit))
        .sorted(Comparator.comparingDouble(Level::height))
        .toList();
  }

  private static double mean(List<Level> levels) {
    return levels.stream().mapToDouble(Level::load).sum()
        / levels.stream().mapToDouble(Level::size).sum();
  }

  /** Returns the nodes that stay, the one with the least for its size first. */
  List<Integer> lowestFirst() {
    return levels().stream().map(Level::node).toList();
  }

  /** Plans one step. Returns false if the nodes are even, or if nothing can be shifted. */
  boolean step() {
    List<Level> rising = levels();
    double mean = mean(rising);
    double slack = TOLERANCE * mean;
    for (int i = rising.size() - 1; i > 0; i--) {
      Level from = rising.get(i);
      for (Level to : rising.subList(0, i)) {
        double over = from.height() - mean;
        double under = mean - to.height();
        if (over + under <= slack || (over <= slack && under <= slack)) {
          break;
        }
        // Each of the two may pass the mean a little, so that fewer logs are needed.
        double amount = from.above(to);
        if (over > 0 && under > 0) {
          amount =
              Math.min(
                  amount,
                  Math.min((over + slack / 2) * from.size(), (under + slack / 2) * to.size()));
        }
        if (shift(from.node(), to.node(), amount, OVERSHOOT_MAX * from.above(to))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns why the data is uneven although no step remains. */
  Optional<String> obstacle() {
    List<Level> rising = levels();
    double gapMax = 2 * TOLERANCE * mean(rising);
    for (Level to : rising) {
      for (Level from : rising) {
        if (from.height() - to.height() > gapMax
            && OVERSHOOT_MAX * from.above(to) >= Layout.REGION_BYTES_MIN
            && logsOf(from.node())
                .anyMatch(log -> !log.parts.isEmpty() && !log.replicas.contains(to.node()))) {
          return Optional.of(obstacle(to.node(), from.above(to)));
        }
      }
    }
    return Optional.empty();
  }

  private String obstacle(int node, double lackingBytes) {
    if (layout.nodes.get(node).takesBytes(DiskRoom.AMPLE) < lackingBytes) {
      return "DataNode " + node + " has no room for its share of the data.";
    } else if (layout.logs.stream().anyMatch(log -> log.pinned)) {
      return "Some regions are pinned. UNPIN REGIONS lets the balancer move them.";
    } else if (!layout.logs.stream().allMatch(Layout.Log::isComplete)) {
      return "Regions stay where they are while a replica in their log is unreachable or has failed. See SHOW REGIONS.";
    }
    return "No further move would help: the regions are too large, or the nodes are short of memory for schemas or logs.";
  }

  private boolean shift(int from, int to, double wanted, double most) {
    double room = (double) layout.nodes.get(to).takesBytes(DiskRoom.AMPLE);
    double amount = measure == Measure.DATA ? Math.min(wanted, room) : wanted;
    List<Layout.Log> candidates =
        logsOf(from)
            .filter(log -> !log.pinned && !log.parts.isEmpty() && log.isComplete())
            .filter(
                log -> measure == Measure.DATA ? !log.replicas.contains(to) : log.isWritableOn(to))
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
        || (measure == Measure.DATA && !layout.nodes.get(to).takes(log, parts, DiskRoom.AMPLE))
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

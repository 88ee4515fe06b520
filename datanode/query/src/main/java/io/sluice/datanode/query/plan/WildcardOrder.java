package io.sluice.datanode.query.plan;

import io.sluice.common.path.PathPattern;
import io.sluice.datanode.query.plan.SelectedSeries.Found;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sorts the series that a wildcard matches in the same order as IoTDB, since clients read columns
 * by position. IoTDB keeps the series in a tree whose nodes have their children in hash maps, so
 * that the order follows from the names' hash codes.
 */
final class WildcardOrder {
  private static final int TABLE_MIN = 16;

  private WildcardOrder() {}

  private record Child(String name, Found series, Node node) {}

  private static final class Node {
    final List<Found> series = new ArrayList<>();
    final Map<String, Node> nodes = new HashMap<>();

    /** The children in reverse order. Within one bucket IoTDB orders by age, this class by name. */
    List<Child> reversed() {
      List<Child> children = new ArrayList<>(series.size() + nodes.size());
      series.forEach(one -> children.add(new Child(one.series().spec().measurement(), one, null)));
      nodes.forEach((name, node) -> children.add(new Child(name, null, node)));
      int table = tableSize(children.size());
      children.sort(
          Comparator.comparingInt((Child child) -> place(child.name(), table))
              .thenComparing(Child::name)
              .reversed());
      return children;
    }
  }

  /**
   * @param series each once; fastest when those of a device are together
   */
  static List<Found> of(List<Found> series) {
    Node root = new Node();
    Node device = root;
    String name = null;
    for (Found one : series) {
      if (!one.series().device().equals(name)) {
        name = one.series().device();
        device = root;
        for (String node : PathPattern.split(name)) {
          device = device.nodes.computeIfAbsent(node, absent -> new Node());
        }
      }
      device.series.add(one);
    }
    List<Found> ordered = new ArrayList<>(series.size());
    Deque<Child> open = new ArrayDeque<>();
    open.push(new Child("", null, root));
    while (!open.isEmpty()) {
      Child next = open.pop();
      if (next.series() != null) {
        ordered.add(next.series());
      } else {
        next.node().reversed().forEach(open::push);
      }
    }
    return ordered;
  }

  /**
   * Size of a hash map with this number of names, which doubles when it is more than three quarters
   * full.
   */
  private static int tableSize(int names) {
    int size = TABLE_MIN;
    while (names > size / 4 * 3) {
      size *= 2;
    }
    return size;
  }

  private static int place(String name, int tableSize) {
    int hash = name.hashCode();
    return (hash ^ hash >>> 16) & tableSize - 1;
  }
}

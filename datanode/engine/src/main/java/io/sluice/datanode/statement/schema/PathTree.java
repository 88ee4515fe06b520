package io.sluice.datanode.statement.schema;

import io.sluice.common.memory.Reservation;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.SeriesStatement.Filter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Databases, devices and series as one tree of nodes, for statements about its levels. */
final class PathTree {
  /** The heap for a path in a map and in a row of the result, besides its characters. */
  private static final int ENTRY_BYTES = 160;

  private final ClusterRegions regions;

  PathTree(ClusterRegions regions) {
    this.regions = regions;
  }

  /** IoTDB's types of nodes. When a node has several, the first in this order is shown. */
  enum NodeType {
    DATABASE("DATABASE"),
    SG_INTERNAL("SG INTERNAL"),
    TIMESERIES("TIMESERIES"),
    DEVICE("DEVICE"),
    INTERNAL("INTERNAL");

    private final String shown;

    NodeType(String shown) {
      this.shown = shown;
    }

    String shown() {
      return shown;
    }
  }

  /** Paths one node below those that the pattern matches, with their types. */
  Map<String, NodeType> children(PathPattern pattern) throws StatusException {
    regions.refreshForRead(List.of(pattern));
    TreeMap<String, NodeType> children = new TreeMap<>();
    for (DatabaseInfo database : regions.catalog().getDatabases()) {
      List<String> nodes = PathPattern.split(database.getName());
      for (int size = 1; size < nodes.size(); size++) {
        if (pattern.matches(nodes.subList(0, size))) {
          boolean whole = size + 1 == nodes.size();
          add(children, nodes, size + 1, whole ? NodeType.DATABASE : NodeType.SG_INTERNAL);
        }
      }
    }
    for (ClusterSeriesSearch.Found one :
        ClusterSeriesSearch.matching(regions, List.of(below(pattern)), null)) {
      List<String> nodes = PathPattern.split(one.series().key().path());
      for (int size = PathPattern.split(one.database()).size(); size < nodes.size(); size++) {
        if (pattern.matches(nodes.subList(0, size))) {
          add(children, nodes, size + 1, typeBelowDatabase(size + 1, nodes.size()));
        }
      }
    }
    return children;
  }

  private static NodeType typeBelowDatabase(int size, int seriesSize) {
    if (size == seriesSize) {
      return NodeType.TIMESERIES;
    }
    return size == seriesSize - 1 ? NodeType.DEVICE : NodeType.INTERNAL;
  }

  private static void add(
      Map<String, NodeType> children, List<String> nodes, int size, NodeType type)
      throws StatusException {
    children.merge(
        reserved(children.keySet(), nodes, size),
        type,
        (one, other) -> one.compareTo(other) < 0 ? one : other);
  }

  /**
   * The number of nodes at a level on the matching paths.
   *
   * @param level 0 for root
   */
  int nodes(PathPattern pattern, int level) throws StatusException {
    regions.refreshForRead(List.of(pattern));
    Set<String> nodes = new HashSet<>();
    for (DatabaseInfo database : regions.catalog().getDatabases()) {
      addNode(nodes, PathPattern.split(database.getName()), pattern, level);
    }
    List<PathPattern> patterns = List.of(pattern, below(pattern));
    for (ClusterSeriesSearch.Found one : ClusterSeriesSearch.matching(regions, patterns, null)) {
      addNode(nodes, PathPattern.split(one.series().key().path()), pattern, level);
    }
    return nodes.size();
  }

  private static void addNode(Set<String> nodes, List<String> path, PathPattern pattern, int level)
      throws StatusException {
    for (int size = level + 1; size <= path.size(); size++) {
      if (pattern.matches(path.subList(0, size))) {
        nodes.add(reserved(nodes, path, level + 1));
        return;
      }
    }
  }

  /** Returns the path of some first nodes, and reserves its memory unless it is known. */
  private static String reserved(Set<String> known, List<String> nodes, int size)
      throws StatusException {
    String path = String.join(".", nodes.subList(0, size));
    if (!known.contains(path)) {
      Reservation.current().add((long) ENTRY_BYTES + path.length());
    }
    return path;
  }

  /** The number of matching series below each node of a level. */
  Map<String, Long> seriesByNode(PathPattern pattern, Filter filter, int level)
      throws StatusException {
    TreeMap<String, Long> counts = new TreeMap<>();
    for (ClusterSeriesSearch.Found one :
        ClusterSeriesSearch.matching(regions, List.of(pattern), filter)) {
      List<String> nodes = PathPattern.split(one.series().key().path());
      if (nodes.size() > level) {
        counts.merge(reserved(counts.keySet(), nodes, level + 1), 1L, Long::sum);
      }
    }
    return counts;
  }

  private static PathPattern below(PathPattern pattern) {
    List<String> nodes = new ArrayList<>(pattern.nodes());
    nodes.add("**");
    return PathPattern.of(nodes);
  }
}

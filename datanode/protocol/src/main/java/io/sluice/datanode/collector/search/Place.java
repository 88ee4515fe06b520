package io.sluice.datanode.collector.search;

import io.sluice.datanode.collector.config.NodePatterns;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.lineprotocol.LinePaths;
import java.util.List;

/**
 * A node as a search has reached it.
 *
 * @param variable its path and its series, also if it is a folder
 * @param qualifier a hash of the namespaces of the names in its path. It is odd below a node ID.
 * @param nodes what the setting {@code nodes} selects here
 * @param rules the same for each line of {@code sampling}, and then of {@code deadband}
 */
record Place(
    Variable variable,
    boolean isVariable,
    int qualifier,
    Origin origin,
    Scope nodes,
    List<Scope> rules) {
  /** How the settings select a node. */
  enum Origin {
    PATH,
    ID,
    ID_WITH_NAME
  }

  /** Returns the folder Objects, whose series would be the collector's path. */
  static Place top(String path, Origin origin, Scope nodes, List<Scope> rules) {
    return new Place(
        new Variable(NodePatterns.ROOT, AddressSpace.OBJECTS_ID, path, ""),
        /* isVariable= */ false,
        origin == Origin.PATH ? 2 : 1,
        origin,
        nodes,
        rules);
  }

  Place below(AddressSpace.Child child) {
    String level = NodePatterns.escape(child.name());
    List<Scope> below = rules.stream().map(rule -> rule.below(level, child.nodeId())).toList();
    return new Place(
        new Variable(
            path() + "/" + level,
            child.nodeId(),
            (variable.measurement().isEmpty() ? variable.device() : variable.series()).intern(),
            LinePaths.node(child.name())),
        child.isVariable(),
        31 * qualifier + 2 * child.namespace().hashCode(),
        origin,
        nodes.below(level, child.nodeId()),
        below.equals(rules) ? rules : below);
  }

  String path() {
    return variable.path();
  }

  boolean isSelected() {
    return isVariable && nodes.rest().selects();
  }

  boolean isExcluded() {
    return !isSelected() && !nodes.rest().continues();
  }

  /** Returns the patterns that lead here if there were no exclusions. */
  NodePatterns inclusions() {
    return nodes.rest().withoutExclusions();
  }
}

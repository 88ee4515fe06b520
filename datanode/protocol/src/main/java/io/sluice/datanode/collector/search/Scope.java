package io.sluice.datanode.collector.search;

import io.sluice.datanode.collector.config.NodePatterns;
import java.util.Set;

/**
 * A selection as it applies to one node and to those below it. The IDs are those of the session.
 */
record Scope(NodePatterns rest, Set<String> includedIds, Set<String> excludedIds) {
  /** Many rules times many nodes would otherwise fill the heap. */
  private static final Scope DEAD =
      new Scope(new NodePatterns(Set.of(), Set.of()), Set.of(), Set.of());

  /** Descends to a child with an {@linkplain NodePatterns#escape escaped} name. */
  Scope below(String level, String nodeId) {
    NodePatterns next = rest.below(level);
    next = includedIds.contains(nodeId) ? next.includingAll() : next;
    next = excludedIds.contains(nodeId) ? next.excludingAll() : next;
    if (next.included().isEmpty() && includedIds.isEmpty()) {
      return DEAD;
    }
    return next.equals(rest) ? this : new Scope(next, includedIds, excludedIds);
  }

  Scope including(Set<String> otherIds) {
    return new Scope(rest, otherIds, excludedIds);
  }
}

package io.sluice.confignode.controller;

import io.sluice.common.path.PathPattern;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Knows which continuous queries read the results of others, as their runs have reported.
 * Thread-safe.
 */
final class ContinuousQueryOrder {
  private final Map<String, Footprint> known = new HashMap<>();

  /** The queries whose results each query reads. */
  private final Map<String, Set<String>> inputs = new HashMap<>();

  private record Footprint(List<PathPattern> sources, List<PathPattern> targets) {
    boolean reads(Footprint other) {
      return sources.stream().anyMatch(source -> other.targets.stream().anyMatch(source::overlaps));
    }
  }

  /** Records the path patterns that a query reads and writes. */
  synchronized void learn(String name, List<String> sources, List<String> targets) {
    var own =
        new Footprint(
            sources.stream().map(PathPattern::parse).toList(),
            targets.stream().map(PathPattern::parse).toList());
    if (own.equals(known.put(name, own))) {
      return;
    }
    inputs.values().forEach(read -> read.remove(name));
    inputs.put(name, new HashSet<>());
    known.forEach(
        (other, paths) -> {
          boolean after = own.reads(paths);
          // Queries that read each other's results, or their own, have no order.
          if (after != paths.reads(own)) {
            inputs.get(after ? name : other).add(after ? other : name);
          }
        });
  }

  /** Returns whether a query reads the results of any of the others. */
  synchronized boolean readsAny(String name, Set<String> others) {
    return !Collections.disjoint(others, inputs.getOrDefault(name, Set.of()));
  }

  /** Forgets all other queries. */
  synchronized void retain(Set<String> names) {
    known.keySet().retainAll(names);
    inputs.keySet().retainAll(names);
  }
}

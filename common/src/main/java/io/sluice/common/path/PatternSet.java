package io.sluice.common.path;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Matches paths against many patterns. A path is compared only with the patterns that can match its
 * last node. Immutable.
 */
public final class PatternSet {
  private final Set<String> exactPaths = new HashSet<>();
  private final Map<String, List<PathPattern>> byLastNode = new HashMap<>();
  private final List<PathPattern> withWildcardAtEnd = new ArrayList<>();

  /** Indexes the patterns. */
  public PatternSet(Collection<PathPattern> patterns) {
    for (PathPattern pattern : patterns) {
      if (!pattern.hasWildcard()) {
        exactPaths.add(pattern.toString());
      } else if (pattern.lastNode().contains("*")) {
        withWildcardAtEnd.add(pattern);
      } else {
        byLastNode.computeIfAbsent(pattern.lastNode(), node -> new ArrayList<>()).add(pattern);
      }
    }
  }

  /** Returns whether any pattern matches the path. */
  public boolean matches(String path) {
    if (exactPaths.contains(path)) {
      return true;
    }
    List<String> nodes = PathPattern.split(path);
    List<PathPattern> candidates = byLastNode.getOrDefault(nodes.get(nodes.size() - 1), List.of());
    return candidates.stream().anyMatch(pattern -> pattern.matches(nodes))
        || withWildcardAtEnd.stream().anyMatch(pattern -> pattern.matches(nodes));
  }
}

package io.sluice.datanode.template;

import io.sluice.common.path.PathPattern;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Restricts a pattern to one path and what is below it, as patterns that begin with that path. */
final class PathsBelow {
  private PathsBelow() {}

  /** Empty when it matches nothing there. */
  static Set<PathPattern> of(PathPattern pattern, String path) {
    Set<PathPattern> below = new LinkedHashSet<>();
    collect(pattern.nodes(), 0, PathPattern.split(path), 0, below);
    return below;
  }

  private static void collect(
      List<String> pattern, int at, List<String> path, int from, Set<PathPattern> below) {
    if (from == path.size()) {
      List<String> nodes = new ArrayList<>(path);
      nodes.addAll(pattern.subList(at, pattern.size()));
      below.add(PathPattern.of(nodes));
    } else if (at < pattern.size()) {
      String node = pattern.get(at);
      if (node.equals("**")) {
        collect(pattern, at, path, from + 1, below);
        collect(pattern, at + 1, path, from + 1, below);
      } else if (PathPattern.of(List.of(node)).matches(List.of(path.get(from)))) {
        collect(pattern, at + 1, path, from + 1, below);
      }
    }
  }
}

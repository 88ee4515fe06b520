package io.sluice.tools.storm.model;

import java.util.Optional;

/** What replaces {@code root} in the paths that a pipe sends, such as {@code root.site17}. */
public record Prefix(String path) {
  public static final Prefix NONE = new Prefix("root");

  /** Returns what a path or pattern of the edge is called at the cloud. */
  public String atCloud(String edgePath) {
    return path + edgePath.substring(NONE.path.length());
  }

  /** Reverses {@link #atCloud}; empty for a path that is not below this prefix. */
  Optional<String> atEdge(String cloudPath) {
    return cloudPath.startsWith(path + ".")
        ? Optional.of(NONE.path + cloudPath.substring(path.length()))
        : Optional.empty();
  }
}

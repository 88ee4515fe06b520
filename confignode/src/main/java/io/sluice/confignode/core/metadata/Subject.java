package io.sluice.confignode.core.metadata;

/**
 * What a problem is about.
 *
 * @param id unique within the kind; the cluster ID for an edge
 * @param name for an operator
 */
public record Subject(Kind kind, String id, String name) {
  /** The names are stored and shown. */
  public enum Kind {
    CLUSTER,
    NODE,
    PIPE,
    WEBHOOK,
    EDGE
  }

  /** Describes a subject whose name is unique. */
  public Subject(Kind kind, String name) {
    this(kind, name, name);
  }

  public static Subject cluster(ClusterImage image) {
    return new Subject(Kind.CLUSTER, "", image.identity().map(Identity::clusterName).orElse(""));
  }

  /** Returns a key that a change of the name does not affect. */
  public String key() {
    return kind + "/" + id;
  }
}

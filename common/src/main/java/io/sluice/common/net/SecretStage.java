package io.sluice.common.net;

/**
 * How far a node relies on the cluster secret. A new node begins at the last stage. A cluster from
 * before 0.7.0 passes through all of them, and no node advances before all have reached its stage.
 * That keeps them connected, because nodes in neighboring stages understand each other.
 */
public enum SecretStage {
  /** The node has no secret. */
  NONE,
  /** The node accepts connections with and without the secret, and opens them without it. */
  OFFERED,
  /** All nodes have the secret, and this one opens its connections with it. */
  SHARED,
  /** The node accepts only connections with the secret. */
  REQUIRED;

  /** Returns whether this is the given stage or a later one. */
  public boolean hasReached(SecretStage other) {
    return compareTo(other) >= 0;
  }

  /** Returns the following stage, or this one if it is the last. */
  public SecretStage next() {
    return switch (this) {
      case NONE -> OFFERED;
      case OFFERED -> SHARED;
      case SHARED, REQUIRED -> REQUIRED;
    };
  }
}

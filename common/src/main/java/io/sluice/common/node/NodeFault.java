package io.sluice.common.node;

/** Ends the process when continuing would do harm. Thread-safe. */
@FunctionalInterface
public interface NodeFault {
  /**
   * Returns at once; the process stops everything and ends with {@link Main#EXIT_FAULT}.
   *
   * @param why one line for the operator
   */
  void end(String why);

  /**
   * The cluster has removed this node. Returns at once; another node in the same process continues.
   */
  default void removed(String why) {
    end(why);
  }

  /** The cluster no longer accepts this node. */
  default void refused(String why, boolean removed) {
    if (removed) {
      removed(why);
    } else {
      end(why);
    }
  }
}

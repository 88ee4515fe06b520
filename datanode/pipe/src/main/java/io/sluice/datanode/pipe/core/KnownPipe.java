package io.sluice.datanode.pipe.core;

/**
 * One pipe in this node's pipe table.
 *
 * @param number never used twice: a re-created pipe has a higher one
 * @param changedAt version of the cluster's pipe table at which the pipe last changed
 * @param what all other properties of the pipe, which this package does not use
 */
public record KnownPipe<P>(long number, long changedAt, State state, P what) {
  /** What the pipe's senders are to do. */
  public enum State {
    RUNNING,
    STOPPED,
    /** Dropped; kept until a table without it comes. */
    DROPPED
  }
}

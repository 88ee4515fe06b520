package io.sluice.datanode.replication.core;

/**
 * Whether a leader has begun its epoch in one region. No entry may be proposed before the epoch is
 * applied, because Raft can reject the epoch during a transfer of leadership and accept the next
 * entry. Not thread-safe.
 */
public final class LeaderEpoch {
  private static final long NONE = -1;

  private long proposedTerm = NONE;
  private long appliedTerm = NONE;

  /** Returns whether entries may be proposed in this term. */
  public boolean hasBegun(long term) {
    return appliedTerm == term;
  }

  /** Returns true if the caller must propose the epoch now and report to {@link #completed}. */
  public boolean propose(long term) {
    boolean first = !hasBegun(term) && proposedTerm != term;
    if (first) {
      proposedTerm = term;
    }
    return first;
  }

  /** Records the outcome of a proposal. After a failure it is proposed again. */
  public void completed(long term, boolean applied) {
    if (proposedTerm == term) {
      proposedTerm = NONE;
      appliedTerm = applied ? term : NONE;
    }
  }
}

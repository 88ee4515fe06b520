package io.sluice.common.raft;

import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;

/**
 * Ratis admits a new member only after it has acknowledged an entry. If it has already received the
 * whole log in an earlier attempt, the change of members waits until the leader appends another
 * one.
 */
public final class StalledJoin {
  private StalledJoin() {}

  /** Returns whether a change of members has failed because an earlier one is still waiting. */
  public static boolean isPossible(Throwable failure) {
    return failure != null
        && (failure instanceof ReconfigurationInProgressException
            || isPossible(failure.getCause()));
  }
}

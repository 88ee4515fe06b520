package io.sluice.common.raft.core;

/**
 * One member of a Raft group, as its own server sees it.
 *
 * @param running false if the log is closed or has failed
 * @param member whether it may vote; false while it waits to be added
 * @param lastIndex the last entry that was handed to its log
 * @param syncedIndex the last entry that is on its disk
 * @param voteRequests a counter that rises whenever it asks for a vote
 */
public record RaftStatus(
    boolean running,
    boolean member,
    Role role,
    long term,
    long lastIndex,
    long syncedIndex,
    long committedIndex,
    long appliedIndex,
    long voteRequests) {
  public static final RaftStatus CLOSED =
      new RaftStatus(false, false, Role.LEADERLESS, 0, -1, -1, -1, -1, 0);

  /** What the member knows of a leader. */
  public enum Role {
    LEADER,
    FOLLOWER,
    LEADERLESS
  }
}

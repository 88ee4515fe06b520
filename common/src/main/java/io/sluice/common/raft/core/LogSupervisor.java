package io.sluice.common.raft.core;

import io.sluice.common.time.RetryDelay;

/**
 * Keeps one replica of a Raft log in service (ADR 71). It judges by the outcome and knows no
 * causes:
 *
 * <ul>
 *   <li>A log that is closed, or that has no leader and holds no election, is opened again, for as
 *       long as it takes.
 *   <li>A leader that cannot serve, or whose log does not advance, hands over to another replica.
 * </ul>
 *
 * <p>The caller observes the log a few times a second and executes one action at a time. Not
 * thread-safe.
 */
public final class LogSupervisor {
  /** The first pause also lets the entries fail that were on their way to the broken log. */
  private static final RetryDelay REOPEN = new RetryDelay(500, 4_000);

  /** A log that has run this long starts again with the shortest pause. */
  private static final long RECOVERED_MS = 20_000;

  private static final long STALLED_MS = 4_000;
  private static final long IMPAIRED_MS = 1_000;
  private static final long HAND_OVER_PAUSE_MS = 2_000;

  /** A longer gap between observations means that the process was paused, not that the log was. */
  private static final long OBSERVATION_GAP_MS_MAX = 1_000;

  private final long idleElectionMs;

  private RaftStatus last = RaftStatus.CLOSED;
  private long observedAtMs = Long.MIN_VALUE;
  private boolean acting;
  private long reopenPauseMs = REOPEN.firstMs();

  // For how long each condition has held.
  private long closedMs;
  private long runningMs;
  private long leaderlessMs;
  private long withoutElectionMs;
  private long notSyncingMs;
  private long notApplyingMs;
  private long leadingImpairedMs;

  /** What the caller must do. It reports the end of any other action than NONE to {@link #done}. */
  public enum Action {
    NONE,
    REOPEN,
    HAND_OVER
  }

  /**
   * Creates the supervisor of one replica.
   *
   * @param electionTimeoutMs the longest time after which a member without a leader asks for votes
   */
  public LogSupervisor(long electionTimeoutMs) {
    this.idleElectionMs = 3 * electionTimeoutMs;
  }

  /**
   * Takes an observation and returns the next action.
   *
   * @param impaired whether the node cannot serve all requests for this log, as with a full disk
   */
  public Action observe(RaftStatus status, boolean impaired, long nowMs) {
    long passedMs =
        observedAtMs == Long.MIN_VALUE ? 0 : Math.min(nowMs - observedAtMs, OBSERVATION_GAP_MS_MAX);
    observedAtMs = nowMs;
    if (acting) {
      return Action.NONE;
    }
    measure(status, impaired, passedMs);
    last = status;
    if (runningMs >= RECOVERED_MS) {
      reopenPauseMs = REOPEN.firstMs();
    }
    if (closedMs >= reopenPauseMs || withoutElectionMs >= idleElectionMs) {
      reopenPauseMs = REOPEN.following(reopenPauseMs);
      closedMs = 0;
      withoutElectionMs = 0;
      acting = true;
      return Action.REOPEN;
    }
    if (leadingImpairedMs >= IMPAIRED_MS) {
      leadingImpairedMs = IMPAIRED_MS - HAND_OVER_PAUSE_MS;
      acting = true;
      return Action.HAND_OVER;
    }
    return Action.NONE;
  }

  private void measure(RaftStatus now, boolean impaired, long passedMs) {
    closedMs = now.running() ? 0 : closedMs + passedMs;
    runningMs = now.running() ? runningMs + passedMs : 0;
    boolean leaderless = now.member() && now.role() == RaftStatus.Role.LEADERLESS;
    leaderlessMs = leaderless ? leaderlessMs + passedMs : 0;
    boolean withoutElection = leaderless && now.voteRequests() == last.voteRequests();
    withoutElectionMs = withoutElection ? withoutElectionMs + passedMs : 0;
    boolean notSyncing =
        now.syncedIndex() < now.lastIndex() && now.syncedIndex() == last.syncedIndex();
    notSyncingMs = notSyncing ? notSyncingMs + passedMs : 0;
    boolean notApplying =
        now.appliedIndex() < now.committedIndex() && now.appliedIndex() == last.appliedIndex();
    notApplyingMs = notApplying ? notApplyingMs + passedMs : 0;
    boolean leadingImpaired = now.role() == RaftStatus.Role.LEADER && (impaired || isStalled());
    leadingImpairedMs = leadingImpaired ? leadingImpairedMs + passedMs : 0;
  }

  /** Returns whether entries have been waiting for seconds to be synced or applied. */
  public boolean isStalled() {
    return Math.max(notSyncingMs, notApplyingMs) >= STALLED_MS;
  }

  /** Returns whether this member has heard from no leader for longer than an election takes. */
  public boolean isLeftOut() {
    return leaderlessMs >= STALLED_MS;
  }

  /** Records that the last action has ended, whether it succeeded or not. */
  public void done() {
    acting = false;
  }
}

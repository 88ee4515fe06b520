package io.sluice.common.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.raft.core.LogSupervisor.Action;
import io.sluice.common.raft.core.RaftStatus.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class LogSupervisorTest {
  private final LogSupervisor supervisor = new LogSupervisor(2_000);
  private long nowMs;

  private static RaftStatus status(Role role, long committed, long applied, long voteRequests) {
    return new RaftStatus(
        true, true, role, 1, committed, committed, committed, applied, voteRequests);
  }

  /** Observes for a while, and returns the times of the actions, which must all be of one kind. */
  private List<Long> timesOf(
      Action kind, long durationMs, boolean impaired, Supplier<RaftStatus> log) {
    List<Long> times = new ArrayList<>();
    for (long endMs = nowMs + durationMs; nowMs < endMs; nowMs += 250) {
      Action action = supervisor.observe(log.get(), impaired, nowMs);
      if (action != Action.NONE) {
        assertThat(action).isEqualTo(kind);
        times.add(nowMs);
        supervisor.done();
      }
    }
    return times;
  }

  @Test
  void aClosedLogIsOpenedAgainWithPausesOfAtMostFourSeconds() {
    assertThat(timesOf(Action.REOPEN, 16_000, false, () -> RaftStatus.CLOSED))
        .containsExactly(500L, 1_500L, 3_500L, 7_500L, 11_500L, 15_500L);
  }

  @Test
  void aLogWithoutALeaderIsOpenedAgainOnlyIfItHoldsNoElection() {
    assertThat(
            timesOf(
                Action.REOPEN, 60_000, false, () -> status(Role.LEADERLESS, 5, 5, nowMs / 2_000)))
        .isEmpty();
    assertThat(timesOf(Action.REOPEN, 7_000, false, () -> status(Role.LEADERLESS, 5, 5, 99)))
        .containsExactly(66_000L);
  }

  @Test
  void onlyALeaderHandsOver() {
    assertThat(timesOf(Action.HAND_OVER, 10_000, true, () -> status(Role.FOLLOWER, 5, 5, 0)))
        .isEmpty();
    assertThat(timesOf(Action.HAND_OVER, 4_000, true, () -> status(Role.LEADER, 5, 5, 0)))
        .containsExactly(10_750L, 12_750L);
  }

  @Test
  void aLeaderHandsOverIfItAppliesNothingButNotIfItIsSlow() {
    assertThat(
            timesOf(
                Action.HAND_OVER, 30_000, false, () -> status(Role.LEADER, 99, nowMs / 2_000, 0)))
        .isEmpty();
    assertThat(timesOf(Action.HAND_OVER, 6_000, false, () -> status(Role.LEADER, 99, 15, 0)))
        .hasSize(1);
  }

  @Test
  void aPauseOfTheProcessIsNoStall() {
    supervisor.observe(status(Role.LEADER, 9, 5, 0), false, 0);

    assertThat(supervisor.observe(status(Role.LEADER, 9, 5, 0), false, 60_000))
        .isEqualTo(Action.NONE);
    assertThat(supervisor.isStalled()).isFalse();
  }
}

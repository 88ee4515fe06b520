package io.sluice.sync.sender.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.PipeCondition.State;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.Trouble;
import io.sluice.sync.sender.port.Backlog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PipeConditionsTest {
  private static final long NOW_MS = 10_000_000;

  private static FeedReport feed(boolean connected, long fileAgeMs, long caughtUpAtMs) {
    return feed(connected, new Backlog(1, 500, NOW_MS - fileAgeMs, 3), caughtUpAtMs, null);
  }

  private static FeedReport feed(
      boolean connected, Backlog backlog, long caughtUpAtMs, Trouble trouble) {
    Health health = trouble == null ? Health.NORMAL : trouble.at(Health.Level.ERROR);
    var receiver = new HostPort("127.0.0.1", 1);
    return new FeedReport(
        "p",
        1,
        new UUID(0, 0),
        "root.a",
        health,
        receiver,
        connected,
        0,
        9,
        0,
        false,
        caughtUpAtMs,
        backlog,
        0,
        0,
        0,
        false,
        Map.of(),
        trouble,
        0,
        Optional.empty());
  }

  private static PipeCondition of(FeedReport... feeds) {
    return new PipeConditions(NOW_MS, NOW_MS)
        .running(List.of(feeds), Health.NORMAL, false, HeartbeatInterval.DEFAULT.timeoutMs())
        .described();
  }

  @Test
  void aPipeIsBehindWhenAFileHasWaitedLongerThanTheTimeout() {
    assertThat(of(feed(true, 90_000, 0)).state()).isEqualTo(State.CURRENT);
    PipeCondition behind = of(feed(true, 90_000, 0), feed(true, 110_000, 0));
    assertThat(behind.state()).isEqualTo(State.BEHIND);
    assertThat(behind.backlog()).contains(new PipeCondition.Unsent(1_000, 6, 110));
  }

  @Test
  void aFeedThatCannotConnectIsBehindOnlyIfItHasSomethingToSend() {
    Trouble down = new Trouble(Trouble.Cause.UNREACHABLE, "down");
    PipeCondition idle = of(feed(false, Backlog.NONE, 0, down));
    assertThat(idle.state()).isEqualTo(State.CURRENT);
    assertThat(idle.cause()).isEmpty();
    assertThat(of(feed(false, new Backlog(0, 0, 0, 1), 0, down)).state()).isEqualTo(State.BEHIND);
  }

  @Test
  void neitherARestartNorAClockJumpMakesAPipeBehind() {
    PipeCondition restarted = of(feed(false, 5_000_000, 0));
    assertThat(restarted.state()).isEqualTo(State.CURRENT);
    assertThat(restarted.backlog()).isEmpty();
    assertThat(of(feed(true, 5_000_000, NOW_MS - 1_000)).state()).isEqualTo(State.CURRENT);
  }

  @Test
  void rowsInMemoryHaveALagToo() {
    PipeCondition late = of(feed(true, new Backlog(0, 0, 0, 7), NOW_MS - 110_000, null));
    assertThat(late.state()).isEqualTo(State.BEHIND);
    assertThat(late.backlog()).contains(new PipeCondition.Unsent(0, 7, 110));
  }

  @Test
  void anIdleFeedKeepsItsConflict() {
    assertThat(of(feed(false, Backlog.NONE, 0, new Trouble(Trouble.Cause.CONFLICT, "x"))).cause())
        .isEqualTo("CONFLICT: x");
  }
}

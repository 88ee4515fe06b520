package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.HostPort;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.core.link.Allowance;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A feed whose sink's budget or schedule holds data back. */
class FeedPauseTest extends FeedFixture {
  private static final Health NOTICE =
      Health.warning(ProblemCode.SCHEDULED_PAUSE, "paused until noon");
  private static final FeedEvent PAUSE = new FeedEvent.Restricted(Allowance.NOTHING, true, NOTICE);
  private static final FeedEvent PRIORITY_ONLY =
      new FeedEvent.Restricted(Allowance.PRIORITY_ONLY, true, NOTICE);
  private static final FeedEvent RESUME =
      new FeedEvent.Restricted(Allowance.EVERYTHING, true, Health.NORMAL);
  private static final FeedEffect CONNECT = new FeedEffect.Connect(new HostPort("sink", 6667));
  private static final FeedEffect DISCONNECT = new FeedEffect.Disconnect();

  private List<FeedEffect> after(long ms) {
    nowMs += ms;
    return on(new FeedEvent.Tick());
  }

  private void catchUp() {
    feedFrom(5);
    on(new FeedEvent.NoRange(lastOpen().token(), 5));
  }

  @Test
  void aPausedFeedLearnsItsPositionAndSendsNothing() {
    on(PAUSE);
    feedFrom(5);
    assertThat(open(5, 9, 100)).containsExactly(DISCONNECT);
    assertThat(core.position()).isEqualTo(5);
    assertThat(core.caughtUp()).isFalse();
    assertThat(core.health()).isEqualTo(NOTICE);
    assertThat(on(new FeedEvent.Advanced())).isEmpty();
    assertThat(after(86_400_000)).isEmpty();
    assertThat(on(RESUME)).containsExactly(CONNECT);
  }

  @Test
  void aFeedThatHasSentEverythingIsCaughtUpUntilTheRegionGrows() {
    catchUp();
    assertThat(on(PAUSE)).containsExactly(DISCONNECT);
    assertThat(after(86_400_000)).isEmpty();
    assertThat(core.caughtUp()).isTrue();
    assertThat(on(new FeedEvent.Advanced())).doesNotContain(CONNECT);
    assertThat(core.caughtUp()).isFalse();
  }

  @Test
  void priorityOnlyReconnectsOnceAndAQuietFeedWakesAfterIt() {
    feedFrom(5);
    assertThat(on(PRIORITY_ONLY)).containsExactly(DISCONNECT, CONNECT);
    connect();
    hear(new Frame.Welcome(99, 5, false, List.of()));
    on(new FeedEvent.NoRange(lastOpen().token(), 5));
    nowMs += OPTIONS.idleMsMax();
    hear(new Frame.Pong(0));
    after(0);
    assertThat(core.quiet()).isTrue();
    assertThat(on(RESUME)).containsExactly(CONNECT);
  }

  @Test
  void aPausedFeedStillReportsAStop() {
    feedFrom(5);
    on(PAUSE);
    assertThat(on(new FeedEvent.Stop())).containsExactly(CONNECT);
    assertThat(core.health()).isEqualTo(Health.NORMAL);
  }

  @Test
  void aPausedFeedThatKeepsFailingTriesRarely() {
    on(PAUSE);
    on(new FeedEvent.Run());
    on(new FeedEvent.Lost("reset"));
    int attempts = 0;
    for (int second = 0; second < 3_600; second++) {
      if (after(1_000).contains(CONNECT)) {
        attempts++;
        on(new FeedEvent.Lost("reset"));
      }
    }
    assertThat(attempts).isBetween(15, 25);
    assertThat(core.health().cause()).contains("reset", NOTICE.cause());
  }

  @Test
  void withAUsedUpBudgetOnlyAPrioritySeriesMakesAFeedConnect() {
    on(PRIORITY_ONLY);
    catchUp();
    assertThat(after(100)).containsExactly(DISCONNECT);
    assertThat(on(new FeedEvent.Advanced())).isEmpty();
    assertThat(after(1_000)).containsExactly(new FeedEffect.LookForPriorities(5));
    assertThat(after(86_400_000)).isEmpty();
    assertThat(on(new FeedEvent.PrioritiesFound())).containsExactly(CONNECT);
  }

  @Test
  void withAUsedUpBudgetAFailingHandshakeIsRepeatedRarely() {
    core.follow(new FeedTerms(true, false, Optional.empty()));
    on(PRIORITY_ONLY);
    int attempts = 0;
    for (List<FeedEffect> next = on(new FeedEvent.Run()); nowMs < 3_600_000; next = after(100)) {
      if (next.contains(CONNECT)) {
        attempts++;
        core.caller().exchanged(500, 3_500);
        on(new FeedEvent.Lost("the certificate has expired"));
      }
    }
    assertThat(attempts).isBetween(10, 20);
  }
}

package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.HostPort;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.sender.core.FeedEffect.Connect;
import io.sluice.sync.sender.core.FeedEffect.Disconnect;
import io.sluice.sync.sender.core.FeedEffect.Finished;
import io.sluice.sync.sender.core.FeedEffect.OpenNext;
import io.sluice.sync.sender.core.FeedEffect.Release;
import io.sluice.sync.sender.core.FeedEffect.Send;
import io.sluice.sync.sender.core.FeedEffect.SendNotice;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Failures, silence and idle times of a feed's connection. */
class FeedLinkTest extends FeedFixture {
  @Test
  void aLostConnectionStartsAgainFromTheHandshakeWithGrowingCappedDelays() {
    feedFrom(0);
    open(0, 5, 500);
    assertThat(on(new FeedEvent.Lost("cut"))).containsExactly(new Disconnect());
    List<Long> delays = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      long from = nowMs;
      while (on(new FeedEvent.Tick()).isEmpty()) {
        nowMs += 10;
      }
      delays.add(nowMs - from);
      on(new FeedEvent.Lost("refused"));
    }
    assertThat(delays).containsExactly(100L, 200L, 400L, 800L, 1_000L, 1_000L);
    nowMs += 1_000;
    assertThat(on(new FeedEvent.Tick())).containsExactly(new Connect(new HostPort("sink", 6667)));
    connect();
    assertThat(hear(new Frame.Welcome(100, 0, false, List.of())))
        .as("from the receiver's word, not from memory")
        .hasSize(1)
        .first()
        .isInstanceOfSatisfying(OpenNext.class, open -> assertThat(open.index()).isZero());
  }

  @Test
  void whatWasOpenedForALostConnectionIsReleased() {
    feedFrom(0);
    on(new FeedEvent.Lost("cut"));
    assertThat(open(0, 5, 500)).containsExactly(new Release(1));
  }

  @Test
  void healthIsWarnFromTheFirstFailureErrorAfterTheRetriesAndNormalByItself() {
    on(new FeedEvent.Run());
    assertThat(core.health()).isEqualTo(Health.NORMAL);
    List<Health.Level> levels = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      on(new FeedEvent.Lost("connection refused"));
      levels.add(core.health().level());
      nowMs += 1_000;
      on(new FeedEvent.Tick());
    }
    assertThat(levels)
        .containsExactly(
            Health.Level.WARN, Health.Level.WARN, Health.Level.ERROR, Health.Level.ERROR);
    assertThat(core.health().cause()).contains("connection refused");
    connect();
    hear(new Frame.Welcome(1, 0, false, List.of()));
    assertThat(core.health()).isEqualTo(Health.NORMAL);
  }

  @Test
  void aTransferThatFailsAgainAndAgainIsNotMadeNormalByItsHandshakes() {
    feedFrom(0);
    for (int i = 0; i < 3; i++) {
      hear(new Frame.Refused(Refusal.UNAVAILABLE, "no leader"));
      nowMs += 1_000;
      on(new FeedEvent.Tick());
      connect();
      hear(new Frame.Welcome(1, 0, false, List.of()));
    }
    assertThat(core.health().level()).isEqualTo(Health.Level.ERROR);
    open(0, 5, 100);
    hear(new Frame.Applied(5));
    assertThat(core.health()).isEqualTo(Health.NORMAL);
  }

  @Test
  void aRefusalThatNeedsAPersonIsAnErrorAtOnce() {
    on(new FeedEvent.Run());
    on(new FeedEvent.Connected());
    hear(new Frame.Refused(Refusal.WHITE_LIST, "10.0.0.1 is not on it"));
    assertThat(core.health())
        .isEqualTo(
            new Trouble(Trouble.Cause.REFUSED, "10.0.0.1 is not on it").at(Health.Level.ERROR));
  }

  @Test
  void withNoRetriesTheFirstFailureIsAnError() {
    core.retriesMax(0);
    on(new FeedEvent.Run());
    on(new FeedEvent.Lost("no route"));
    assertThat(core.health().level()).isEqualTo(Health.Level.ERROR);
  }

  @Test
  void silenceIsALostConnectionAndPingsKeepItAlive() {
    feedFrom(0);
    on(new FeedEvent.NoRange(1, 0));
    for (int i = 0; i < 30; i++) {
      nowMs += 500;
      assertThat(on(new FeedEvent.Tick())).contains(new Send(new Frame.Ping(1)));
      hear(new Frame.Pong(nowMs));
    }
    nowMs += 5_000;
    assertThat(on(new FeedEvent.Tick())).contains(new Disconnect());
    assertThat(core.health().cause()).contains("no answer");
  }

  /** For so long, or until it disconnects, the region has nothing and the receiver is there. */
  private List<FeedEffect> waitInSilence(long forMs) {
    List<FeedEffect> last = on(new FeedEvent.NoRange(lastOpen().token(), 5));
    for (long endMs = nowMs + forMs; nowMs < endMs; ) {
      nowMs += 500;
      last = on(new FeedEvent.Tick());
      if (last.contains(new Disconnect())) {
        return last;
      }
      hear(new Frame.Pong(nowMs));
      on(new FeedEvent.NoRange(lastOpen().token(), 5));
    }
    return last;
  }

  @Test
  void aFeedWithNothingToSendClosesItsConnectionAndIsWell() {
    feedFrom(0);
    open(0, 5, 100);
    assertThat(waitInSilence(10_000)).as("not applied yet").doesNotContain(new Disconnect());
    hear(new Frame.Applied(5));
    assertThat(waitInSilence(OPTIONS.idleMsMax() - 1_000)).doesNotContain(new Disconnect());
    assertThat(waitInSilence(2_000)).containsExactly(new Disconnect());
    assertThat(core.state())
        .returns(Health.NORMAL, FeedState::health)
        .returns(true, FeedState::connected)
        .returns(true, FeedState::caughtUp)
        .returns(5L, FeedState::position);
    nowMs += 100_000;
    assertThat(on(new FeedEvent.Tick())).isEmpty();
    assertThat(on(new FeedEvent.Advanced()))
        .containsExactly(new Connect(new HostPort("sink", 6667)));
    assertThat(core.caughtUp()).isFalse();
    connect();
  }

  @Test
  void aQuietFeedLooksInNowAndThenAndIsThereForNotices() {
    feedFrom(5);
    waitInSilence(OPTIONS.idleMsMax() + 500);
    assertThat(core.quiet()).isTrue();
    nowMs += 10 * OPTIONS.idleMsMax();
    assertThat(on(new FeedEvent.Tick())).hasExactlyElementsOfTypes(Connect.class);
    connect();
    hear(new Frame.Welcome(100, 0, false, List.of()));
    assertThat(lastOpen().index()).as("the receiver has lost it").isZero();
    open(0, 5, 100);
    hear(new Frame.Applied(5));
    waitInSilence(OPTIONS.idleMsMax() + 500);
    assertThat(core.quiet()).isTrue();
    assertThat(on(new FeedEvent.Drop())).hasExactlyElementsOfTypes(Connect.class);
    on(new FeedEvent.Connected());
    assertThat(hear(new Frame.Greeting(Opening.VERSION, RECEIVER)))
        .containsExactly(new SendNotice(Frame.Notice.What.DROP));
  }

  @Test
  void aReceiverThatSpeaksButNeverAnswersAChangesetIsTrouble() {
    feedFrom(0);
    open(0, 5, 500);
    hear(new Frame.FileAccept(5, 0));
    on(new FeedEvent.Streamed(1));
    speakFor(19_000);
    assertThat(core.health()).isEqualTo(Health.NORMAL);
    speakFor(1_500);
    assertThat(core.health().cause())
        .contains("sink:6667 is connected, but has accepted nothing")
        .contains("5");
    assertThat(core.health().level()).isEqualTo(Health.Level.WARN);
  }

  @Test
  void aHandshakeThatIsNeverAnsweredIsTrouble() {
    on(new FeedEvent.Run());
    connect();
    speakFor(20_500);
    assertThat(core.health().cause()).contains("has not answered the handshake");
  }

  @Test
  void aSlowFileThatGetsOnAndAReceiverThatAsksForPatienceAreNoTrouble() {
    feedFrom(0);
    open(0, 5, 500);
    hear(new Frame.FileAccept(5, 0));
    for (int i = 0; i < 10; i++) {
      speakFor(10_000);
      on(new FeedEvent.Sent(10));
    }
    on(new FeedEvent.Streamed(1));
    for (int i = 0; i < 10; i++) {
      speakFor(10_000);
      hear(new Frame.Wait());
    }
    assertThat(core.health()).isEqualTo(Health.NORMAL);
    hear(new Frame.Applied(5));
    speakFor(100_000);
    assertThat(core.health()).as("nothing to do is no lack of progress").isEqualTo(Health.NORMAL);
    assertThat(core.state().bytesPerSecond()).isZero();
  }

  private void speakFor(long ms) {
    for (long untilMs = nowMs + ms; nowMs < untilMs; nowMs += 500) {
      hear(new Frame.Pong(0));
      on(new FeedEvent.Tick());
    }
  }

  @Test
  void aDatabaseThatCannotBeMadeIsWarnAndIsSaid() {
    on(new FeedEvent.Run());
    connect();
    hear(new Frame.Refused(Refusal.DATABASE, "root.a.b is one"));
    assertThat(core.health()).isEqualTo(Health.warning(ProblemCode.DATABASE, "root.a.b is one"));
    assertThat(core.state().databaseRefused()).isTrue();
    nowMs += 10_000;
    on(new FeedEvent.Tick());
    connect();
    hear(new Frame.Welcome(1, 0, false, List.of()));
    assertThat(core.state().databaseRefused()).isFalse();
    assertThat(core.health()).isEqualTo(Health.NORMAL);
  }

  @Test
  void aReceiverThatCannotBeToldOfADropIsTriedNowAndThen() {
    on(new FeedEvent.Drop());
    long tries = 0;
    long untilMs = nowMs + 3_600_000;
    while (nowMs < untilMs) {
      on(new FeedEvent.Lost("refused"));
      while (!on(new FeedEvent.Tick()).stream().anyMatch(Connect.class::isInstance)) {
        nowMs += 100;
      }
      tries++;
    }
    assertThat(tries).isBetween(100L, 200L);
    on(new FeedEvent.Connected());
    assertThat(hear(new Frame.Greeting(Opening.VERSION, RECEIVER)))
        .containsExactly(new SendNotice(Frame.Notice.What.DROP));
    assertThat(hear(new Frame.NoticeDone(1))).contains(new Finished(true));
  }
}

package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.sync.sender.core.FeedEffect.Connect;
import io.sluice.sync.sender.core.FeedEffect.Disconnect;
import io.sluice.sync.sender.core.FeedEffect.OpenNext;
import io.sluice.sync.sender.core.FeedEffect.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A feed on links that are slow, long or intermittent. */
class FeedOnPoorLinkTest extends FeedFixture {
  private static final HostPort SINK = new HostPort("sink", 6667);

  private List<FeedEffect> pass(long ms) {
    List<FeedEffect> effects = new ArrayList<>();
    for (long endMs = nowMs + ms; nowMs < endMs; ) {
      nowMs += 100;
      effects.addAll(on(new FeedEvent.Tick()));
    }
    return effects;
  }

  private long msUntil(Class<? extends FeedEffect> effect) {
    long fromMs = nowMs;
    while (pass(100).stream().noneMatch(effect::isInstance)) {
      assertThat(nowMs - fromMs).isLessThan(600_000);
    }
    return nowMs - fromMs;
  }

  private void beginTransfer() {
    feedFrom(0);
    open(0, 5, 1_000_000);
    hear(new Frame.FileAccept(5, 1_000));
    on(new FeedEvent.Delivered(5, 2_000));
  }

  @Test
  void connectsAtTheFirstAttemptWithARoundTripOfEightSeconds() {
    on(new FeedEvent.Run());
    pass(8_000);
    on(new FeedEvent.Connected());
    pass(8_000);
    roundTrip.add(8_000, nowMs);
    hear(new Frame.Greeting(Opening.VERSION, RECEIVER));
    on(new FeedEvent.Claimed(RECEIVER, null));
    pass(8_000);
    hear(new Frame.Welcome(1, 0, false, List.of()));

    assertThat(core.state().connected()).isTrue();
    assertThat(core.state().failures()).isEmpty();
  }

  @Test
  void theTimeForConnectingDoublesAndStartsOver() {
    roundTrip.add(0, nowMs);
    on(new FeedEvent.Run());
    List<Long> waitsMs = new ArrayList<>();
    for (int attempt = 0; attempt < 6; attempt++) {
      waitsMs.add(msUntil(Disconnect.class));
      msUntil(Connect.class);
    }

    assertThat(waitsMs).containsExactly(3_000L, 6_000L, 12_000L, 24_000L, 48_000L, 3_000L);
  }

  @Test
  void aHandshakeWhoseBytesTrickleInDoesNotTimeOut() {
    on(new FeedEvent.Run());
    for (int second = 0; second < 100; second++) {
      assertThat(pass(1_000)).isEmpty();
      on(new FeedEvent.Heard());
    }
  }

  @Test
  void theRateAndTheReceivedBytesCountWhatHasArrived() {
    beginTransfer();
    on(new FeedEvent.Sent(900_000));
    for (int second = 0; second < 99; second++) {
      assertThat(pass(1_000)).doesNotContain(new Disconnect());
      hear(new Frame.Pong(1));
      on(new FeedEvent.Delivered(5, 1_200));
    }

    assertThat(core.state().bytesPerSecond()).isEqualTo(1_200);
    assertThat(core.state().receivedBytes()).isEqualTo(3_000 + 99 * 1_200);
  }

  @Test
  void aTransferOutlastsAnOutageOnItsConnection() {
    beginTransfer();

    assertThat(pass(40_000)).contains(new Probe(SINK)).doesNotContain(new Disconnect());
    assertThat(core.health().cause()).contains("no answer");

    hear(new Frame.Pong(1));
    assertThat(pass(1_000)).doesNotContain(new Disconnect());
    assertThat(core.health()).isEqualTo(Health.NORMAL);
  }

  @Test
  void aSilentConnectionIsReplacedWhenANewOneIsAnswered() {
    beginTransfer();
    msUntil(Probe.class);
    on(new FeedEvent.Probed(SINK, RECEIVER, ""));

    assertThat(msUntil(Connect.class)).isLessThan(1_000);
  }

  @Test
  void aDeadReceiverIsGivenUpOnTheSlowestLink() {
    beginTransfer();
    roundTrip.add(3_600_000, nowMs);

    assertThat(msUntil(Disconnect.class)).isLessThan(180_000);
  }

  @Test
  void aLinkThatCarriedBytesIsTriedOftenForAWhile() {
    beginTransfer();
    for (long endMs = nowMs + 40_000; nowMs < endMs; ) {
      on(new FeedEvent.Lost("reset"));
      assertThat(msUntil(Connect.class)).isLessThanOrEqualTo(800);
    }
    assertThat(core.state().failures().get(Trouble.Cause.UNREACHABLE)).isLessThan(45);

    nowMs += 120_000;
    on(new FeedEvent.Lost("reset"));
    assertThat(msUntil(Connect.class)).isEqualTo(OPTIONS.retryDelayMsMax());
  }

  @Test
  void aLongLinkGetsAsManySmallFilesAsItHolds() {
    feedFrom(0);
    on(new FeedEvent.Capacity(50_000));
    int files = 1;
    while (open(files - 1, files, 1_000).stream().anyMatch(OpenNext.class::isInstance)) {
      files++;
    }

    assertThat(files).isEqualTo(50);
  }

  @Test
  void aFeedBehindAMappedPortStaysWithTheSink() {
    on(new FeedEvent.Run());
    connect();
    List<HostPort> named = List.of(new HostPort("a", 7000), new HostPort("b", 7000));

    assertThat(hear(new Frame.Welcome(1, 0, false, named))).noneMatch(Probe.class::isInstance);
    for (int attempt = 0; attempt < 4; attempt++) {
      on(new FeedEvent.Lost("refused"));
      assertThat(pass(1_000)).containsExactly(new Connect(SINK));
    }
  }

  @Test
  void withLiveFirstNoAttemptToConnectIsFarFromTheNext() {
    core.follow(new FeedTerms(true, false, Optional.empty()));
    on(new FeedEvent.Run());
    for (int attempt = 0; attempt < 100; attempt++) {
      assertThat(msUntil(Disconnect.class)).isLessThanOrEqualTo(3_000);
      assertThat(msUntil(Connect.class)).isLessThanOrEqualTo(500);
    }
  }

  @Test
  void withLiveFirstATlsHandshakeHasAsMuchTimeAsInOrder() {
    core.follow(new FeedTerms(true, false, Optional.empty()));
    on(new FeedEvent.Run());
    on(new FeedEvent.Heard());
    assertThat(msUntil(Disconnect.class)).isGreaterThanOrEqualTo(12_000);
  }

  @Test
  void withLiveFirstTcpHasAtLeastTheKnownRoundTrip() {
    roundTrip.addFirstExchange(5_000, nowMs);
    core.follow(new FeedTerms(true, false, Optional.empty()));
    on(new FeedEvent.Run());
    for (int attempt = 0; attempt < 4; attempt++) {
      assertThat(msUntil(Disconnect.class)).isGreaterThan(5_000);
      msUntil(Connect.class);
    }
  }
}

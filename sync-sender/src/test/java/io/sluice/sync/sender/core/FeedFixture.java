package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.FeedEffect.OpenNext;
import io.sluice.sync.sender.core.FeedEffect.SendHello;
import io.sluice.sync.sender.core.link.LinkScheduler;
import io.sluice.sync.sender.core.link.RoundTrip;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** For tests of a {@link FeedCore}: tells it what happens and keeps what it wants done. */
abstract class FeedFixture {
  static final SyncSenderOptions OPTIONS =
      new SyncSenderOptions(2, 100, 1_000, 500, 3_000, 5_000, 20_000, 2, 1, 1, 60_000);
  static final UUID RECEIVER = new UUID(7, 7);

  final LinkScheduler scheduler = new LinkScheduler();
  final RoundTrip roundTrip = scheduler.roundTrip();
  final FeedCore core =
      new FeedCore(OPTIONS, new UUID(1, 2), new HostPort("sink", 6667), false, scheduler);
  private OpenNext lastOpen;
  long nowMs = 1_000;

  final List<FeedEffect> on(FeedEvent event) {
    List<FeedEffect> effects =
        core.step(event, nowMs).stream()
            .filter(effect -> !(effect instanceof FeedEffect.Log))
            .filter(effect -> !(effect instanceof FeedEffect.Learned))
            .toList();
    for (FeedEffect effect : effects) {
      if (effect instanceof OpenNext open) {
        lastOpen = open;
      }
    }
    return effects;
  }

  final List<FeedEffect> hear(Frame.FromReceiver frame) {
    return on(new FeedEvent.Received(frame));
  }

  final OpenNext lastOpen() {
    return Objects.requireNonNull(lastOpen);
  }

  final void connect() {
    on(new FeedEvent.Connected());
    hear(new Frame.Greeting(Opening.VERSION, RECEIVER));
    assertThat(on(new FeedEvent.Claimed(RECEIVER, null))).containsExactly(new SendHello());
  }

  final List<FeedEffect> feedFrom(long start) {
    on(new FeedEvent.Run());
    connect();
    return hear(new Frame.Welcome(99, start, false, List.of()));
  }

  final List<FeedEffect> open(long start, long end, long lengthBytes) {
    return on(
        new FeedEvent.Opened(
            lastOpen().token(),
            start,
            end,
            1,
            0,
            Route.HERE,
            lengthBytes,
            5,
            Frame.Content.POINTS));
  }
}

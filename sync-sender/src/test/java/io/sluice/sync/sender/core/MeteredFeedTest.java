package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Linger;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.LinkPolicy;
import io.sluice.common.sync.PingToken;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Silence and priority series on a metered link. */
class MeteredFeedTest extends FeedFixture {
  private static final long MINUTE_MS = 60_000;

  private final List<Long> pings = new ArrayList<>();
  private boolean answers = true;
  private long end;

  @BeforeEach
  void meter() {
    core.follow(new FeedTerms(false, true, Optional.of(Linger.NONE)));
  }

  private List<FeedEffect> pass(long ms) {
    List<FeedEffect> others = new ArrayList<>();
    for (long untilMs = nowMs + ms; nowMs < untilMs; nowMs += 100) {
      for (FeedEffect effect : on(new FeedEvent.Tick())) {
        if (effect instanceof FeedEffect.Send send && send.frame() instanceof Frame.Ping ping) {
          pings.add(ping.token());
          if (answers) {
            hear(new Frame.Pong(ping.token()));
          }
        } else if (!(effect instanceof FeedEffect.OpenNext)) {
          others.add(effect);
        }
      }
      on(new FeedEvent.NoRange(lastOpen().token(), end));
    }
    return others;
  }

  private void sendRow() {
    on(new FeedEvent.Advanced());
    end++;
    on(
        new FeedEvent.OpenedRows(
            lastOpen().token(),
            end,
            0,
            Route.HERE,
            List.of(new Frame.Passed(end - 1, end, 1)),
            30,
            10_000));
  }

  private void deliverRow() {
    sendRow();
    hear(new Frame.Applied(end));
    on(new FeedEvent.Lingered(lastOpen().token()));
  }

  @Test
  void oneRowAMinuteNeedsOnePingAndOneConnection() {
    feedFrom(0);
    for (int i = 0; i < 60; i++) {
      deliverRow();
      assertThat(pass(MINUTE_MS)).isEmpty();
    }
    assertThat(pings).singleElement().matches(PingToken::asksForSilence);
    assertThat(core.health()).isEqualTo(Health.NORMAL);
    assertThat(pass(20 * MINUTE_MS)).containsExactly(new FeedEffect.Disconnect());
    assertThat(pings).hasSize(14);
  }

  @Test
  void aRowWithoutAnAnswerIsNoticedAfterTheUsualTimeOut() {
    feedFrom(0);
    deliverRow();
    pass(MINUTE_MS);
    answers = false;
    sendRow();
    pass(OPTIONS.silenceMsMax() - 500);
    assertThat(core.health()).isEqualTo(Health.NORMAL);
    pass(1_000);
    assertThat(core.health().cause()).contains("no answer");
  }

  @Test
  void aDeadLinkIsNoticedWithoutRows() {
    feedFrom(0);
    deliverRow();
    pass(1_000);
    answers = false;
    assertThat(pass(100_000)).contains(new FeedEffect.Disconnect());
  }

  @Test
  void aReleasedReceiverIsNotAskedForSilence() {
    on(new FeedEvent.Run());
    on(new FeedEvent.Connected());
    hear(new Frame.Greeting(Opening.VERSION_5, RECEIVER));
    on(new FeedEvent.Claimed(RECEIVER, null));
    hear(new Frame.Welcome(1, 0, false, List.of()));
    pass(10_000);
    assertThat(pings).hasSizeGreaterThan(10).noneMatch(PingToken::asksForSilence);
  }

  @Test
  void aPrioritySeriesEndsTheLingerAfterItsOwn() {
    core.follow(new FeedTerms(false, true, Optional.of(new Linger(1_000))));
    feedFrom(0);
    sendRow();
    hear(new Frame.Applied(end));
    assertThat(on(new FeedEvent.Advanced())).isEmpty();
    assertThat(pass(900)).isEmpty();
    assertThat(pass(900)).containsExactly(new FeedEffect.LookForPriorities(end));
    assertThat(on(new FeedEvent.Advanced())).containsExactly(new FeedEffect.LookForPriorities(end));
    assertThat(on(new FeedEvent.PrioritiesFound()))
        .hasExactlyElementsOfTypes(FeedEffect.OpenNext.class);
  }

  @Test
  void prioritySeriesLingerUnlessTheSinkSaysOtherwise() {
    core.follow(
        FeedTerms.of(
            new Linger(10_000),
            LinkPolicy.of(new LinkAttributes(Map.of("priority", "root.alarm.**")))));
    feedFrom(0);
    sendRow();
    assertThat(on(new FeedEvent.Advanced())).isEmpty();
    assertThat(pass(3_000)).isEmpty();
  }
}

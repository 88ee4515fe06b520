package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.KnownSeries;
import io.sluice.common.sync.SeriesRoom;
import io.sluice.common.sync.frame.Frame;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RoomFlowTest extends FeedFixture {
  private static final long INTERVAL_MS = 5 * OPTIONS.heartbeatMs();
  private static final Frame.SeriesLimit LIMIT = new Frame.SeriesLimit(5, "full", KnownSeries.NONE);
  private static final FeedEffect QUESTION = new FeedEffect.Send(new Frame.RoomWanted());

  @Test
  void theFeedContinuesAtOnceAndAsksOnlyWhileSeriesWait() {
    feedFrom(0);
    assertThat(tickAfter(0)).doesNotContain(QUESTION);
    reject();
    assertThat(tickAfter(0)).contains(QUESTION);
    assertThat(tickAfter(INTERVAL_MS - 1)).doesNotContain(QUESTION);

    open(0, 5, 400);
    hear(new Frame.Applied(5));
    var room = new SeriesRoom(Long.MAX_VALUE, 0, 1 << 20);
    assertThat(hear(new Frame.Room(room)))
        .as("the room was measured before the changeset was applied")
        .containsExactly(new FeedEffect.AdmitWaiting(0, room));
    assertThat(core.health().findings())
        .containsExactly(
            new Finding(
                ProblemCode.SERIES_WAITING,
                "at least 100 new series must wait at the sender because a space quota of the"
                    + " receiver is reached, for example root.a.d.s"));

    follow(0, false);
    assertThat(core.health()).isEqualTo(Health.NORMAL);
    assertThat(tickAfter(INTERVAL_MS)).doesNotContain(QUESTION);
  }

  @Test
  void releasesThatAreRejectedBecomeRarer() {
    feedFrom(0);
    reject();
    for (int intervals : new int[] {2, 4, 8}) {
      follow(0, true);
      reject();
      assertThat(tickAfter(intervals * INTERVAL_MS - 1)).doesNotContain(QUESTION);
      assertThat(tickAfter(1)).contains(QUESTION);
    }

    follow(100, true);
    follow(100, false);
    assertThat(tickAfter(0)).as("after a part has arrived").contains(QUESTION);
  }

  private void reject() {
    open(0, 5, 500);
    assertThat(hear(LIMIT)).contains(new FeedEffect.AwaitRoom(LIMIT));
    follow(250, false);
    assertThat(on(new FeedEvent.SeriesQuarantined(250)))
        .hasOnlyElementsOfType(FeedEffect.Connect.class);
    connect();
    hear(new Frame.Welcome(100, 0, false, List.of()));
  }

  private void follow(int series, boolean releasing) {
    on(new FeedEvent.QuarantineChanged(0, series, Optional.of("root.a.d.s"), releasing));
  }

  private List<FeedEffect> tickAfter(long delayMs) {
    nowMs += delayMs;
    on(new FeedEvent.Heard());
    return on(new FeedEvent.Tick());
  }
}

package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.sender.core.FeedEffect.Connect;
import io.sluice.sync.sender.core.FeedEffect.Disconnect;
import io.sluice.sync.sender.core.FeedEffect.Finished;
import io.sluice.sync.sender.core.FeedEffect.OpenNext;
import io.sluice.sync.sender.core.FeedEffect.Release;
import io.sluice.sync.sender.core.FeedEffect.SealSoon;
import io.sluice.sync.sender.core.FeedEffect.Send;
import io.sluice.sync.sender.core.FeedEffect.SendNotice;
import io.sluice.sync.sender.core.FeedEffect.Stream;
import io.sluice.sync.sender.core.link.SendTurns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FeedCoreTest extends FeedFixture {
  /** The values that apply to all following changesets are sent once, before them. */
  @Test
  void whatHoldsForChangesetsIsToldBeforeThem() {
    feedFrom(10);
    Route way = Route.of(new UUID(7, 7));
    FeedEvent.Opened first =
        new FeedEvent.Opened(lastOpen().token(), 10, 20, 1, 25, way, 9, 5, Frame.Content.POINTS);
    assertThat(on(first))
        .containsExactly(
            new Send(new Frame.CutBy(25)),
            new Send(new Frame.Via(way)),
            new Send(new Frame.FileBegin(10, 20, 1, 9, 5)),
            openNext(2, 20, 10));
    assertThat(on(new FeedEvent.OpenedEmpty(2, 20, 30, 1, 25)))
        .as("nothing new")
        .containsExactly(new Send(new Frame.Passed(20, 30, 1)));
  }

  @Test
  void rangesAreAnnouncedAheadStreamedInOrderAndReleasedWhenApplied() {
    assertThat(feedFrom(10)).containsExactly(openNext(1, 10, 10));
    assertThat(open(10, 20, 500))
        .containsExactly(new Send(new Frame.FileBegin(10, 20, 1, 500, 5)), openNext(2, 20, 10));
    assertThat(open(20, 30, 600))
        .as("the window of two is full")
        .containsExactly(new Send(new Frame.FileBegin(20, 30, 1, 600, 5)));
    assertThat(hear(new Frame.FileAccept(30, 0))).as("the first goes first").isEmpty();
    assertThat(hear(new Frame.FileAccept(20, 100))).containsExactly(new Stream(1, 100));
    assertThat(on(new FeedEvent.Streamed(1))).containsExactly(new Stream(2, 0));
    assertThat(core.position()).isEqualTo(10);
    assertThat(hear(new Frame.Applied(20))).containsExactly(new Release(1), openNext(3, 30, 20));
    assertThat(core.position()).isEqualTo(20);
  }

  @Test
  void aWholeFileAtTheReceiverIsNotStreamedAgain() {
    feedFrom(0);
    open(0, 5, 500);
    open(5, 9, 500);
    assertThat(hear(new Frame.FileAccept(5, 500))).isEmpty();
    assertThat(hear(new Frame.FileAccept(9, 0))).containsExactly(new Stream(2, 0));
  }

  @Test
  void anEmptyRangeIsPassedOnlyByTheReceiversWord() {
    feedFrom(0);
    assertThat(on(new FeedEvent.OpenedEmpty(1, 0, 5, 1, 0)))
        .containsExactly(new Send(new Frame.Passed(0, 5, 1)), openNext(2, 5, 0));
    assertThat(core.position()).isZero();
    hear(new Frame.Applied(5));
    assertThat(core.position()).isEqualTo(5);
  }

  @Test
  void anAcknowledgementOfWhatWasNotAnnouncedIsNotBelieved() {
    feedFrom(0);
    open(0, 5, 500);
    hear(new Frame.Applied(900));
    assertThat(core.position()).isZero();
  }

  @Test
  void rowsInMemoryAreAskedForAndCaughtUpMeansNothingIsLeft() {
    feedFrom(0);
    assertThat(on(new FeedEvent.NoRange(1, 4))).containsExactly(new SealSoon());
    assertThat(core.caughtUp()).isFalse();
    assertThat(on(new FeedEvent.Advanced())).containsExactly(openNext(2, 0, 0));
    open(0, 4, 100);
    on(new FeedEvent.NoRange(3, 4));
    assertThat(core.caughtUp()).as("sent, not applied").isFalse();
    hear(new Frame.Applied(4));
    assertThat(core.caughtUp()).isTrue();
  }

  @Test
  void anAdvanceWhileAskingIsNotLost() {
    feedFrom(0);
    on(new FeedEvent.Advanced());
    assertThat(on(new FeedEvent.NoRange(1, 0))).containsExactly(openNext(2, 0, 0));
  }

  @Test
  void stopAndDropAreToldToTheReceiverAsSoonAsItCanBeReached() {
    feedFrom(0);
    assertThat(on(new FeedEvent.Stop())).containsExactly(new SendNotice(Frame.Notice.What.STOP));
    on(new FeedEvent.Lost("cut"));
    assertThat(core.health()).as("a stopped pipe is well").isEqualTo(Health.NORMAL);
    nowMs += 1_000;
    on(new FeedEvent.Tick());
    on(new FeedEvent.Drop());
    on(new FeedEvent.Connected());
    assertThat(hear(new Frame.Greeting(Opening.VERSION, RECEIVER)))
        .containsExactly(new SendNotice(Frame.Notice.What.DROP));
    assertThat(hear(new Frame.NoticeDone(1))).containsExactly(new Disconnect(), new Finished(true));
    nowMs += 100_000;
    assertThat(on(new FeedEvent.Tick())).isEmpty();
  }

  @Test
  void aPipeThatNoLongerRunsLogsOneLineAndNoWarningWhileItsReceiverIsAway() {
    for (FeedEvent end : List.of(new FeedEvent.Stop(), new FeedEvent.Drop())) {
      on(end);
      List<FeedEffect> effects = new ArrayList<>();
      for (int attempt = 0; attempt < 200; attempt++) {
        effects.addAll(core.step(new FeedEvent.Lost("refused"), nowMs));
        nowMs += 60_000;
        assertThat(on(new FeedEvent.Tick())).hasSize(1);
      }
      assertThat(effects)
          .filteredOn(FeedEffect.Log.class::isInstance)
          .singleElement()
          .matches(log -> !((FeedEffect.Log) log).warn());
    }
  }

  @Test
  void aDropDuringTheNoticeOfAStopIsToldToo() {
    feedFrom(0);
    on(new FeedEvent.Stop());
    assertThat(on(new FeedEvent.Drop())).isEmpty();
    assertThat(hear(new Frame.NoticeDone(1)))
        .containsExactly(new Disconnect(), new Connect(new HostPort("sink", 6667)));
    on(new FeedEvent.Connected());
    assertThat(hear(new Frame.Greeting(Opening.VERSION, RECEIVER)))
        .containsExactly(new SendNotice(Frame.Notice.What.DROP));
    assertThat(hear(new Frame.NoticeDone(1))).contains(new Finished(true));
  }

  @Test
  void whatIsSaidBeforeANoticeWasReadIsLateAndWhatNobodySaysIsAFault() {
    feedFrom(0);
    open(0, 5, 500);
    on(new FeedEvent.Stop());
    assertThat(hear(new Frame.Applied(5))).isEmpty();
    assertThatThrownBy(() -> hear(new Frame.Welcome(1, 0, false, List.of())))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("NOTICE");
  }

  @Test
  void aStartDuringTheNoticeFeedsAgain() {
    feedFrom(0);
    on(new FeedEvent.Stop());
    on(new FeedEvent.Run());
    assertThat(hear(new Frame.NoticeDone(1))).hasAtLeastOneElementOfType(Connect.class);
    connect();
  }

  @Test
  void anotherPipeOfTheSameRegionAndClusterIsNamed() {
    on(new FeedEvent.Run());
    on(new FeedEvent.Connected());
    hear(new Frame.Greeting(Opening.VERSION, RECEIVER));
    on(new FeedEvent.Claimed(RECEIVER, "older"));
    assertThat(core.health().level()).isEqualTo(Health.Level.ERROR);
    assertThat(core.health().cause()).contains("older");
  }

  @Test
  void aDivergedEpochHistoryShowsAsWarnWhileItsSessionLasts() {
    on(new FeedEvent.Run());
    connect();
    hear(new Frame.Welcome(1, 3, true, List.of()));
    assertThat(core.health().level()).isEqualTo(Health.Level.WARN);
    on(new FeedEvent.Lost("cut"));
    nowMs += 1_000;
    on(new FeedEvent.Tick());
    connect();
    hear(new Frame.Welcome(2, 9, false, List.of()));
    assertThat(core.health()).isEqualTo(Health.NORMAL);
  }

  @Test
  void aRefusedChangesetShowsAsErrorUntilItIsApplied() {
    feedFrom(0);
    open(0, 5, 500);
    hear(new Frame.Refused(Refusal.CREDENTIALS, "it lacks a privilege"));
    nowMs += 1_000;
    on(new FeedEvent.Tick());
    connect();
    hear(new Frame.Welcome(2, 0, false, List.of()));
    open(0, 5, 500);
    assertThat(core.health().level()).isEqualTo(Health.Level.ERROR);

    hear(new Frame.Applied(5));
    assertThat(core.health()).isEqualTo(Health.NORMAL);
  }

  @Test
  void aRunningPipeThatNeverConnectedIsNotConnected() {
    on(new FeedEvent.Run());
    assertThat(core.state().connected()).isFalse();
    assertThat(core.state().appliedAtMs()).isZero();

    assertThat(core.state().lastTrouble()).isNull();
  }

  private static final List<SeriesConflict> REFUSED =
      List.of(new SeriesConflict("root.a.d", "s", "INT32, not FLOAT"));

  @Test
  void refusedSeriesAreWrittenDownAndTheRestGoesOnAtOnceUnderWarn() {
    feedFrom(0);
    open(0, 5, 500);
    open(5, 9, 500);
    assertThat(hear(new Frame.Conflict(5, REFUSED)))
        .containsExactly(new Disconnect(), new FeedEffect.QuarantineSeries(5, REFUSED));
    on(new FeedEvent.Tick());
    on(new FeedEvent.QuarantineChanged(1, 0, Optional.empty(), false));
    assertThat(on(new FeedEvent.SeriesQuarantined(1))).hasOnlyElementsOfType(Connect.class);
    assertThat(core.health().level()).isEqualTo(Health.Level.WARN);
    connect();
    hear(new Frame.Welcome(100, 0, false, List.of()));
    open(0, 5, 400);
    hear(new Frame.Applied(5));
    assertThat(core.position()).isEqualTo(5);
    assertThat(core.health().level()).as("while it is held back").isEqualTo(Health.Level.WARN);
    assertThat(core.health().cause()).contains("1 series held back");
    on(new FeedEvent.QuarantineChanged(0, 0, Optional.empty(), false));
    assertThat(core.health()).isEqualTo(Health.NORMAL);
  }

  @Test
  void whatIsLeftOutAlreadyAndRefusedAgainIsTriedWithGrowingDelays() {
    feedFrom(0);
    open(0, 5, 500);
    hear(new Frame.Conflict(5, REFUSED));
    assertThat(on(new FeedEvent.SeriesQuarantined(0))).doesNotHaveAnyElementsOfTypes(Connect.class);
    assertThat(core.health().cause()).contains("root.a.d.s: INT32, not FLOAT");
    nowMs += 150;
    assertThat(on(new FeedEvent.Tick())).hasOnlyElementsOfType(Connect.class);
  }

  @Test
  void withoutAnythingWrittenDownNothingIsLeftOut() {
    feedFrom(0);
    open(0, 5, 500);
    hear(new Frame.Conflict(5, REFUSED));
    on(new FeedEvent.QuarantineFailed("no leader"));
    assertThat(core.health().cause()).contains("no leader");
    assertThat(core.position()).isZero();
  }

  @Test
  void aPipeThatIsStoppedWhileSeriesAreWrittenDownTellsItsReceiverThen() {
    feedFrom(0);
    open(0, 5, 500);
    hear(new Frame.Conflict(5, REFUSED));
    assertThat(on(new FeedEvent.Stop())).isEmpty();
    assertThat(on(new FeedEvent.SeriesQuarantined(1))).hasOnlyElementsOfType(Connect.class);
    on(new FeedEvent.Connected());
    assertThat(hear(new Frame.Greeting(Opening.VERSION, RECEIVER)))
        .containsExactly(new SendNotice(Frame.Notice.What.STOP));
  }

  private static OpenNext openNext(long token, long index, long appliedTo) {
    return new OpenNext(
        token,
        index,
        appliedTo,
        RowWindow.CHANGESET_POINTS_MIN,
        0,
        new SendTurns.Turn(SendTurns.NO_SLICE, 8 << 10));
  }

  @Test
  void aDroppedPipeGivesUpWhenItIsRefused() {
    on(new FeedEvent.Drop());
    on(new FeedEvent.Connected());
    assertThat(hear(new Frame.Refused(Refusal.WHITE_LIST, "no")))
        .containsExactly(new Disconnect(), new Finished(true));
    nowMs += 1_000_000;
    assertThat(on(new FeedEvent.Tick())).isEmpty();
  }
}

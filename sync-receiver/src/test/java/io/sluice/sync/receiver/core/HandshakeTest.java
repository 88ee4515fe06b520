package io.sluice.sync.receiver.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.sync.receiver.core.SessionPositions.Announcement;
import io.sluice.sync.receiver.core.SessionPositions.Step;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The rules one by one; how they play together is the simulation's to show. */
class HandshakeTest {
  private static final UUID ONE = new UUID(0, 1);
  private static final UUID TWO = new UUID(0, 2);
  private static final List<UUID> TARGETS = List.of(ONE, TWO);
  private static final EpochHistory EPOCH_HISTORY = EpochHistory.EMPTY.with(1, 77).with(50, 78);

  private static AppliedPosition record(long pipe, long epoch, long index) {
    return new AppliedPosition(pipe, epoch, index);
  }

  private static SourceCheckpoint checkpoint(
      long pipe, long position, Map<UUID, AppliedPosition> last) {
    return checkpoint(pipe, position, 0, last);
  }

  private static SourceCheckpoint checkpoint(
      long pipe, long position, long cutBy, Map<UUID, AppliedPosition> last) {
    return new SourceCheckpoint(
        new Source(ONE, TWO),
        9,
        pipe,
        position,
        cutBy,
        EPOCH_HISTORY,
        TARGETS,
        last,
        new SourceCheckpoint.PipeFacts("p", 0, "a", "root.a", true));
  }

  private static Handshake.Start start(
      Timeline timeline, SourceCheckpoint checkpoint, Map<UUID, AppliedPosition> applied) {
    return (Handshake.Start) Handshake.decide(timeline, checkpoint, TARGETS, applied);
  }

  private static Timeline now(long pipe) {
    return new Timeline(pipe, EPOCH_HISTORY, 100);
  }

  @Test
  void withoutACheckpointItStartsAtZero() {
    var applied = Map.of(ONE, record(1, 77, 30));
    assertThat(start(now(1), null, applied).position()).isZero();
  }

  @Test
  void itGoesOnAtTheCheckpointsPosition() {
    var applied = Map.of(ONE, record(1, 77, 40), TWO, record(1, 77, 30));
    Handshake.Start start = start(now(1), checkpoint(1, 30, applied), applied);
    assertThat(start.position()).isEqualTo(30);
    assertThat(start.diverged()).isFalse();
  }

  /** It would send again what has been deleted since. Found by the simulation of both clusters. */
  @Test
  void aLeaderThatHasASuccessorIsRefused() {
    var applied = Map.of(ONE, record(1, 78, 60), TWO, record(1, 77, 30));
    Timeline before = new Timeline(1, EpochHistory.EMPTY.with(1, 77), 49);
    assertThat(Handshake.decide(before, checkpoint(1, 60, applied), TARGETS, applied))
        .isInstanceOf(Handshake.Deposed.class);
    Timeline restored = new Timeline(1, before.epochs().with(41, 99), 45);
    assertThat(start(restored, checkpoint(1, 60, applied), applied).diverged()).isTrue();
  }

  @Test
  void theSameTargetsInAnotherOrderAreTheSameTargets() {
    var applied = Map.of(ONE, record(1, 77, 40), TWO, record(1, 77, 30));
    Handshake decided =
        Handshake.decide(now(1), checkpoint(1, 30, applied), List.of(TWO, ONE), applied);
    assertThat(((Handshake.Start) decided).position()).isEqualTo(30);
  }

  @Test
  void aLowerPipeNumberIsRefused() {
    assertThat(Handshake.decide(now(1), checkpoint(2, 30, Map.of()), TARGETS, Map.of()))
        .isEqualTo(new Handshake.OldPipe(2));
  }

  /** The new pipe may have another start time: what the old one shipped says nothing. */
  @Test
  void aNewPipeNumberStartsAtZeroAndNothingIsCovered() {
    var applied = Map.of(ONE, record(1, 77, 30), TWO, record(1, 77, 30));
    Handshake.Start start = start(now(2), checkpoint(1, 30, applied), applied);
    assertThat(start.position()).isZero();
    SessionPositions positions = new SessionPositions(now(2), start);
    assertThat(positions.plan(20, Set.of(ONE)))
        .containsExactly(new Step(ONE, record(1, 77, 30), record(2, 77, 20)));
  }

  @Test
  void otherTargetRegionsStartAtZero() {
    SourceCheckpoint checkpoint = checkpoint(1, 30, Map.of());
    var decided = Handshake.decide(now(1), checkpoint, List.of(ONE, new UUID(0, 3)), Map.of());
    assertThat(((Handshake.Start) decided).position()).isZero();
  }

  @Test
  void aTargetThatLostItsRecordPullsTheStartBack() {
    var known = Map.of(ONE, record(1, 77, 40), TWO, record(1, 77, 30));
    var restored = Map.of(ONE, record(1, 77, 10), TWO, record(1, 77, 30));
    assertThat(start(now(1), checkpoint(1, 30, known), restored).position()).isEqualTo(10);
    assertThat(start(now(1), checkpoint(1, 30, known), Map.of(TWO, record(1, 77, 30))).position())
        .isZero();
  }

  @Test
  void aTargetAheadOfTheCheckpointIsNotAskedToDoItAgain() {
    var known = Map.of(ONE, record(1, 77, 20));
    var ahead = Map.of(ONE, record(1, 77, 40));
    Handshake.Start start = start(now(1), checkpoint(1, 20, known), ahead);
    SessionPositions positions = new SessionPositions(now(1), start);
    assertThat(positions.plan(40, Set.of(ONE))).isEmpty();
    assertThat(positions.position()).isEqualTo(40);
  }

  /**
   * Of the log that diverged, a deletion may have been applied, which the restored sender never
   * made. Found by the simulation, and seen to fail there without it.
   */
  @Test
  void aDeletionOfALostLogBeginsAnew() {
    var timeline = new Timeline(1, EpochHistory.EMPTY.with(1, 77).with(21, 90), 60);
    var applied = Map.of(ONE, new AppliedPosition(1, 77, 40, 30));
    assertThat(start(timeline, checkpoint(1, 40, applied), applied).position()).isZero();
    // One target was ahead of the position.
    var ahead = Map.of(ONE, new AppliedPosition(1, 77, 40, 30), TWO, record(1, 77, 15));
    assertThat(start(timeline, checkpoint(1, 15, ahead), ahead).position()).isZero();
    // The same leader's, who went on there after the copy was made.
    var going = new Timeline(1, EPOCH_HISTORY.with(71, 90), 75);
    var lost = Map.of(ONE, new AppliedPosition(1, 78, 80, 80));
    assertThat(start(going, checkpoint(1, 60, lost), lost).position()).isZero();
    // Both logs have the last deletion.
    var shared = Map.of(ONE, new AppliedPosition(1, 77, 40, 10));
    assertThat(start(timeline, checkpoint(1, 40, 10, shared), shared).position()).isEqualTo(20);
    // Nothing of the other log has been applied.
    var behind = Map.of(ONE, record(1, 77, 20), TWO, record(1, 77, 15));
    assertThat(start(timeline, checkpoint(1, 15, behind), behind).position()).isEqualTo(15);
  }

  /**
   * A deletion that the restored sender never made had been applied before its file was sent. Found
   * by the simulation, and seen to fail there without it.
   */
  @Test
  void whatWasCutByALostEntryIsSentAgain() {
    var timeline = new Timeline(1, EpochHistory.EMPTY.with(1, 77).with(21, 90), 60);
    var cut = Map.of(ONE, new AppliedPosition(1, 77, 10, 40));
    Handshake.Start start = start(timeline, checkpoint(1, 10, cut), cut);
    assertThat(start.position()).isZero();
    SessionPositions positions = new SessionPositions(timeline, start);
    assertThat(positions.plan(10, Set.of(ONE)))
        .containsExactly(new Step(ONE, cut.get(ONE), record(1, 77, 10)));
    // Quarantined: without deletions too, and on the same leader's log.
    var going = new Timeline(1, EPOCH_HISTORY.with(71, 90), 75);
    var held = Map.of(ONE, new AppliedPosition(1, 78, 60, 80));
    assertThat(start(going, checkpoint(1, 60, held), held).position()).isZero();
    var before = Map.of(ONE, new AppliedPosition(1, 78, 60, 70));
    assertThat(start(going, checkpoint(1, 60, before), before).position()).isEqualTo(60);
  }

  /** Of a file nothing was left, so that no target has an applied position of it. */
  @Test
  void aPositionThatPassedWhatALostEntryCutIsNotBelieved() {
    var timeline = new Timeline(1, EpochHistory.EMPTY.with(1, 77).with(21, 90), 60);
    Handshake.Start start = start(now(1), null, Map.of());
    SessionPositions positions = new SessionPositions(now(1), start);
    positions.cutBy(40);
    assertThat(positions.plan(10, Set.of())).isEmpty();
    assertThat(positions.position()).isEqualTo(10);
    SourceCheckpoint passed = checkpoint(1, 10, positions.cutBy(), Map.of());
    assertThat(start(timeline, passed, Map.of()).position()).isZero();
    Timeline goesOn = new Timeline(1, EPOCH_HISTORY, 100);
    assertThat(start(goesOn, passed, Map.of()).position()).isEqualTo(10);
    assertThat(start(goesOn, passed, Map.of()).cutBy()).isEqualTo(40);
  }

  /**
   * A target's next applied position, of a changeset that is not cut, still says by what one before
   * it was.
   */
  @Test
  void whatCutOneChangesetIsToldWithAllThatFollow() {
    SessionPositions positions = new SessionPositions(now(1), start(now(1), null, Map.of()));
    positions.cutBy(60);
    assertThat(positions.plan(10, Set.of(ONE)))
        .containsExactly(new Step(ONE, null, new AppliedPosition(1, 78, 10, 60)));
    positions.cutBy(0);
    assertThat(positions.plan(20, Set.of(TWO)))
        .containsExactly(new Step(TWO, null, new AppliedPosition(1, 78, 20, 60)));
  }

  @Test
  void aDivergedEpochHistoryPullsTheStartBackToWhereItDiverged() {
    EpochHistory restored = EpochHistory.EMPTY.with(1, 77).with(21, 90);
    var applied = Map.of(ONE, record(1, 77, 40));
    Handshake.Start start =
        start(new Timeline(1, restored, 60), checkpoint(1, 40, applied), applied);
    assertThat(start.position()).isEqualTo(20);
    assertThat(start.diverged()).isTrue();
    SessionPositions positions = new SessionPositions(new Timeline(1, restored, 60), start);
    assertThat(positions.plan(25, Set.of(ONE)))
        .as("the record speaks of another log")
        .containsExactly(new Step(ONE, record(1, 77, 40), record(1, 90, 25)));
  }

  @Test
  void aLogShorterThanTheCheckpointSaysParts() {
    var applied = Map.of(ONE, record(1, 78, 60));
    Timeline shorter = new Timeline(1, EpochHistory.EMPTY.with(1, 77).with(31, 90), 31);
    Handshake.Start start = start(shorter, checkpoint(1, 60, applied), applied);
    assertThat(start.position()).isEqualTo(30);
    assertThat(start.diverged()).isTrue();
  }

  /**
   * It would bring the position back. Found by the simulation, and seen to fail there without it.
   */
  @Test
  void aHelloThatItsOwnLeaderHasOvertakenIsRefused() {
    Timeline before = new Timeline(1, EPOCH_HISTORY, 55);
    var applied = Map.of(ONE, record(1, 78, 60));
    assertThat(Handshake.decide(before, checkpoint(1, 50, Map.of()), TARGETS, applied))
        .isInstanceOf(Handshake.Overtaken.class);
    assertThat(Handshake.decide(before, checkpoint(1, 60, Map.of()), TARGETS, Map.of()))
        .isInstanceOf(Handshake.Overtaken.class);
    assertThat(Handshake.decide(before, checkpoint(1, 50, 60, Map.of()), TARGETS, Map.of()))
        .isInstanceOf(Handshake.Overtaken.class);
    // What is on another log says nothing of this one.
    var foreign = Map.of(ONE, record(1, 99, 60));
    assertThat(Handshake.decide(before, checkpoint(1, 50, Map.of()), TARGETS, foreign))
        .isInstanceOf(Handshake.Start.class);
  }

  @Test
  void thePositionWaitsForEveryTargetOfEveryChangesetBefore() {
    Handshake.Start start = start(now(1), null, Map.of());
    SessionPositions positions = new SessionPositions(now(1), start);
    List<Step> first = positions.plan(10, Set.of(ONE, TWO));
    List<Step> second = positions.plan(20, Set.of(ONE));
    positions.applied(second.get(0));
    positions.applied(first.get(0));
    assertThat(positions.position()).isZero();
    positions.applied(first.get(1));
    assertThat(positions.position()).isEqualTo(20);
    assertThat(positions.last().get(ONE).index()).as("never back").isEqualTo(20);
  }

  @Test
  void gapsAndForeignEpochHistoriesAreNotTaken() {
    Handshake.Start start = start(now(1), null, Map.of());
    SessionPositions positions = new SessionPositions(now(1), start);
    assertThat(positions.announce(5, 10, 77)).isEqualTo(Announcement.OUT_OF_ORDER);
    assertThat(positions.announce(0, 10, 5)).isEqualTo(Announcement.OTHER_EPOCH_HISTORY);
    assertThat(positions.announce(0, 10, 77)).isEqualTo(Announcement.WELCOME);
    assertThat(positions.announce(0, 10, 77)).isEqualTo(Announcement.OUT_OF_ORDER);
    assertThat(positions.announce(3, 60, 78)).as("merged").isEqualTo(Announcement.WELCOME);
  }

  @Test
  void aDroppedPipeIsToldAndOthersStartFromNothing() {
    var applied = Map.of(ONE, AppliedPosition.dropped(2));
    assertThat(Handshake.decide(now(2), null, TARGETS, applied))
        .isEqualTo(new Handshake.Dropped(2));
    for (long other : new long[] {1, 3}) {
      Handshake.Start start = start(now(other), null, applied);
      assertThat(start.position()).isZero();
      assertThat(start.positions()).as("the first piece expects the mark").isEqualTo(applied);
    }
  }
}

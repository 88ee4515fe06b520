package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.core.FeedEffect.OpenNext;
import io.sluice.sync.sender.core.link.SendTurns;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RangeFlowTest {
  private final List<FeedEffect> effects = new ArrayList<>();
  private final RangeFlow flow = new RangeFlow(4, new SendTurns(), effects);

  private OpenNext wanted() {
    return effects.stream()
        .filter(OpenNext.class::isInstance)
        .map(OpenNext.class::cast)
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  private void sendRows(long end, long bytes) {

    List<Frame.FromSender> frames = List.of(new Frame.Passed(wanted().index(), end, 1));
    flow.openedRows(
        new FeedEvent.OpenedRows(wanted().token(), end, 0, Route.HERE, frames, bytes, 0), 0);
  }

  /** Returns the token of the file. */
  private long announceFile(long end) {
    long token = wanted().token();
    flow.opened(
        new FeedEvent.Opened(token, 0, end, 1, 0, Route.HERE, 50_000, 0, Frame.Content.POINTS), 0);
    return token;
  }

  private void reconnect(long start) {
    flow.end();
    flow.begin(start, 0);
  }

  @Test
  void interruptedRowsAreRepeatedInSmallStepsUntilTheyHavePassed() {
    flow.begin(0, 0);
    sendRows(100, 50_000);

    reconnect(0);
    assertThat(wanted().rowPoints()).isEqualTo(RowWindow.REPEATED_CHANGESET_POINTS);
    sendRows(60, 4_000);
    reconnect(60);
    assertThat(wanted().rowPoints()).isEqualTo(RowWindow.REPEATED_CHANGESET_POINTS);
    assertThat(wanted().fileEnd()).isZero();
    sendRows(100, 4_000);
    assertThat(wanted().rowPoints()).isEqualTo(RowWindow.CHANGESET_POINTS_MIN);
  }

  @Test
  void aStepThatIsStillTooLargeGoesAsAFile() {
    flow.begin(0, 0);
    sendRows(100, 160_000);
    reconnect(0);
    assertThat(wanted().fileEnd()).isZero();
    sendRows(40, 60_000);

    reconnect(0);
    assertThat(wanted().fileEnd()).isEqualTo(40);
    announceFile(40);
    reconnect(0);
    assertThat(wanted().fileEnd()).isEqualTo(40);
  }

  @Test
  void aStepThatHasGrownSinceTheInterruptionGoesAsAFileToo() {
    flow.begin(0, 0);
    sendRows(1, 60_000);
    reconnect(0);
    sendRows(2, 60_010);

    reconnect(0);

    assertThat(wanted().fileEnd()).isEqualTo(2);
  }

  @Test
  void rowsDoNotTakeTheLinkFromAFileBeforeThem() {
    flow.begin(0, 0);
    long file = announceFile(10);
    sendRows(20, 1_000);
    FeedEffect rows = new FeedEffect.Send(new Frame.Passed(10, 20, 1));

    flow.accepted(new Frame.FileAccept(10, 0), 0);
    assertThat(effects).doesNotContain(rows);
    flow.streamed(file, 0);
    assertThat(effects).containsOnlyOnce(rows);
    assertThat(wanted().index()).isEqualTo(20);
  }

  @Test
  void smallChangesetsAreRepeatedAsUsual() {
    flow.begin(0, 0);
    sendRows(100, 1_000);

    reconnect(0);

    assertThat(wanted().rowPoints()).isEqualTo(RowWindow.CHANGESET_POINTS_MIN);
  }

  @Test
  void aFileThatCannotBePreparedWaitsForTheAnnouncedOnes() {
    flow.begin(0, 0);
    announceFile(10);
    long failed = wanted().token();
    assertThat(flow.openFailed(failed)).isFalse();
    flow.lookAgain(0);
    assertThat(wanted().token()).isEqualTo(failed);

    flow.applied(10, 0);
    assertThat(wanted().index()).isEqualTo(10);
    assertThat(flow.openFailed(wanted().token())).isTrue();
  }
}

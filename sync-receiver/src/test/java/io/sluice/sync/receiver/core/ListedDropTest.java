package io.sluice.sync.receiver.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ListedDropTest {
  private static final UUID TARGET = new UUID(1, 1);
  private static final EpochHistory EPOCHS = EpochHistory.EMPTY.with(1, 77);
  private static final ListedDrop DROP = new ListedDrop(2, 50);
  private static final AppliedPosition BEFORE = new AppliedPosition(2, 77, 10);

  private static SourceCheckpoint checkpoint(long pipe, long position, AppliedPosition last) {
    return new SourceCheckpoint(
        new Source(TARGET, TARGET),
        1,
        pipe,
        position,
        0,
        EPOCHS,
        List.of(TARGET),
        Map.of(TARGET, last),
        new SourceCheckpoint.PipeFacts("p", 0, "", "root.a", true));
  }

  private static SourceState state(SourceCheckpoint checkpoint, AppliedPosition applied) {
    return new SourceState(checkpoint, SourceHistory.NONE, Map.of(TARGET, applied));
  }

  private static boolean missing(SourceCheckpoint checkpoint, AppliedPosition applied) {
    return DROP.isMissingIn(TARGET, state(checkpoint, applied));
  }

  @Test
  void dropIsMissingWhereThePositionPrecedesIt() {
    assertThat(missing(checkpoint(2, 10, BEFORE), BEFORE)).isTrue();
    assertThat(missing(checkpoint(2, 50, DROP.position(EPOCHS)), BEFORE))
        .as("older than the checkpoint's region")
        .isTrue();
    assertThat(missing(null, new AppliedPosition(1, 77, 60))).as("of an earlier pipe").isTrue();
    assertThat(missing(null, AppliedPosition.dropped(1))).isTrue();
    assertThat(missing(null, AppliedPosition.dropped(Long.MAX_VALUE))).isTrue();
  }

  @Test
  void dropIsNotMissingOnceItHasArrivedOrWithoutTheSource() {
    assertThat(DROP.isMissingIn(TARGET, SourceState.NONE)).isFalse();
    assertThat(missing(checkpoint(2, 10, BEFORE), DROP.position(EPOCHS)))
        .as("the checkpoint lags")
        .isFalse();
    assertThat(missing(checkpoint(2, 50, BEFORE), BEFORE)).as("it had no series here").isFalse();
    assertThat(missing(checkpoint(3, 10, BEFORE), BEFORE)).as("a later pipe feeds it").isFalse();
    assertThat(missing(null, AppliedPosition.dropped(2))).isFalse();
  }

  @Test
  void successorOvertakesTheDropWithItsHandshakeOrItsRows() {
    assertThat(
            DROP.isOvertakenIn(
                TARGET, new SourceState(checkpoint(2, 0, BEFORE), SourceHistory.NONE, Map.of())))
        .isTrue();
    assertThat(DROP.isOvertakenIn(TARGET, state(null, BEFORE))).isTrue();
    assertThat(DROP.isOvertakenIn(TARGET, state(null, AppliedPosition.dropped(1)))).isFalse();
    assertThat(DROP.isOvertakenIn(TARGET, SourceState.NONE)).isFalse();
  }
}

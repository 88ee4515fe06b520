package io.sluice.datanode.internal.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReceivedPipeRowsTest {
  @Test
  void clustersBehindOneAddressKeepTheirOwnRows() {
    ReceivedPipe one = row("p", 1, "nat", "root.v", PipeStatus.RUNNING).setClusterId("one");
    ReceivedPipe two = row("p", 2, "nat", "root.v", PipeStatus.STOP).setClusterId("two");
    assertThat(ReceivedPipeRows.merge(List.of(one, two, one))).containsExactly(one, two);
  }

  private static ReceivedPipe row(
      String name, long createdAtMs, String address, String database, PipeStatus status) {
    return new ReceivedPipe(name, createdAtMs, address, status, database, PipeHealth.NORMAL);
  }

  @Test
  void aPipeRunsWhileAnyOfItsSendersDoes() {
    List<ReceivedPipe> merged =
        ReceivedPipeRows.merge(
            List.of(
                row("p", 1, "a", "root.v", PipeStatus.STOP),
                row("p", 1, "a", "root.v", PipeStatus.RUNNING).setHealth(PipeHealth.WARN),
                row("p", 1, "a", "root.v", PipeStatus.STOP)));
    assertThat(merged)
        .containsExactly(row("p", 1, "a", "root.v", PipeStatus.RUNNING).setHealth(PipeHealth.WARN));
  }

  @Test
  void ofAPipeMadeAgainTheYoungerCountsWhateverItsSendersClockSaid() {
    ReceivedPipe old = row("p", 9, "a", "root.v", PipeStatus.RUNNING).setNumber(1);
    ReceivedPipe young = row("p", 2, "a", "root.v", PipeStatus.STOP).setNumber(2);
    assertThat(ReceivedPipeRows.merge(List.of(old, young))).containsExactly(young);
    assertThat(ReceivedPipeRows.merge(List.of(young, old))).containsExactly(young);
  }

  @Test
  void rowsDifferByNameAddressAndDatabaseAndComeByCreation() {
    ReceivedPipe a = row("p", 3, "a", "root.v", PipeStatus.RUNNING);
    ReceivedPipe b = row("p", 2, "b", "root.v", PipeStatus.RUNNING);
    ReceivedPipe c = row("p", 3, "a", "root.w", PipeStatus.RUNNING);
    ReceivedPipe d = row("q", 1, "a", "root.v", PipeStatus.RUNNING);
    assertThat(ReceivedPipeRows.merge(List.of(a, b, c, d))).containsExactly(d, b, a, c);
  }

  /** RUNNING NORMAL of a sender that is turned away at the door would not be the truth. */
  @Test
  void aRunningPipeWhoseSenderIsRefusedIsInTrouble() {
    assertThat(ReceivedPipeRows.of(checkpoint(true), false).getHealth())
        .isEqualTo(PipeHealth.NORMAL);
    assertThat(ReceivedPipeRows.of(checkpoint(true), true).getHealth()).isEqualTo(PipeHealth.ERROR);
    assertThat(ReceivedPipeRows.of(checkpoint(false), true).getHealth())
        .isEqualTo(PipeHealth.NORMAL);
  }

  private static SourceCheckpoint checkpoint(boolean running) {
    return new SourceCheckpoint(
        new Source(new UUID(1, 1), new UUID(2, 2)),
        7,
        1,
        0,
        0,
        EpochHistory.EMPTY,
        List.of(),
        Map.of(),
        new SourceCheckpoint.PipeFacts("p", 5, "10.0.0.7", "root.v", running));
  }
}

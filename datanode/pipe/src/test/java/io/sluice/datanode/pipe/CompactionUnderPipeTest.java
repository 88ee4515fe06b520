package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Simulates twelve hours of slow writing, with a seal every two minutes, through a real pipe and
 * without waiting.
 */
@Tag("pipes")
class CompactionUnderPipeTest extends ConnectedClusters {
  private static final int SEALS = 12 * 30;
  private static final int FILES_MAX = 64;

  /** Limit once all merges are done, which they are long before the next seal. */
  private static final int FILES_SETTLED_MAX = FILES_MAX - 12;

  /**
   * Seals that may be pending at the same time. Less than the difference of both limits, so that a
   * busy machine does not exceed them.
   */
  private static final int SEALS_UNDER_WAY_MAX = 8;

  private static final String DEVICE = "root.x.d";

  private enum Middle {
    RUNNING,
    STOPPED,
    RECEIVER_AWAY,
    SENDER_RESTARTED_AND_RECEIVER_AWAY
  }

  CompactionUnderPipeTest() {
    super(1, 1);
    syncDeletions = true;
  }

  /** Confirms the pipe tables of both nodes. */
  private void confirm() {
    for (PipeNode node : List.of(edge, cloud)) {
      node.pipes().control().heard(node.pipes().control().tableVersion());
    }
  }

  @ParameterizedTest
  @EnumSource(Middle.class)
  void filesStayFewOnBothSidesAndTheSamePointsArrive(Middle middle) throws Exception {
    run(1);
    boolean apart = false;
    for (int seal = 0; seal < SEALS; seal++) {
      confirm();
      write(seal);
      assertFew(edge);
      settle(edge);
      if (!apart && seal % SEALS_UNDER_WAY_MAX == 0) {
        awaitEqual();
        assertFew(cloud);
        settle(cloud);
      }
      if (seal == SEALS / 4) {
        apart = begin(middle);
      } else if (seal == SEALS * 3 / 4) {
        end(middle);
        apart = false;
        // Everything it missed arrives at once.
        awaitEqual();
        settle(cloud);
      }
    }
    awaitEqual();
    confirm();
    settle(edge);
    settle(cloud);
    assertThat(cloud.points()).isEqualTo(edge.points());
  }

  private void write(int seal) throws Exception {
    edge.write(row(DEVICE, "s", seal, seal), DEVICE);
    edge.write(row(DEVICE, "s", seal / 2, -seal), DEVICE);
    if (seal % 9 == 8) {
      edge.write(
          new LogEntry.DeleteData(
              List.of(PathPattern.parse(DEVICE + ".s")), new TimeRange(seal - 3, seal - 2)),
          DEVICE);
    }
    edge.flush();
  }

  private static void assertFew(PipeNode node) {
    for (LocalRegion region : node.regions()) {
      assertThat(region.figures().files()).isLessThanOrEqualTo(FILES_MAX);
    }
  }

  private static void settle(PipeNode node) {
    for (LocalRegion region : node.regions()) {
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(5))
          .until(() -> region.figures().files() <= FILES_SETTLED_MAX);
    }
  }

  /** Returns whether nothing is sent until the end. */
  private boolean begin(Middle middle) throws Exception {
    switch (middle) {
      case RUNNING -> {
        return false;
      }
      case STOPPED -> operate(PipeOperation.STOP, 1);
      case RECEIVER_AWAY -> cloud.stop();
      case SENDER_RESTARTED_AND_RECEIVER_AWAY -> {
        cloud.stop();
        edge.stop();
        edge.start();
      }
    }
    return true;
  }

  private void end(Middle middle) throws Exception {
    switch (middle) {
      case RUNNING -> {}
      case STOPPED -> operate(PipeOperation.START, 1);
      case RECEIVER_AWAY, SENDER_RESTARTED_AND_RECEIVER_AWAY -> cloud.start();
    }
  }
}

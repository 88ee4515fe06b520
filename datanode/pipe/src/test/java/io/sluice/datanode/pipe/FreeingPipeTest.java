package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.PipeOperation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An edge whose sink has no attributes lacks space, and asks a real receiver what it holds. */
@Tag("pipes")
class FreeingPipeTest extends ConnectedClusters {
  private static final String PUMP = "root.plant.pump";
  private static final String FAN = "root.plant.fan";
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  private final long nowMs = System.currentTimeMillis();
  private volatile boolean full;

  FreeingPipeTest() {
    super(1, 1);
  }

  @BeforeEach
  void startPipe() throws Exception {
    run(1);
  }

  /** Delivers a file whose only point has its age as its value. */
  private void deliver(String device, long days) throws Exception {
    edge.write(row(device, "s", nowMs - days * DAY_MS, days), device);
    edge.flush();
    awaitEqual();
    until(
        () ->
            edge.pipes().sender().shipped(edge.regions().getFirst().id()).getFirst().position()
                >= edge.regions().getFirst().image().files().getLast().end());
  }

  private void watch(String... senders) {
    edge.confirmPipes();
    edge.pipes().delivered().sendersListed(List.of(senders));
    edge.pipes().delivered().watch(List.of(folder), total -> full ? 2 * total : 0);
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(PATIENCE).until(condition);
  }

  private void awaitKept(String cause, String... days) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              edge.confirmPipes();
              assertThat(edge.pipes().delivered().isExhausted()).isTrue();
              assertThat(edge.pipes().delivered().explanation()).contains(cause);
              assertThat(edge.points().values()).containsExactlyInAnyOrder(days);
            });
  }

  /** A cloud at feature level 5 speaks a protocol without HOLDINGS. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void pointsStayThatATtlSetAfterTheDeliveryHides(boolean olderCloud) throws Exception {
    if (olderCloud) {
      cloud.restartAtLevel(5);
    }
    deliver(PUMP, 50);
    deliver(FAN, 49);
    deliver(PUMP, 20);
    deliver(FAN, 19);
    deliver(FAN, 5);
    cloud.setTtl("root.plant", 30 * DAY_MS);
    cloud.setTtlRules(Map.of(FAN, 10 * DAY_MS));
    full = true;
    watch();

    awaitKept("has expired or lost them", "50", "49", "19");
  }

  @Test
  void pointsStayThatTheCloudHasRemovedUnderAFormerTtl() throws Exception {
    deliver(PUMP, 50);
    cloud.flush();
    deliver(PUMP, 20);
    cloud.flush();
    cloud.confirmPipes();
    cloud.setTtl("root.plant", 30 * DAY_MS);
    until(
        () -> {
          cloud.regions().getFirst().lookForMerges();
          return cloud.regions().getFirst().expiredPoints().ofAny() > Long.MIN_VALUE;
        });
    cloud.setTtl("root.plant", 0);
    full = true;
    watch();

    awaitKept("", "50");
  }

  @Test
  void aStoppedPipeLearnsThatTheCloudWasRestored() throws Exception {
    deliver(PUMP, 50);
    until(() -> cloudCheckpoint() >= edge.regions().getFirst().image().files().getLast().end());
    Path backup = folder.resolve("backup");
    cloud.backUp(backup);
    deliver(PUMP, 40);
    deliver(PUMP, 30);
    operate(PipeOperation.STOP, 1);
    cloud.restore(backup);
    full = true;
    watch();
    awaitKept("has lost its points", "40", "30");

    operate(PipeOperation.START, 1);
    awaitKept("");
    assertThat(cloud.points().values()).containsExactlyInAnyOrder("50", "40", "30");
  }

  private long cloudCheckpoint() {
    return cloud.regions().getFirst().image().checkpoints().values().iterator().next().position();
  }

  @Test
  void theLastReportHoldsDuringAnOutageAndAfterARestart() throws Exception {
    deliver(PUMP, 50);
    deliver(PUMP, 20);
    cloud.setTtl("root.plant", 30 * DAY_MS);
    until(() -> cloudCheckpoint() >= edge.regions().getFirst().image().files().getLast().end());
    watch();
    Path positions = edge.folder.resolve("sync/positions");
    until(
        () ->
            Files.exists(positions) && Files.readAllLines(positions).get(1).split(" ").length > 5);
    cloud.stop();
    edge.stop();
    edge.start();
    full = true;
    watch();

    awaitKept("has expired or lost them", "50");
  }

  @Test
  void aClusterFreesNothingUntilItsSendersAreGone() throws Exception {
    deliver(PUMP, 50);
    full = true;
    watch(UUID.randomUUID().toString());
    awaitKept("also receives pipes", "50");

    edge.pipes().delivered().sendersListed(List.of());
    awaitKept("");
  }

  @Test
  void theTagChangesOnlyWithTheTtlsBelowItsPath() throws Exception {
    deliver(PUMP, 1);
    assertThat(cloud.targets().retentionTag("root")).isZero();
    cloud.setTtl("root.plant", 30 * DAY_MS);
    long tag = cloud.targets().retentionTag(PUMP);
    assertThat(tag).isNotZero();
    assertThat(cloud.targets().retentionTag("root.plant2")).isZero();
    cloud.setTtlRules(Map.of(FAN + ".**", DAY_MS));
    assertThat(cloud.targets().retentionTag(PUMP)).isEqualTo(tag);
    assertThat(cloud.targets().retentionTag("root")).isNotIn(0L, tag);
  }
}

package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeReport;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.datanode.verify.RegionReport;
import io.sluice.datanode.verify.RowDifference;
import io.sluice.storage.region.compact.PipeFloor;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes to the same series and timestamp at both ends of a pair of pipes. */
@Tag("pipes")
class TwoWayPipesTest extends ConnectedClusters {
  private static final String DEVICE = "root.plant.d";
  private static final String POINT = DEVICE + ".setpoint 1";

  TwoWayPipesTest() {
    super(1, 1);
  }

  private void runBothPipes() throws Exception {
    run(1);
    PipeSinkInfo sink = new PipeSinkInfo("s", "IoTDB", "127.0.0.1", edge.clientPort(), 0);
    PipeInfo back =
        new PipeInfo("back", 1, sink, 5_000, Long.MIN_VALUE, false, PipeStatus.RUNNING)
            .setChangedAt(1);
    cloud.pipes().control().operate(PipeOperation.START, back);
  }

  private static void write(PipeNode node, long time, long value) throws Exception {
    node.write(row(DEVICE, "setpoint", time, value), DEVICE);
  }

  private void swapValues() throws Exception {
    write(edge, 1, 10);
    write(cloud, 1, 20);
    runBothPipes();
    awaitWarning(edge);
    awaitWarning(cloud);
    assertThat(edge.points()).containsEntry(POINT, "20");
    assertThat(cloud.points()).containsEntry(POINT, "10");
  }

  private static PipeReport report(PipeNode node) {
    return node.pipes().control().reports().get(0);
  }

  private static void awaitWarning(PipeNode node) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(report(node).getCause())
                    .startsWith(
                        "DIVERGED: root.plant.d.setpoint was written at both ends for timestamp 1"));
    assertThat(report(node).getHealth()).isEqualTo(PipeHealth.WARN);
  }

  /** Waits until both ends have checked every received file and found nothing. */
  private void awaitCheckedAndNormal() {
    for (PipeNode node : List.of(edge, cloud)) {
      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () -> {
                PipeFloor floor = floor(node);
                assertThat(floor.position())
                    .isGreaterThanOrEqualTo(node.regions().get(0).image().lastDataIndex());
                assertThat(floor.unmerged()).isEmpty();
                assertThat(report(node).getHealth()).isEqualTo(PipeHealth.NORMAL);
              });
    }
  }

  private static PipeFloor floor(PipeNode node) {
    node.confirmPipes();
    return node.pipes().floors().of(node.regions().get(0).id()).orElseThrow().get(0);
  }

  @Test
  void swappedValuesAreReportedUntilTheyAreRepaired() throws Exception {
    swapValues();

    List<RegionReport> reports =
        onEachRegionOfTheEdge(
            (region, database) ->
                edge.verifier().repair(verified(Long.MIN_VALUE), region, database));

    assertThat(reports.get(0).differences()).extracting(RowDifference::changed).containsExactly(1L);
    assertThat(cloud.points()).containsEntry(POINT, "20");
    awaitCheckedAndNormal();
  }

  @Test
  void warningSurvivesMergesAndARestartAndEndsWithANewWrite() throws Exception {
    swapValues();
    int files = 12;
    for (int time = 2; time < files; time++) {
      write(edge, time, time);
      edge.flush();
    }
    await().atMost(PATIENCE).until(() -> cloud.points().size() == files - 1);
    edge.confirmPipes();
    await().atMost(PATIENCE).until(() -> edge.regions().get(0).figures().files() < files);

    edge.stop();
    edge.start();

    awaitWarning(edge);
    write(cloud, 1, 30);
    awaitEqual();
    awaitCheckedAndNormal();
  }

  @Test
  void overwritingADeliveredValueIsNoConflict() throws Exception {
    runBothPipes();
    write(edge, 1, 10);
    awaitEqual();

    write(cloud, 1, 20);

    awaitEqual();
    awaitCheckedAndNormal();
  }
}

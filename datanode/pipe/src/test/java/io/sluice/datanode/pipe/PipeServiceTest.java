package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.spec;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeReport;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeTable;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two clusters of one DataNode each: real regions, real TsFiles, a real pipe between them. */
@Tag("pipes")
class PipeServiceTest extends ConnectedClusters {

  PipeServiceTest() {
    super(2, 3);
  }

  private void writeSome(long firstTime) throws Exception {
    for (int device = 0; device < 8; device++) {
      String name = "root.vehicle.d" + device;
      edge.write(tablet(name, firstTime, 500, 3), name);
      edge.write(row("root.ship.x" + device, "speed", firstTime, 7), "root.ship.x" + device);
    }
  }

  private List<SourceCheckpoint> checkpoints() {
    return cloud.regions().stream()
        .flatMap(region -> region.image().checkpoints().values().stream())
        .toList();
  }

  @Test
  void historyAndRowsWithoutFlushArriveInEveryRegionOfTheReceiver() throws Exception {
    writeSome(1_000);
    edge.flush();
    writeSome(5_000);
    run(1);
    awaitEqual();
    assertThat(edge.points()).hasSize(2 * 8 * (500 * 3 + 1));
    edge.write(row("root.later.d", "s", 1, 1), "root.later.d");
    awaitEqual();
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(edge.pipes().control().reports())
                    .containsExactly(
                        new PipeReport(1, PipeHealth.NORMAL, "").setFindings(List.of())));
    assertThat(checkpoints()).extracting(checkpoint -> checkpoint.pipe().name()).containsOnly("p1");
  }

  @Test
  void theStartTimeCutsExactlyAndDeletedRowsAreNotSent() throws Exception {
    syncDeletions = true;
    writeSome(1_000);
    edge.flush();
    for (LocalRegion region : edge.regions()) {
      if (region.database().equals("root.vehicle")) {
        region
            .propose(
                new LogEntry.DeleteData(
                    List.of(PathPattern.parse("root.vehicle.*.s1")), new TimeRange(1_300, 1_350)))
            .get();
      }
    }
    run(1, 1_200);
    Map<String, String> expected = new TreeMap<>(edge.points());
    expected.keySet().removeIf(key -> Long.parseLong(key.substring(key.indexOf(' ') + 1)) < 1_200);
    assertThat(expected).hasSize(8 * (300 * 3 - 51));
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(cloud.points()).isEqualTo(expected));
  }

  @Test
  void aRestartOfEitherNodeResumesThePipe() throws Exception {
    run(1);
    writeSome(1_000);
    awaitEqual();
    cloud.stop();
    writeSome(2_000);
    edge.stop();
    edge.start();
    writeSome(3_000);
    cloud.start();
    awaitEqual();
    edge.stop();
    edge.start();
    writeSome(4_000);
    awaitEqual();
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(edge.pipes().control().reports())
                    .containsExactly(
                        new PipeReport(1, PipeHealth.NORMAL, "").setFindings(List.of())));
  }

  @Test
  void stopAndDropShowAtTheReceiverAndLateCommandsChangeNothing() throws Exception {
    run(1);
    writeSome(1_000);
    awaitEqual();
    PipeInfo stopped = operate(PipeOperation.STOP, 1);
    await().atMost(PATIENCE).until(() -> checkpoints().stream().noneMatch(l -> l.pipe().running()));
    PipeInfo late = new PipeInfo(stopped).setStatus(PipeStatus.RUNNING).setChangedAt(1);
    edge.pipes().control().operate(PipeOperation.START, late);
    assertThat(edge.pipes().control().reports()).isEmpty();
    operate(PipeOperation.DROP, 1);
    await().atMost(PATIENCE).until(() -> checkpoints().isEmpty());
    // The table from before the drop also arrives late; the next one confirms the drop.
    edge.pipes().control().replace(new PipeTable(2, List.of(late)));
    assertThat(edge.pipes().control().reports()).isEmpty();
    edge.pipes().control().replace(new PipeTable(++tableVersion, List.of()));
    assertThat(edge.pipes().control().tableVersion()).isEqualTo(tableVersion);
    edge.stop();
    edge.start();
    assertThat(edge.pipes().control().reports()).isEmpty();
  }

  /** Fails if the sender forgets the drop when it restarts. */
  @Test
  void aReceiverThatWasAwayIsToldOfADropAlsoAfterTheSendersRestart() throws Exception {
    run(1);
    writeSome(1_000);
    awaitEqual();
    cloud.stop();
    operate(PipeOperation.DROP, 1);
    edge.pipes().control().replace(new PipeTable(++tableVersion, List.of()));
    edge.stop();
    edge.start();
    assertThat(edge.pipes().control().reports()).isEmpty();
    cloud.start();
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(checkpoints()).isEmpty());
    await().atMost(PATIENCE).until(() -> edge.untoldDrops() == 0);
  }

  private static void deleteData(PipeNode node, String pattern, long first, long last)
      throws Exception {
    for (LocalRegion region : node.regions()) {
      region
          .propose(
              new LogEntry.DeleteData(
                  List.of(PathPattern.parse(pattern)), new TimeRange(first, last)))
          .get();
    }
  }

  private static List<String> series(PipeNode node) throws Exception {
    List<String> paths = new ArrayList<>();
    for (LocalRegion region : node.regions()) {
      try (RegionView view = region.view()) {
        view.series(List.of(PathPattern.parse("root.**")))
            .forEach(series -> paths.add(series.key().path() + " " + series.spec().type()));
      }
    }
    Collections.sort(paths);
    return paths;
  }

  @Test
  void deletionsTravelInTheOrderOfTheLogAndHideOnlyWhatTheirSenderBrought() throws Exception {
    syncDeletions = true;
    run(1);
    writeSome(1_000);
    awaitEqual();
    cloud.write(row("root.ship.x1", "own", 1_200, 5), "root.ship.x1");
    cloud.write(typed("root.vehicle.d1", "s1", TSDataType.DOUBLE, 1, 7.0), "root.vehicle.d1");
    deleteData(edge, "root.vehicle.*.s1", 0, 1_350);
    delete(edge, "root.ship.**");
    delete(edge, "root.vehicle.d2.s0");
    edge.write(
        typed("root.vehicle.d2", "s0", TSDataType.TEXT, 1_100, text("new")), "root.vehicle.d2");
    edge.write(row("root.ship.x1", "speed", 3, 3), "root.ship.x1");
    Map<String, String> expected = edge.points();
    expected.put("root.ship.x1.own 1200", "5");
    expected.put("root.vehicle.d1.s1 1", "7.0");
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(cloud.points()).isEqualTo(expected));
    List<String> known = series(edge);
    known.add("root.ship.x1.own INT64");
    Collections.sort(known);
    assertThat(series(cloud)).isEqualTo(known);
    awaitNormal();
    edge.stop();
    edge.start();
    cloud.stop();
    cloud.start();
    delete(edge, "root.vehicle.d5.**");
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(series(cloud)).noneMatch(path -> path.contains(".d5.")));
  }

  @Test
  void withoutDeletionsWhatWasSealedArrivesAsItWasWritten() throws Exception {
    writeSome(1_000);
    edge.flush();
    Map<String, String> written = edge.points();
    operate(PipeOperation.CREATE, 1);
    deleteData(edge, "root.vehicle.*.s1", 0, 1_350);
    delete(edge, "root.ship.x1.**");

    operate(PipeOperation.START, 1);
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(cloud.points()).isEqualTo(written));
    deleteData(edge, "root.vehicle.**", 0, 9_000);
    edge.write(row("root.vehicle.d0", "later", 9, 9), "root.vehicle.d0");
    await().atMost(PATIENCE).until(() -> cloud.points().size() == written.size() + 1);
  }

  private static Binary text(String text) {
    return new Binary(text, StandardCharsets.UTF_8);
  }

  private PipeReport report() {
    return edge.pipes().control().reports().get(0);
  }

  private void awaitNormal() {
    await().atMost(PATIENCE).until(() -> report().getHealth() == PipeHealth.NORMAL);
  }

  private void awaitHeld(int series) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              assertThat(edge.held(1).stream().filter(part -> part.series().held()))
                  .hasSize(series);
              assertThat(report().getHealth())
                  .isEqualTo(series == 0 ? PipeHealth.NORMAL : PipeHealth.WARN);
            });
  }

  private Map<String, String> edgeWithout(String path) throws Exception {
    Map<String, String> points = edge.points();
    points.keySet().removeIf(key -> key.startsWith(path));
    return points;
  }

  /** Fails if quarantined series are still sent. */
  @Test
  void aSeriesOfAnotherTypeIsHeldBackTheRestFlowsAndARetryBringsItWhole() throws Exception {
    String odd = "root.vehicle.d3.s1";
    run(1);
    writeSome(1_000);
    awaitEqual();
    edge.flush(); // The reported times cover whole ranges.
    // The cloud recreates it with another type.
    delete(cloud, odd);
    cloud.write(typed("root.vehicle.d3", "s1", TSDataType.BOOLEAN, 1, true), "root.vehicle.d3");
    writeSome(2_000);
    awaitHeld(1);
    QuarantinedRange held = edge.held(1).get(0);
    assertThat(held.series().key().path()).isEqualTo(odd);
    assertThat(held.series().reason()).contains("registered type BOOLEAN");
    assertThat(held.times()).isEqualTo(new TimeRange(2_000, 2_499));
    awaitRest(odd);
    edge.stop();
    edge.start();
    writeSome(3_000);
    awaitRest(odd);
    awaitHeld(1);
    assertThat(edge.held(1).get(0).times().last()).isEqualTo(3_499);
    // The conflict still exists, so the series is refused again and stays quarantined.
    edge.retry(1);
    awaitHeld(1);
    delete(cloud, odd);
    edge.retry(1);
    awaitEqual();
    awaitHeld(0);
    writeSome(4_000);
    awaitEqual();
    awaitNormal();
  }

  @Test
  void whatADroppedPipeHeldBackIsForgotten() throws Exception {
    String device = "root.ship.x1";
    cloud.write(typed(device, "s0", TSDataType.BOOLEAN, 1, true), device);
    edge.write(row(device, "s0", 5, 5), device);
    run(1);
    awaitHeld(1);
    operate(PipeOperation.DROP, 1);
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(edge.held(1)).isEmpty());
  }

  private static LogEntry typed(
      String device, String measurement, TSDataType type, long time, Object value) {
    return new LogEntry.InsertRows(
        List.of(
            new LogEntry.Row(
                device, false, time, List.of(spec(measurement, type)), List.of(value))));
  }

  private static void delete(PipeNode node, String pattern) throws Exception {
    for (LocalRegion region : node.regions()) {
      region.propose(new LogEntry.DeleteSeries(List.of(PathPattern.parse(pattern)))).get();
    }
  }

  /** Points of the other type stay as they are. */
  private void awaitRest(String path) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              Map<String, String> arrived = cloud.points();
              arrived.keySet().removeIf(key -> key.startsWith(path));
              assertThat(arrived).isEqualTo(edgeWithout(path));
            });
  }

  @Test
  void whatCameFromTheOtherEndDoesNotGoBack() throws Exception {
    run(1);
    writeSome(1_000);
    awaitEqual();
    PipeSinkInfo sink = new PipeSinkInfo("s", "IoTDB", "127.0.0.1", edge.clientPort(), 0);
    cloud
        .pipes()
        .control()
        .operate(
            PipeOperation.START,
            new PipeInfo("back", 1, sink, 5_000, Long.MIN_VALUE, false, PipeStatus.RUNNING)
                .setChangedAt(1));
    cloud.write(row("root.vehicle.d0", "new", 9, 9), "root.vehicle.d0");
    awaitEqual();
    assertThat(edge.points()).containsKey("root.vehicle.d0.new 9");
    edge.flush();
    long loaded = 0;
    for (LocalRegion region : edge.regions()) {
      loaded += region.view().files().stream().filter(file -> file.loaded()).count();
    }
    assertThat(loaded).isEqualTo(1);
  }
}

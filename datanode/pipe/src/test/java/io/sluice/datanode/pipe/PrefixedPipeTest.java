package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.FlippedBit;
import io.sluice.common.path.PathPattern;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.verify.RegionReport;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pipe that stores the edge's series below a prefix at the cloud. */
@Tag("pipes")
class PrefixedPipeTest extends ConnectedClusters {
  private static final String OVEN = "root.line.oven";

  private String prefix = "root.site17";

  PrefixedPipeTest() {
    super(2, 2);
  }

  private void startPipe(PipeNode from, PipeNode to, String pipePrefix) throws Exception {
    PipeScope prefixed = new PipeScope(scope.selection(), PathPrefix.parse(pipePrefix), false);
    PipeSinkInfo sink = new PipeSinkInfo("s", "IoTDB", "127.0.0.1", to.clientPort(), 0);
    PipeInfo pipe =
        new PipeInfo("p", 1, sink, 5_000, prefixed.startTimeMs(), true, PipeStatus.RUNNING)
            .setScope(PipeScopeConverter.toWire(prefixed))
            .setChangedAt(++tableVersion);
    from.pipes().control().operate(PipeOperation.START, pipe);
  }

  private static void awaitBelow(String expectedPrefix, PipeNode from, PipeNode to)
      throws Exception {
    Map<String, String> expected = new TreeMap<>();
    from.points()
        .forEach((point, value) -> expected.put(expectedPrefix + point.substring(4), value));
    assertThat(expected).isNotEmpty();
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .untilAsserted(() -> assertThat(to.points()).isEqualTo(expected));
  }

  private void awaitArrived() throws Exception {
    awaitBelow(prefix, edge, cloud);
  }

  private List<RegionReport> verify() throws Exception {
    return onEachRegionOfTheEdge(
        (region, database) -> edge.verifier().verify(verified(), region, database));
  }

  private static LogEntry doubleRow(String device, boolean aligned, long time, String measurement) {
    SeriesSpec spec = Writes.spec(measurement, TSDataType.DOUBLE);
    return new LogEntry.InsertRows(
        List.of(new LogEntry.Row(device, aligned, time, List.of(spec), List.of(0.5))));
  }

  private static LogEntry deleteSeries(String pattern) {
    return new LogEntry.DeleteSeries(List.of(PathPattern.parse(pattern)));
  }

  @Test
  void filesAndDeletionsGetThePrefixOfEachPipeInAChain() throws Exception {
    prefix = "root.`eu.west`.工厂";
    String aligned = "root.lab.`x.y`.größe";
    try (InProcessCluster<PipeNode> third =
        InProcessCluster.start(folder.resolve("third"), 1, PipeNode.factory(1))) {
      for (String device : List.of("root.line", OVEN, OVEN + ".door", "root.lab.gone")) {
        edge.write(tablet(device, 0, 5, 2), device);
      }
      edge.write(doubleRow(aligned, true, 1, "a"), aligned);
      edge.write(doubleRow(aligned, true, 2, "`b.c`"), aligned);
      startPipe(edge, cloud, prefix);
      startPipe(cloud, third.node(1), "root.world");
      awaitArrived();
      awaitBelow("root.world" + prefix.substring(4), edge, third.node(1));

      edge.write(
          new LogEntry.DeleteData(List.of(PathPattern.parse(OVEN + ".s0")), new TimeRange(1, 3)),
          OVEN);
      edge.write(deleteSeries("root.lab.gone.*"), "root.lab.gone");

      assertThat(edge.points()).hasSize(40 + 2 - 3 - 10);
      awaitArrived();
      awaitBelow("root.world" + prefix.substring(4), edge, third.node(1));
    }
    assertThat(cloud.clusterRegions.catalog().getDatabases())
        .extracting(DatabaseInfo::getName)
        .containsExactlyInAnyOrder(prefix + ".line", prefix + ".lab");
    assertThat(verify()).allMatch(RegionReport::equal);
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(edge.folder.resolve("sync/outgoing")).isEmptyDirectory());
  }

  @Test
  void aSelectionNamesTheEdgesPathsAndItsSeriesGetThePrefix() throws Exception {
    scope =
        scope.with(
            new PipeSelection(List.of(PathPattern.parse(OVEN + ".s1")), new TimeRange(2, 3)));
    edge.write(tablet(OVEN, 0, 6, 2), OVEN);
    edge.write(tablet("root.lab.d", 0, 6, 2), "root.lab.d");
    startPipe(edge, cloud, prefix);
    awaitPoints("root.site17.line.oven.s1 2", "root.site17.line.oven.s1 3");

    edge.write(
        new LogEntry.DeleteData(List.of(PathPattern.parse(OVEN + ".*")), new TimeRange(0, 2)),
        OVEN);

    awaitPoints("root.site17.line.oven.s1 3");
    for (RegionAccess region : edge.clusterRegions.regions("root.line")) {
      assertThat(edge.verifier().verify(verified(), region, "root.line").equal()).isTrue();
    }
  }

  private void awaitPoints(String... points) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(cloud.points()).containsOnlyKeys(points));
  }

  @Test
  void aConflictQuarantinesTheEdgesSeriesUntilItIsRetried() throws Exception {
    String ovenAtCloud = "root.site17.line.oven";
    cloud.write(doubleRow(ovenAtCloud, false, 9, "t"), ovenAtCloud);
    edge.write(row(OVEN, "t", 1, Long.MAX_VALUE), OVEN);
    edge.write(row(OVEN, "rpm", 1, 3), OVEN);
    startPipe(edge, cloud, prefix);

    await().atMost(PATIENCE).until(() -> cloud.points().containsKey(ovenAtCloud + ".rpm 1"));
    assertThat(edge.held(1))
        .extracting(held -> held.series().key().path())
        .containsExactly(OVEN + ".t");

    cloud.write(deleteSeries(ovenAtCloud + ".t"), ovenAtCloud);
    edge.retry(1);
    awaitArrived();
  }

  @Test
  void repairRestoresDeletedRowsAndCorruptFiles() throws Exception {
    // With this prefix, one question about all devices of a region would exceed a frame.
    prefix = "root." + "厂".repeat(240);
    for (int number = 0; number < 500; number++) {
      String device = "root.line.d" + number;
      edge.write(row(device, "t", 1, number), device);
    }
    edge.write(tablet(OVEN, 0, 20, 1), OVEN);
    edge.write(tablet("root.lab.d", 0, 20, 1), "root.lab.d");
    cloud.clusterRegions.regionForWriting(prefix + ".d");
    startPipe(edge, cloud, prefix);
    awaitArrived();
    String ovenAtCloud = prefix + ".line.oven";
    cloud.write(
        new LogEntry.DeleteData(
            List.of(PathPattern.parse(ovenAtCloud + ".*")), new TimeRange(5, 6)),
        ovenAtCloud);

    List<RegionReport> reports =
        onEachRegionOfTheEdge(
            (region, database) -> edge.verifier().repair(verified(), region, database));

    assertThat(reports.stream().flatMap(report -> report.differences().stream()))
        .extracting(difference -> difference.part().device() + " " + difference.missing())
        .containsExactly(OVEN + " 2");
    awaitArrived();

    corruptTheReceivedFiles();
    assertThat(verify()).noneMatch(RegionReport::equal);
    onEachRegionOfTheEdge(
        (region, database) ->
            edge.verifier()
                .corruptFileRepair(false, syncDeletions)
                .repair(verified(), region, database));
    awaitArrived();
  }

  private void corruptTheReceivedFiles() throws Exception {
    cloud.flush();
    for (LocalRegion region : cloud.regions()) {
      for (SealedFile file : region.image().files()) {
        if (!file.route().isHere()) {
          FlippedBit.at(file.path(), file.lengthBytes() / 2);
        }
      }
    }
    long scrub = cloud.scrubs().begin(cloud.regions().stream().map(LocalRegion::id).toList());
    await().atMost(PATIENCE).until(() -> cloud.scrubs().await(scrub, 100).done());
  }

  @Test
  void theSwapCheckComparesWithThePrefixedSeries() throws Exception {
    edge.write(row(OVEN, "t", 1, 10), OVEN);
    startPipe(edge, cloud, prefix);
    awaitArrived();

    cloud.write(row(OVEN, "t", 1, 20), OVEN);
    PipeSinkInfo sink = new PipeSinkInfo("s", "IoTDB", "127.0.0.1", edge.clientPort(), 0);
    PipeInfo back = new PipeInfo("back", 1, sink, 5_000, Long.MIN_VALUE, false, PipeStatus.RUNNING);
    cloud.pipes().control().operate(PipeOperation.START, back.setChangedAt(1));

    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(edge.pipes().control().reports().get(0).getCause())
                    .startsWith("DIVERGED: root.line.oven.t was written at both ends"));
  }
}

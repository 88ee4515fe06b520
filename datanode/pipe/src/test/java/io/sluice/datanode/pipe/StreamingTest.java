package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.series;
import static io.sluice.storage.region.Writes.spec;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.HeartbeatReq;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.sync.Linger;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.entry.LogEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pipes that send rows from memory, between real regions (ADR 58). */
@Tag("pipes")
class StreamingTest extends ConnectedClusters {
  private static final String DEVICE = "root.plant.d";
  private static final String OTHER = "root.plant.e";

  StreamingTest() {
    super(1, 2);
    syncDeletions = true;
  }

  private static void write(PipeNode node, String device, long time, long value) throws Exception {
    node.write(row(device, "s", time, value), device);
  }

  private static int files(PipeNode node) {
    return node.regions().stream().mapToInt(region -> region.image().files().size()).sum();
  }

  private static FeedDetails feed(PipeNode node) {
    return node.pipes().control().details(1).get(0);
  }

  private static void awaitCaughtUp(PipeNode node) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .ignoreExceptionsInstanceOf(IndexOutOfBoundsException.class)
        .untilAsserted(
            () -> {
              FeedDetails feed = feed(node);
              assertThat(feed.getPosition()).isGreaterThanOrEqualTo(feed.getLastDataIndex());
              assertThat(feed.getFilesLeft() + feed.getUnsealedRows()).isZero();
            });
  }

  private void awaitStopped() {
    await().atMost(PATIENCE).until(() -> !feed(edge).isConnected());
  }

  private static void connect(PipeNode from, PipeNode to) throws Exception {
    var sink = new PipeSinkInfo("s", "IoTDB", "127.0.0.1", to.clientPort(), 0);
    var pipe =
        new PipeInfo("on", 1, sink, 5_000, Long.MIN_VALUE, true, PipeStatus.RUNNING)
            .setChangedAt(1);
    from.pipes().control().operate(PipeOperation.START, pipe);
  }

  /** Streams a point that a client of the cloud then corrects. */
  private void streamAndCorrect() throws Exception {
    run(1);
    write(edge, DEVICE, 1, 10);
    write(edge, OTHER, 1, 10);
    awaitCaughtUp(edge);
    write(cloud, DEVICE, 1, 99);
  }

  private void assertCorrectionSurvived() throws Exception {
    awaitCaughtUp(edge);
    Map<String, String> expected = edge.points();
    expected.put(DEVICE + ".s 1", "99");
    assertThat(cloud.points()).isEqualTo(expected);
  }

  @Test
  void rowsArriveUnderTheirOwnNamesWithoutAnyFile() throws Exception {
    run(1);
    var aliased = new SeriesProperties("temp", Map.of(), Map.of(), Map.of());
    edge.write(
        new LogEntry.CreateSeries(
            List.of(
                series(DEVICE, "s", TSDataType.INT64).with(aliased),
                series(DEVICE, "s0", TSDataType.INT64)),
            false),
        DEVICE);
    awaitCaughtUp(edge);
    assertThatThrownBy(() -> edge.write(tablet(DEVICE, 100, 1, 1), DEVICE))
        .hasMessageContaining("not consistent");
    for (int time = 0; time < 10; time++) {
      edge.write(row(DEVICE, "temp", time, time), DEVICE);
      edge.write(tablet(OTHER + time, 0, 3_000, 4), OTHER + time);
    }
    awaitCaughtUp(edge);
    assertThat(cloud.points()).isEqualTo(edge.points());
    assertThat(files(edge) + files(cloud)).isZero();
    assertThat(feed(edge).getBytesSent()).isBetween(100L, 120_000L);
  }

  @Test
  void begunRangeIsFinishedAsRowsAfterItWasSealed() throws Exception {
    streamAndCorrect();
    operate(PipeOperation.STOP, 1);
    awaitStopped();
    write(edge, DEVICE, 2, 20);
    edge.flush();
    write(edge, DEVICE, 3, 30);
    edge.flush();
    operate(PipeOperation.START, 1);
    assertCorrectionSurvived();
  }

  @Test
  void restartsOfEitherEndRepeatNothing() throws Exception {
    streamAndCorrect();
    cloud.stop();
    write(edge, DEVICE, 2, 20);
    edge.stop();
    edge.start();
    await().atMost(PATIENCE).until(() -> edge.regions().get(0).memoryRows().held());
    edge.flush();
    cloud.start();
    assertCorrectionSurvived();
  }

  @Test
  void begunRangeThatIsNoLongerInMemoryGoesAsAFile() throws Exception {
    streamAndCorrect();
    cloud.stop();
    write(edge, DEVICE, 2, 20);
    edge.flush();
    edge.stop();
    edge.start();
    cloud.start();
    awaitCaughtUp(edge);
    assertThat(cloud.points()).containsEntry(DEVICE + ".s 2", "20").hasSize(3);
  }

  @Test
  void twoWayPipesNeitherEchoRowsNorLoseADeletion() throws Exception {
    run(1);
    connect(cloud, edge);
    for (int time = 0; time < 10; time += 2) {
      write(edge, DEVICE, time, 1);
      write(cloud, DEVICE, time + 1, 2);
    }
    awaitEqual();
    assertThat(edge.points()).hasSize(10);
    assertThat(files(edge) + files(cloud)).isZero();
    edge.write(
        new LogEntry.DeleteData(List.of(PathPattern.parse(DEVICE + ".s")), new TimeRange(0, 0)),
        DEVICE);
    write(edge, DEVICE, 20, 1);
    awaitEqual();
    assertThat(cloud.points()).hasSize(10).doesNotContainKey(DEVICE + ".s 0");
  }

  @Test
  void relayForwardsRowsOfTwoRoutesAndAFileBetweenThem() throws Exception {
    try (var source = InProcessCluster.start(folder.resolve("source"), 1, PipeNode.factory(1))) {
      PipeNode first = source.node(1);
      streamAndCorrect();
      write(first, "root.plant.file", 1, 1);
      first.flush();
      operate(PipeOperation.STOP, 1);
      awaitStopped();
      write(edge, DEVICE, 2, 20);
      connect(first, edge);
      awaitCaughtUp(first);
      write(first, "root.plant.rows", 1, 1);
      awaitCaughtUp(first);
      write(edge, DEVICE, 3, 30);
      operate(PipeOperation.START, 1);
      assertCorrectionSurvived();
      assertThat(cloud.points()).hasSize(6);
      first.write(
          new LogEntry.DeleteData(List.of(PathPattern.parse("root.plant.rows.s")), TimeRange.ALL),
          "root.plant.rows");
      await().atMost(PATIENCE).until(() -> cloud.points().size() == 5);
    }
  }

  @Test
  void deadbandAtTheSenderThinsStreamedRowsAndRepeatsNone() throws Exception {
    streamAndCorrect();
    var deadband = new SeriesProperties(null, Map.of(), Map.of(), Map.of("compdev", "100"));
    edge.write(
        new LogEntry.CreateSeries(
            List.of(series(DEVICE, "s0", TSDataType.DOUBLE).with(deadband)), false),
        DEVICE);
    edge.write(tablet(DEVICE, 10, 100, 1), DEVICE);
    assertCorrectionSurvived();
    assertThat(cloud.points().size()).isLessThan(10);
  }

  @Test
  void conflictingSeriesIsQuarantinedAndRetried() throws Exception {
    cloud.write(
        new LogEntry.CreateSeries(List.of(series(DEVICE, "s", TSDataType.TEXT)), false), DEVICE);
    run(1);
    for (int time = 0; time < 5; time++) {
      write(edge, DEVICE, time, time);
      write(edge, OTHER, time, time);
    }
    awaitCaughtUp(edge);
    assertThat(cloud.points()).hasSize(5);
    assertThat(edge.held(1))
        .extracting(QuarantinedRange::times)
        .containsExactly(new TimeRange(0, 4));
    cloud.write(new LogEntry.DeleteSeries(List.of(PathPattern.parse(DEVICE + ".s"))), DEVICE);
    edge.retry(1);
    awaitEqual();
  }

  @Test
  void veryWideRowsAndVeryLargeValuesArrive() throws Exception {
    streamAndCorrect();
    edge.write(tablet(OTHER + "wide", 0, 1, 6_000), OTHER + "wide");
    byte[] image = new byte[600_000];
    new Random(1).nextBytes(image);
    var blob =
        new LogEntry.Row(
            DEVICE, false, 5, List.of(spec("image", TSDataType.BLOB)), List.of(new Binary(image)));
    edge.write(new LogEntry.InsertRows(List.of(blob)), DEVICE);
    assertCorrectionSurvived();
    assertThat(files(edge)).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void lingerCollectsRowsUntilAFlushOrAShorterLinger(boolean flush) throws Exception {
    lingerMs = Linger.MS_MAX;
    run(1);
    write(edge, DEVICE, 0, 0);
    await()
        .atMost(PATIENCE)
        .until(() -> !edge.pipes().control().details(1).isEmpty() && feed(edge).getPosition() > 0);
    for (int time = 1; time <= 20; time++) {
      write(edge, DEVICE, time, time);
    }
    assertThat(cloud.points().size()).isLessThanOrEqualTo(1);
    assertThat(feed(edge).getUnsealedRows()).isGreaterThanOrEqualTo(20);
    if (flush) {
      edge.flush();
    } else {
      lingerMs = 0;
      operate(PipeOperation.START, 1);
    }
    await().atMost(Duration.ofMillis(Linger.MS_MAX / 2)).until(() -> cloud.points().size() == 21);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clusterBelowFeatureLevel3UsesFilesUntilItIsUpgraded(boolean sender) throws Exception {
    PipeNode old = sender ? edge : cloud;
    old.restartAtLevel(FeatureLevels.OF_0_2_0);
    run(1);
    write(edge, DEVICE, 0, 0);
    awaitCaughtUp(edge);
    assertThat(files(cloud)).isEqualTo(1);
    old.catalog.features().update(new HeartbeatReq().setFeatures(ClusterFeatures.ALL.toWire()));
    AtomicLong time = new AtomicLong();
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              int before = files(cloud);
              write(edge, DEVICE, time.incrementAndGet(), 0);
              awaitCaughtUp(edge);
              return files(cloud) == before;
            });
  }
}

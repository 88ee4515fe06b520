package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DeletionAt;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.ClientDeletions;
import io.sluice.storage.region.replica.LocalRegion;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletions that a pipe sends to a receiver which an earlier pipe has fed. */
@Tag("pipes")
@Tag("essential")
@Execution(ExecutionMode.CONCURRENT)
class ReplacedPipeTest extends ConnectedClusters {
  private static final String DEVICE = "root.plant.d";

  ReplacedPipeTest() {
    super(1, 1);
    syncDeletions = true;
  }

  private void write(String measurement, boolean aligned, long time, Object value)
      throws Exception {
    write(edge, measurement, aligned, time, value);
  }

  private static void write(
      PipeNode node, String measurement, boolean aligned, long time, Object value)
      throws Exception {
    TSDataType type = value instanceof Long ? TSDataType.INT64 : TSDataType.DOUBLE;
    LogEntry.Row row =
        new LogEntry.Row(DEVICE, aligned, time, List.of(spec(measurement, type)), List.of(value));
    node.write(new LogEntry.InsertRows(List.of(row)), DEVICE);
  }

  private void deleteSeries(String measurement) throws Exception {
    edge.write(
        new LogEntry.DeleteSeries(List.of(PathPattern.parse(DEVICE + "." + measurement))), DEVICE);
  }

  private void deliverADeletionAndALaterPoint() throws Exception {
    run(1);
    write("s", false, 1, 1L);
    deleteSeries("s");
    write("s", false, 100, 2L);
    edge.flush();
    awaitAtCloud("s 100");
  }

  private void awaitAtCloud(String... points) {
    List<String> expected = Stream.of(points).map(point -> DEVICE + "." + point).toList();
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(cloud.points().keySet()).containsExactlyInAnyOrderElementsOf(expected));
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, true"})
  void deletedSeriesDoesNotKeepPointsBeforeTheStartTime(boolean aligned, boolean newType)
      throws Exception {
    write("s", aligned, 5, 1L);
    run(1);
    awaitAtCloud("s 5");
    operate(PipeOperation.DROP, 1);
    run(2, 10);

    deleteSeries("s");
    awaitAtCloud();
    write("s", aligned, 20, newType ? (Object) 2.5 : (Object) 2L);

    awaitAtCloud("s 20");
  }

  @Test
  void deletionBetweenTwoPipesRemovesTheSeries() throws Exception {
    write("s", false, 5, 1L);
    run(1);
    awaitAtCloud("s 5");
    operate(PipeOperation.DROP, 1);
    deleteSeries("s");
    write("s", false, 20, 2.5);
    write("other", false, 3, 1L);
    edge.flush();

    run(2, 10);

    awaitAtCloud("s 20");
  }

  @Test
  void repeatedDeletionSparesLaterPointsBeforeTheStartTime() throws Exception {
    run(1);
    write("s", false, 1, 1L);
    deleteSeries("s");
    write("s", false, 5, 2L);
    awaitAtCloud("s 5");
    operate(PipeOperation.DROP, 1);

    run(2, 10);
    write("s", false, 20, 3L);

    awaitAtCloud("s 5", "s 20");
  }

  @Test
  void repeatedDeletionSparesStreamedPointsThatAreStillInMemory() throws Exception {
    write("s", false, 1, 1L);
    deleteSeries("s");
    edge.flush();
    write("s", false, 5, 2L);
    run(1);
    awaitAtCloud("s 5");
    operate(PipeOperation.DROP, 1);

    run(2, 10);
    write("s", false, 20, 3L);

    await().atMost(PATIENCE).until(() -> cloud.points().containsKey(DEVICE + ".s 20"));
    assertThat(cloud.points()).containsOnlyKeys(DEVICE + ".s 5", DEVICE + ".s 20");
  }

  @Test
  void newPipeWithoutSyncDelOpDoesNotBringDeletedPointsBack() throws Exception {
    write("s", false, 5, 1L);
    run(1);
    awaitAtCloud("s 5");
    deleteSeries("s");
    awaitAtCloud();
    operate(PipeOperation.DROP, 1);

    syncDeletions = false;
    run(2);
    write("s", false, 20, 2L);

    awaitAtCloud("s 20");
  }

  @Test
  void secondDeletionDoesNotExposePointsThatWereDeletedBeforeThePipe() throws Exception {
    syncDeletions = false;
    write("s", false, 5, 1L);
    deleteSeries("s");
    operate(PipeOperation.CREATE, 1);
    write("s", false, 20, 2L);
    deleteSeries("s");
    edge.flush();

    operate(PipeOperation.START, 1);

    awaitAtCloud("s 20");
  }

  @Test
  void repeatedDeletionSparesLaterPointsThatWereDroppedToFreeSpace() throws Exception {
    deliverADeletionAndALaterPoint();
    LocalRegion region = edge.regions().get(0);
    UnsentDrop drop =
        new UnsentDrop(List.of(1L), 0, region.durableIndex(), 0, 0, 0, new TimeRange(1, 0));
    edge.write(new LogEntry.DropUnsent(drop), DEVICE);
    // The files that remain start before the dropped point.
    write("s", false, 5, 3L);
    edge.flush();
    awaitAtCloud("s 5", "s 100");
    await().atMost(PATIENCE).until(() -> region.image().files().size() == 1);
    operate(PipeOperation.DROP, 1);

    run(2);
    write("s", false, 200, 4L);

    awaitAtCloud("s 5", "s 100", "s 200");
  }

  /** A region sums up its oldest drops, and the sum does not tell where they began. */
  @Test
  void repeatedDeletionSparesDroppedPointsAfterManyLaterDrops() throws Exception {
    deliverADeletionAndALaterPoint();
    operate(PipeOperation.DROP, 1);
    operate(PipeOperation.CREATE, 2);
    write("s", false, 101, 3L);
    edge.flush();
    LocalRegion region = edge.regions().get(0);
    long end = region.durableIndex();
    for (int i = 0; i < 100; i++) {
      UnsentDrop drop = new UnsentDrop(List.of(2L), i == 0 ? 0 : end, end, 0, 0, 0, TimeRange.NONE);
      edge.write(new LogEntry.DropUnsent(drop), DEVICE);
    }
    await().atMost(PATIENCE).until(() -> region.image().files().isEmpty());

    operate(PipeOperation.START, 2);
    write("s", false, 200, 4L);

    awaitAtCloud("s 100", "s 200");
  }

  @Test
  void repeatedDeletionSparesPointsThatExpiredUnderAnEarlierTtl() throws Exception {
    long nowMs = WallClock.SYSTEM.nowMs();
    run(1);
    write("s", false, 1, 1L);
    deleteSeries("s");
    write("s", false, 5, 2L);
    awaitAtCloud("s 5");
    operate(PipeOperation.DROP, 1);
    edge.setTtl("root.plant", Duration.ofDays(7).toMillis());
    edge.confirmPipes();
    await().atMost(PATIENCE).until(() -> edge.regions().get(0).figures().files() == 0);
    edge.setTtl("root.plant", 0);

    run(2);
    write("s", false, nowMs, 3L);

    awaitAtCloud("s 5", "s " + nowMs);
  }

  /** The cloud keeps its history longer than the edge does. */
  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "true, true"})
  void repeatedDeletionSparesLaterPointsThatHaveExpired(boolean wholeSeries, boolean missedCreate)
      throws Exception {
    long nowMs = WallClock.SYSTEM.nowMs();
    run(1);
    write("s", false, 1, 1L);
    List<PathPattern> series = List.of(PathPattern.parse(DEVICE + ".s"));
    edge.write(
        wholeSeries
            ? new LogEntry.DeleteSeries(series)
            : new LogEntry.DeleteData(series, TimeRange.ALL),
        DEVICE);
    write("s", false, 5, 2L);
    awaitAtCloud("s 5");
    edge.setTtl("root.plant", Duration.ofDays(7).toMillis());
    operate(PipeOperation.DROP, 1);

    if (!missedCreate) {
      operate(PipeOperation.CREATE, 2);
    }
    operate(PipeOperation.START, 2);
    write("s", false, nowMs, 3L);

    awaitAtCloud("s 5", "s " + nowMs);
  }

  /** A node that learns of the pipe late cannot tell which deletions preceded it. */
  @Test
  void nodeThatMissedCreatePipeSendsPointsThatWereDeletedMeanwhile() throws Exception {
    syncDeletions = false;
    write("s", false, 5, 1L);
    deleteSeries("s");
    write("s", false, 20, 2L);

    operate(PipeOperation.START, 1);

    awaitAtCloud("s 5", "s 20");
  }

  @Test
  void replicaThatWasAddedAfterCreatePipeLimitsARepeatedDeletion() throws Exception {
    long nowMs = WallClock.SYSTEM.nowMs();
    run(1);
    write("s", false, 1, 1L);
    deleteSeries("s");
    write("s", false, 5, 2L);
    awaitAtCloud("s 5");
    edge.setTtl("root.plant", Duration.ofDays(7).toMillis());
    operate(PipeOperation.DROP, 1);
    edge.confirmPipes();
    await().atMost(PATIENCE).until(() -> edge.regions().get(0).figures().files() == 0);
    operate(PipeOperation.CREATE, 2);
    await().atMost(PATIENCE).until(() -> edge.regions().get(0).image().knowsPipe(2));
    edge.flush();

    // Like a new replica, the node now has only the region's replicated state.
    edge.stop();
    Files.delete(edge.folder.resolve("sync/baselines/pipe-2"));
    edge.start();
    operate(PipeOperation.START, 2);
    write("s", false, nowMs, 3L);

    awaitAtCloud("s 5", "s " + nowMs);
    operate(PipeOperation.DROP, 2);
    await().atMost(PATIENCE).until(() -> !edge.regions().get(0).image().knowsPipe(2));
  }

  /** A receiver of version 0.2.0 stored this when a pipe with a start time repeated a deletion. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void storedDeletionWithLimitedRangeHidesOnlyPointsOfAnotherType(boolean newType)
      throws Exception {
    write("s", false, 5, 1L);
    run(1);
    awaitAtCloud("s 5");
    operate(PipeOperation.STOP, 1);
    var applied = cloud.regions().get(0).image().appliedPositions().entrySet().iterator().next();
    Deletion limited =
        new Deletion(
            new TimeRange(10, Long.MAX_VALUE),
            true,
            List.of(new Deletion.Device(DEVICE, List.of("s"))));
    cloud.write(
        new LogEntry.LoadDeletion(
            applied.getKey(), applied.getValue(), AppliedPosition.dropped(1), limited),
        DEVICE);

    write(cloud, "s", false, 20, newType ? (Object) 2.5 : (Object) 2L);

    awaitAtCloud(newType ? new String[] {"s 20"} : new String[] {"s 5", "s 20"});
    assertThat(
            ClientDeletions.firstAfter(cloud.regions().get(0).image(), 0, new UUID(7, 7))
                .map(DeletionAt::deletion))
        .as("the deletion that a further pipe sends")
        .contains(new Deletion(limited.range(), false, limited.devices()));
  }

  @Test
  void theLastDeletionOfTheHistorySparesExpiredTimesToo() throws Exception {
    long nowMs = WallClock.SYSTEM.nowMs();
    run(1);
    write("s", false, 1, 1L);
    awaitAtCloud("s 1");
    edge.setTtl("root.plant", Duration.ofDays(7).toMillis());
    operate(PipeOperation.DROP, 1);
    edge.write(
        new LogEntry.DeleteData(List.of(PathPattern.parse(DEVICE + ".s")), TimeRange.before(9)),
        DEVICE);
    run(2);
    write("s", false, nowMs, 3L);
    awaitAtCloud("s 1", "s " + nowMs);
  }
}

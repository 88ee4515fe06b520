package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.incoming.TsFilePart;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SourceProgress;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import io.sluice.sync.receiver.port.LoadOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Corrections and deletions at the receiver survive every automatic resend. */
@Tag("pipes")
@Tag("essential")
@Execution(ExecutionMode.CONCURRENT)
class ReceiverEditsTest extends SelectingClusters {
  /** The timestamps of more points than a merge leaves hashes for. */
  private static final long[] LARGE_EDIT = LongStream.rangeClosed(1, 5_000).toArray();

  @Test
  void aRecreatedPipeChangesNeitherACorrectionNorADeletion() throws Exception {
    sendAndEdit();
    for (PipeNode node : List.of(edge, cloud)) {
      mergeAll(node);
    }
    write(edge, "temp", 4L, 4);
    edge.flush();

    replacePipe();

    assertValuesAtCloud("temp 1=999", "temp 3=1", "temp 4=4");
  }

  @Test
  void aDeletionBetweenTwoPipesStaysAndSoDoesADeletedSeries() throws Exception {
    run(1);
    write(edge, "temp rpm", 1L, 1, 2);
    awaitCaughtUp();
    dropPipe();
    delete(cloud, "temp", 1, 1);
    deleteSeries(cloud, "rpm");
    cloud.flush();
    cloud.stop();
    cloud.start();

    run(2);

    assertValuesAtCloud("temp 2=1");
    assertThat(line(cloud).image().series(new SeriesKey(DEVICE, "rpm"))).isEmpty();
  }

  @Test
  void pointsThatFollowedAClientsDeletionReturnAfterALateDeletion() throws Exception {
    syncDeletions = false;
    run(1);
    write(edge, "temp", 1L, 1, 100);
    awaitCaughtUp();
    deleteSeries(edge, "temp");
    write(edge, "rpm", 1L, 1);
    awaitCaughtUp();
    deleteSeries(cloud, "temp");
    for (int time = 2; time < 11; time++) {
      write(edge, "temp", 2L, time);
      edge.flush();
    }
    awaitCaughtUp();
    awaitFewerFiles(edge, 5);

    dropPipe();
    syncDeletions = true;
    write(edge, "rpm", 1L, 2);
    edge.flush();
    run(2);

    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("rpm 2"));
    assertThat(pointsAtCloud()).contains("temp 2", "temp 10");
  }

  @Test
  void repairedPointsReturnAfterALateDeletion() throws Exception {
    syncDeletions = false;
    run(1);
    write(edge, "temp", 1L, 1);
    awaitCaughtUp();
    delete(edge, "temp", 1, 100);
    write(edge, "temp", 2L, 2);
    edge.flush();
    awaitCaughtUp();
    delete(cloud, "temp", 1, 100);
    edge.write(new LogEntry.SendAgain(1, List.of(new Resend.Part(DEVICE, TimeRange.ALL))), DEVICE);
    assertValuesAtCloud("temp 2=2");

    dropPipe();
    syncDeletions = true;
    write(edge, "rpm", 1L, 2);
    edge.flush();
    run(2);

    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("rpm 2"));
    assertThat(pointsAtCloud()).contains("temp 2");
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 300})
  void aClientsDeletionAfterARepairSurvivesALateDeletion(int points) throws Exception {
    syncDeletions = false;
    run(1);
    write(edge, "temp", 1L, 1);
    delete(edge, "temp", 1, 1000);
    write(edge, "temp", 2L, LongStream.rangeClosed(2, points + 1).toArray());
    edge.flush();
    awaitCaughtUp();
    delete(cloud, "temp", 1, 1000);
    edge.write(
        new LogEntry.SendAgain(1, List.of(new Resend.Part(DEVICE, new TimeRange(3, 1000)))),
        DEVICE);
    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 4"));
    delete(cloud, "temp", 4, 4);

    dropPipe();
    syncDeletions = true;
    write(edge, "rpm", 1L, 2);
    edge.flush();
    run(2);

    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("rpm 2"));
    assertThat(pointsAtCloud())
        .hasSize(points - 1)
        .contains("temp 3", "temp 5")
        .doesNotContain("temp 2", "temp 4");
  }

  @Test
  void aFileOfRowsThatWereStreamedBringsOnlyItsRest() throws Exception {
    sendAndEdit();
    write(edge, "temp", 2L, 7);
    awaitCaughtUp();
    write(cloud, "temp", 999L, 7);
    write(edge, "temp", 3L, 7);
    awaitCaughtUp();

    sealUnsent(() -> write(edge, "temp", 4L, 7, 8));

    assertValuesAtCloud("temp 1=999", "temp 3=1", "temp 7=4", "temp 8=4");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLargeEditSurvivesCompactionAndAFileOfStreamedRows(boolean deletes) throws Exception {
    run(1);
    // A merge includes a route only if it has several files.
    for (int file = 0; file < 2; file++) {
      write(edge, "temp", 1L, LARGE_EDIT);
      awaitCaughtUp();
      cloud.flush();
    }
    await().atMost(PATIENCE).until(this::cloudHasUnsettledRows);
    operate(PipeOperation.STOP, 1);
    write(edge, "temp", 2L, 0);
    edge.flush();
    edge.stop();
    edge.start();
    if (deletes) {
      delete(cloud, "temp", 0, Long.MAX_VALUE);
    } else {
      write(cloud, "temp", 999L, LARGE_EDIT);
    }
    compact(cloud);
    SealedFile replaced = line(cloud).image().files().get(0);

    operate(PipeOperation.START, 1);

    awaitCaughtUp();
    assertThat(temperaturesAtCloud())
        .isEqualTo(deletes ? Map.of("2", 1L) : Map.of("2", 1L, "999", (long) LARGE_EDIT.length));
    await().atMost(PATIENCE).until(() -> !cloudHasUnsettledRows());
    compact(cloud);
    await().atMost(PATIENCE).until(() -> !line(cloud).image().files().contains(replaced));
  }

  @Test
  void aDeletionOfAllTimesSparesRowsThatArriveForTheFirstTime() throws Exception {
    run(1);
    write(edge, "temp", 1L, 10);
    awaitCaughtUp();
    delete(cloud, "temp", Long.MIN_VALUE, Long.MAX_VALUE);
    sealUnsent(() -> write(edge, "temp", 2L, 11));
    assertValuesAtCloud("temp 11=2");
    write(edge, "temp", 3L, 12);
    awaitCaughtUp();

    sealUnsent(() -> write(edge, "temp", 4L, 5));

    assertValuesAtCloud("temp 5=4", "temp 11=2", "temp 12=3");
  }

  @Test
  void aDeletionOfAllTimesSparesTheEarlierTimesThatAlterPipeAdds() throws Exception {
    run(1);
    alter(new TimeRange(10, 20), "root.line.**");
    write(edge, "temp", 1L, 5, 10);
    assertValuesAtCloud("temp 10=1");
    delete(cloud, "temp", Long.MIN_VALUE, Long.MAX_VALUE);
    alter(TimeRange.ALL, "root.line.**");
    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 5"));
    assertValuesAtCloud("temp 5=1");
  }

  @Test
  void aRepeatedValueThatEqualsAnOlderOneOfTheReceiverIsNoEdit() throws Exception {
    write(cloud, "temp", 1L, 1);
    write(edge, "temp", 1L, 1);
    edge.flush();
    write(edge, "temp", 2L, 1);
    edge.flush();
    run(1);
    assertValuesAtCloud("temp 1=2");
    replacePipe();
    assertValuesAtCloud("temp 1=2");
  }

  @Test
  void aNewWriteAfterADeletionStillReplacesAnEdit() throws Exception {
    sendAndEdit();
    operate(PipeOperation.STOP, 1);
    delete(edge, "temp", 3, 3);
    write(edge, "temp", 5L, 1, 2);
    edge.flush();

    operate(PipeOperation.START, 1);

    assertValuesAtCloud("temp 1=5", "temp 2=5");
  }

  @Test
  void aRestoredSenderThatStartsOverUndoesNothing() throws Exception {
    sendAndEdit();
    edge.backUp(folder.resolve("backup"));
    write(edge, "rpm", 1L, 1);
    delete(edge, "rpm", 1, 1);
    awaitCaughtUp();

    edge.restore(folder.resolve("backup"));
    write(edge, "temp", 4L, 4);

    assertValuesAtCloud("temp 1=999", "temp 3=1", "temp 4=4");
  }

  @Test
  void historyThatAlterPipeAddsAgainUndoesNothing() throws Exception {
    sendAndEdit();
    alter(TimeRange.ALL, "root.line.*.rpm");
    write(edge, "temp", 4L, 4);
    awaitCaughtUp();

    alter(TimeRange.ALL, "root.line.**");

    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 4"));
    assertValuesAtCloud("temp 1=999", "temp 3=1", "temp 4=4");
  }

  /** The series is unknown at the cloud when its deletion first arrives. */
  @Test
  void aDeletionIsAppliedOnce() throws Exception {
    write(edge, "temp", 1L, 1);
    delete(edge, "temp", 0, 9);
    run(1);
    write(edge, "temp", 2L, 2);
    assertValuesAtCloud("temp 2=2");
    long appliedAt = line(cloud).image().lastDeletion();

    replacePipe();

    assertValuesAtCloud("temp 2=2");
    assertThat(line(cloud).image().lastDeletion()).isPositive().isEqualTo(appliedAt);
  }

  @Test
  void repairStillOverwrites() throws Exception {
    sendAndEdit();
    replacePipe();
    awaitCaughtUp();

    edge.write(new LogEntry.SendAgain(2, List.of(new Resend.Part(DEVICE, TimeRange.ALL))), DEVICE);

    assertValuesAtCloud("temp 1=1", "temp 2=1", "temp 3=1");
  }

  @Test
  void anEditBetweenTheComparisonAndTheLoadStays() throws Exception {
    run(1);
    write(edge, "temp", 1L, 1);
    awaitCaughtUp();
    LocalRegion region = line(cloud);
    Map.Entry<Source, AppliedPosition> applied =
        region.image().appliedPositions().entrySet().iterator().next();
    StoredSeries series =
        region.image().series(new SeriesKey(DEVICE, "temp")).orElseThrow().stored();
    var load =
        new LogEntry.LoadRows(
            applied.getKey(),
            Route.HERE,
            applied.getValue(),
            new AppliedPosition(1, 1, 999),
            List.of(new SeriesPoints(series, new long[] {1}, new long[] {2}, 1)));
    long readIndex = region.image().index();
    write(cloud, "temp", 999L, 1);

    assertThat(region.proposeUnlessEdited(load, readIndex, null).get())
        .isInstanceOf(ApplyResult.AppliedPositionMismatch.class);

    readIndex = region.image().index();
    write(cloud, "temp", 999L, 50);
    assertThat(region.proposeUnlessEdited(load, readIndex, null).get())
        .as("after an edit of another time")
        .isInstanceOf(ApplyResult.Applied.class);
  }

  @Test
  void aRestoredReceiverGetsBackWhatWasFetchedFromIt() throws Exception {
    write(cloud, "temp", 0L, 0);
    cloud.backUp(folder.resolve("backup"));
    write(cloud, "temp", 1L, 1);
    write(edge, "temp", 2L, 2);
    run(1);
    awaitCaughtUp();
    fetch(1, 1);
    long fetchedTo = line(edge).image().lastDataIndex();
    UUID receiver = cloud.targets().clusterId();
    await()
        .atMost(PATIENCE)
        .until(() -> line(edge).image().recordedDelivery(1, receiver) >= fetchedTo);

    cloud.restore(folder.resolve("backup"));
    write(edge, "temp", 3L, 3);

    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 3"));
    assertValuesAtCloud("temp 0=0", "temp 1=1", "temp 2=2", "temp 3=3");
  }

  /** The cloud corrects the first of three streamed rows, and deletes the second. */
  private void sendAndEdit() throws Exception {
    run(1);
    write(edge, "temp", 1L, 1, 2, 3);
    awaitCaughtUp();
    write(cloud, "temp", 999L, 1);
    delete(cloud, "temp", 2, 2);
  }

  private interface Writes {
    void run() throws Exception;
  }

  /**
   * Seals rows together with those that were streamed, and restarts the edge before it sends them.
   */
  private void sealUnsent(Writes writes) throws Exception {
    operate(PipeOperation.STOP, 1);
    writes.run();
    edge.flush();
    edge.stop();
    edge.start();
    operate(PipeOperation.START, 1);
  }

  private void dropPipe() throws Exception {
    operate(PipeOperation.DROP, 1);
    await().atMost(PATIENCE).until(() -> line(cloud).image().checkpoints().isEmpty());
  }

  private void replacePipe() throws Exception {
    dropPipe();
    run(2);
  }

  /** Adds enough files for the leader to order a merge, and waits for it. */
  private static void compact(PipeNode node) throws Exception {
    node.flush();
    for (int file = 0; file < 12; file++) {
      write(node, "rpm", 1L, LongStream.of(LARGE_EDIT).map(time -> -time).toArray());
      node.flush();
    }
    awaitFewerFiles(node, 12);
  }

  private static void awaitFewerFiles(PipeNode node, int limit) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              node.confirmPipes();
              return line(node).image().files().size() < limit;
            });
  }

  private boolean cloudHasUnsettledRows() {
    return line(cloud).image().sourceProgress().values().stream()
        .map(SourceProgress::settlement)
        .anyMatch(settlement -> settlement.settledAt() < settlement.loadedAt());
  }

  /** Returns how often each value occurs. */
  private Map<String, Long> temperaturesAtCloud() throws Exception {
    return cloud.points().entrySet().stream()
        .filter(point -> point.getKey().contains("temp"))
        .collect(Collectors.groupingBy(Map.Entry::getValue, Collectors.counting()));
  }

  private static void mergeAll(PipeNode node) throws Exception {
    node.flush();
    node.write(new LogEntry.Compact(-1, line(node).durableIndex(), true), DEVICE);
    await().atMost(PATIENCE).until(() -> line(node).image().orders().pending().isEmpty());
  }

  /** Loads a point of the cloud at the edge, as FETCH PIPE does. */
  private void fetch(long time, long value) throws Exception {
    SeriesInfo series = line(edge).image().series(new SeriesKey(DEVICE, "temp")).orElseThrow();
    var points = new PointBatch(TSDataType.INT64, new long[] {time}, new long[] {value}, 1);
    Path path = folder.resolve("fetched.tsfile");
    SealedFileWriter.Facts facts =
        new TsFileSealer(SealOptions.DEFAULT)
            .write(
                path,
                List.of(
                        new SealedFileWriter.DevicePoints(
                            DEVICE,
                            true,
                            List.of(new SealedFileWriter.Column(series.spec(), points))))
                    .iterator());
    var part =
        new TsFilePart(
            edge.clusterRegions.regionForWriting(DEVICE),
            path,
            facts,
            List.of(series),
            true,
            Runnable::run);
    Source fetch = Source.ofFetch(cloud.targets().clusterId());
    assertThat(
            part.load(
                    fetch,
                    Route.HERE,
                    null,
                    new AppliedPosition(1, 1, 1, line(edge).image().index()))
                .get())
        .isInstanceOf(LoadOutcome.Applied.class);
  }
}

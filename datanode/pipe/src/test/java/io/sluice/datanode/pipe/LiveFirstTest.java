package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.compact.Excess;
import io.sluice.storage.region.compact.UnsentDropPlan;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.sync.sender.report.FeedReport;
import io.sluice.sync.sender.report.Shipped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** New rows overtake a backlog, and the result is that of delivery in order. */
@Tag("pipes")
@Tag("essential")
@Execution(ExecutionMode.CONCURRENT)
class LiveFirstTest extends SelectingClusters {
  private static final String BULK = "root.line.bulk";
  private static final int BULK_ROWS = 20_000;

  private final Map<String, String> attributes =
      new HashMap<>(Map.of("backlog_order", "live_first"));

  /** Slow enough that the backlog takes many seconds. */
  private long bytesPerSecond = 1_024;

  @BeforeEach
  void setAttributes() {
    sinkOptions =
        sink ->
            sink.setLinkAttributes(Map.copyOf(attributes))
                .setRateLimitBytesPerSecond(bytesPerSecond);
  }

  @Test
  void aNewRowArrivesBeforeTheBacklogWhichReplacesNoLaterValue() throws Exception {
    writeBacklog();
    write(edge, "temp", 1L, 1, 2);
    edge.flush();
    run(1);
    awaitGap();

    write(edge, "temp", 2L, 2, 3);

    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 3"));
    assertThat(pointsAtCloud()).doesNotContain("temp 1");
    FeedReport report = edge.pipes().reports().get(0);
    assertThat(report.caughtUp()).isFalse();
    assertThat(report.backlog().files()).isPositive();
    assertThat(report.position()).isLessThan(report.lastDataIndex());
    assertThat(report.liveAtMs()).isPresent();
    int files = line(edge).image().files().size();
    finishAndCompare();
    assertThat(line(edge).image().files()).as("slices wait for no seal").hasSize(files);
  }

  @Test
  void filesThatArrivedLiveAreNoBacklogAndAreNotDroppedForIt() throws Exception {
    writeBacklog();
    run(1);
    awaitGap();
    // The gap is visible before the rows that it defers have been written to a file.
    await().atMost(PATIENCE).until(() -> line(edge).image().files().size() == 2);
    List<SealedFile> gap = line(edge).image().files();
    write(edge, "temp", 1L, 1);
    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 1"));
    edge.flush();
    var backlog =
        new PipeBacklog(
            () -> List.of(edge.source(line(edge))),
            region ->
                List.of(
                    new Shipped(
                        1, "p", 0, line(edge).durableIndex(), 0, true, PipeSelection.ALL, null)),
            () -> 0);
    backlog.look();
    long gapBytes = gap.stream().mapToLong(SealedFile::lengthBytes).sum();
    assertThat(backlog.bytes()).containsEntry("p", gapBytes);
    await()
        .atMost(PATIENCE)
        .until(() -> edge.pipes().reports().get(0).backlog().bytes() == gapBytes);
    RegionImage image = line(edge).image();
    var all = new Excess(Map.of(1L, image.index()), 0, Long.MAX_VALUE, false);
    assertThat(UnsentDropPlan.of(image, image, image.index(), all, Long.MIN_VALUE).files())
        .isEqualTo(gap);
  }

  @Test
  void aSeriesThatIsCreatedAndWidenedInAGapArrivesWithItsNewType() throws Exception {
    write(cloud, "temp", 1L, 1);
    write(edge, "level", 21L, 2);
    edge.write(
        new LogEntry.SetDataType(
            new TypeChange(DEVICE, Writes.spec("level", TSDataType.DOUBLE), Route.HERE)),
        DEVICE);
    writeBacklog();
    write(edge, "level", 21.5, 3);
    write(edge, "rpm", 1L, 100_000);
    run(1);
    awaitGap();
    finish();
    assertThat(cloud.points())
        .containsEntry(DEVICE + ".level 2", "21.0")
        .containsEntry(DEVICE + ".level 3", "21.5");
  }

  @Test
  void aRowWrittenJustBeforeTheLinkReturnsTravelsAheadAndOnlyOnce() throws Exception {
    writeBacklog();
    write(edge, "temp", 1L, 100_000);
    run(1);

    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 100000"));
    assertThat(cloud.points().size()).isLessThan(BULK_ROWS);
    write(cloud, "temp", 999L, 100_000);
    finish();

    assertThat(cloud.points())
        .containsEntry(DEVICE + ".temp 100000", "999")
        .hasSameSizeAs(edge.points());
  }

  @Test
  void deletionsBeforeInsideAndAfterTheGapAndANewTypeEndAsInOrder() throws Exception {
    run(1);
    write(edge, "temp rpm", 1L, 1, 2, 3);
    awaitCaughtUp();
    operate(PipeOperation.STOP, 1);
    writeBacklog();
    write(edge, "temp rpm", 2L, 4, 5, 6);
    delete(edge, "temp", 1, 4);
    write(edge, "temp", 3L, 2);
    operate(PipeOperation.START, 1);
    awaitGap();

    delete(edge, "temp", 6, 6);
    deleteSeries(edge, "rpm");
    write(edge, "rpm", 0.5, 5);

    finishAndCompare();
  }

  @Test
  void withoutSyncDelOpADeletedLaterValueStillWins() throws Exception {
    syncDeletions = false;
    run(1);
    operate(PipeOperation.STOP, 1);
    writeBacklog();
    write(edge, "temp", 1L, 1);
    operate(PipeOperation.START, 1);
    awaitGap();
    write(edge, "temp", 2L, 1);
    delete(edge, "temp", 1, 1);

    finish();

    assertThat(cloud.points()).containsEntry(DEVICE + ".temp 1", "2");
  }

  @Test
  void theBacklogOfADeletedSeriesReplacesNoLaterValueOfAnotherType() throws Exception {
    syncDeletions = false;
    run(1);
    operate(PipeOperation.STOP, 1);
    writeBacklog();
    write(edge, "temp", 1L, 1, 2);
    operate(PipeOperation.START, 1);
    awaitGap();
    deleteSeries(edge, "temp");
    write(edge, "temp", 0.5, 2);
    edge.flush();
    finish();
    assertThat(cloud.points())
        .containsEntry(DEVICE + ".temp 1", "1.0")
        .containsEntry(DEVICE + ".temp 2", "0.5");
  }

  @Test
  void streamedRowsAreNotSentAgainAndTheirRestReplacesAnEdit() throws Exception {
    run(1);
    write(edge, "temp", 1L, 1, 2);
    awaitCaughtUp();
    write(cloud, "temp", 999L, 1, 2);
    operate(PipeOperation.STOP, 1);
    write(edge, "temp", 2L, 2);
    writeBacklog();
    operate(PipeOperation.START, 1);
    awaitGap();

    finish();

    assertThat(cloud.points())
        .containsEntry(DEVICE + ".temp 1", "999")
        .containsEntry(DEVICE + ".temp 2", "2")
        .hasSameSizeAs(edge.points());
  }

  @Test
  void aGapSurvivesRestartsAndARestoreOfTheReceiver() throws Exception {
    writeBacklog();
    run(1);
    await().atMost(PATIENCE).until(() -> !cloud.points().isEmpty());
    cloud.backUp(folder.resolve("backup"));
    edge.stop();
    edge.start();
    finishAndCompare();

    cloud.restore(folder.resolve("backup"));

    awaitEqual();
  }

  @Test
  void prioritySeriesOfTheBacklogArriveBeforeItsBulk() throws Exception {
    attributes.put("priority", "root.**.temp");
    writeBacklog();
    write(edge, "temp", 1L, 1);
    edge.flush();

    run(1);

    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 1"));
    assertThat(cloud.points().size()).isLessThan(BULK_ROWS);
    finishAndCompare();
  }

  @Test
  void aNewPriorityAppliesToThePresentBacklog() throws Exception {
    writeBacklog();
    write(edge, "temp", 1L, 1);
    edge.flush();
    run(1);
    await().atMost(PATIENCE).until(() -> !cloud.points().isEmpty());
    attributes.put("priority", "root.**.temp");
    operate(PipeOperation.START, 1);

    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 1"));
    assertThat(cloud.points().size()).isLessThan(BULK_ROWS);
    finishAndCompare();
  }

  @Test
  void aPriorityRowOvertakesOneLargeWrite() throws Exception {
    attributes.putAll(Map.of("backlog_order", "", "priority", "root.**.temp"));
    run(1);
    write(edge, "temp", 1L, 1);
    awaitCaughtUp();
    writeBacklog();
    write(edge, "temp", 1L, 2);

    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 2"));
    assertThat(cloud.points().size()).isLessThan(BULK_ROWS);
    finishAndCompare();
  }

  @Test
  void addedHistoryArrivesInPartsBehindNewRowsAndSurvivesARestart() throws Exception {
    scope = scope.alteredTo(selection(TimeRange.ALL, DEVICE + ".*"));
    run(1);
    write(edge, "temp", 1L, 1);
    awaitCaughtUp();
    writeBacklog();
    awaitCaughtUp();
    alter(TimeRange.ALL, "root.**");
    await().atMost(PATIENCE).until(() -> cloud.points().size() > 1);
    write(edge, "temp", 1L, 2);

    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 2"));
    assertThat(cloud.points().size()).isLessThan(BULK_ROWS);
    edge.flush();
    edge.stop();
    edge.start();
    finishAndCompare();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "live_first"})
  void aUsedUpBudgetLetsOnlyPrioritySeriesTravelAndDropsNothing(String order) throws Exception {
    attributes.putAll(
        Map.of("backlog_order", order, "priority", "root.**.temp", "byte_budget", "10kB/day"));
    bytesPerSecond = 8_000;
    writeBacklog();
    run(1);
    await()
        .atMost(PATIENCE)
        .until(() -> edge.pipes().reports().toString().contains("byte_budget is used up"));
    write(edge, "temp", 1L, 1);
    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 1"));

    write(edge, "temp rpm", 2L, 2);
    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("temp 2"));
    assertThat(pointsAtCloud()).doesNotContain("rpm 2");
    assertThat(cloud.points().size()).isLessThan(2 * BULK_ROWS);
    assertThat(edge.pipes().reports().get(0).caughtUp()).isFalse();

    attributes.remove("byte_budget");
    finishAndCompare();
  }

  /** The file of every few rows is larger than the link can carry in time. */
  @Test
  void aGapDrainsBesideAWriterWhoseRowsCannotBeStreamed() throws Exception {
    var deadband =
        new SeriesProperties(null, Map.of(), Map.of(), Map.of("loss", "sdt", "compdev", "1"));
    edge.write(
        new LogEntry.CreateSeries(
            List.of(Writes.series(BULK, "thinned", TSDataType.INT64).with(deadband)), false),
        BULK);
    bytesPerSecond = 8_000;
    writeBacklog();
    String sensors =
        IntStream.range(0, 300).mapToObj(i -> "s" + i).collect(Collectors.joining(" "));
    var time = new AtomicLong(100_000);
    run(1);

    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              write(edge, sensors, 1L, time.addAndGet(1_000));
              return pointsAtCloud()
                  .containsAll(List.of(BULK + ".s " + (2 * BULK_ROWS - 1), "s0 120000"));
            });

    finishAndCompare();
  }

  private void writeBacklog() throws Exception {
    var random = new Random(1);
    List<SeriesSpec> specs = List.of(Writes.spec("s", TSDataType.INT64));
    for (int file = 0; file < 2; file++) {
      List<LogEntry.Row> rows = new ArrayList<>();
      for (int i = 0; i < BULK_ROWS; i++) {
        rows.add(
            new LogEntry.Row(
                BULK,
                false,
                (long) file * BULK_ROWS + i,
                specs,
                List.of((long) random.nextInt(200))));
      }
      edge.write(new LogEntry.InsertRows(rows), BULK);
      if (file == 0) {
        edge.flush();
      }
    }
  }

  private void awaitGap() {
    await().atMost(PATIENCE).until(() -> !line(edge).image().deferralsOf(1).gaps().isEmpty());
  }

  private void finish() throws Exception {
    bytesPerSecond = 0;
    operate(PipeOperation.START, 1);
    awaitCaughtUp();
  }

  private void finishAndCompare() throws Exception {
    finish();
    assertThat(cloud.points()).isEqualTo(edge.points());
  }
}

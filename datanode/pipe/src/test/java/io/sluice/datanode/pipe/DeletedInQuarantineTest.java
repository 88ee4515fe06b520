package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.request.QuarantineRequest;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.sender.report.FeedReport;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pipe without SyncDelOp sends the deleted points of a series that the cloud has rejected. */
@Tag("pipes")
class DeletedInQuarantineTest extends ConnectedClusters {
  private static final String DEVICE = "root.line.d";
  private static final List<PathPattern> SERIES = List.of(PathPattern.parse(DEVICE + ".v"));

  DeletedInQuarantineTest() {
    super(1, 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void deletedPointsArriveWithTheRelease(boolean deletedFirst) throws Exception {
    conflict();
    operate(PipeOperation.CREATE, 1);
    put(TSDataType.INT64, 1, 1L);
    put(TSDataType.INT64, 2, 2L);
    if (deletedFirst) {
      deleteBefore(2);
    }
    operate(PipeOperation.START, 1);
    awaitQuarantine();
    deleteBefore(2);
    assertThat(omittedTimes()).isEqualTo(new TimeRange(1, 2));

    resolveAndRelease();
    awaitAtCloud(Map.of(DEVICE + ".v 1", "1", DEVICE + ".v 2", "2"));
  }

  @Test
  void aDeletionStillAppliesToPointsThatWereDelivered() throws Exception {
    run(1);
    put(TSDataType.INT64, 1, 1L);
    edge.flush();
    awaitEqual();
    cloud.write(new LogEntry.DeleteSeries(SERIES), DEVICE);
    conflict();
    put(TSDataType.INT64, 2, 2L);
    awaitQuarantine();
    deleteBefore(3);

    resolveAndRelease();
    awaitAtCloud(Map.of(DEVICE + ".v 2", "2"));
  }

  @Test
  void mergesKeepTheDeletedPoints() throws Exception {
    conflict();
    run(1);
    int files = 12;
    for (long time = 0; time < files; time++) {
      put(TSDataType.INT64, time, time);
      edge.flush();
    }
    awaitQuarantine();
    deleteBefore(files);
    // Only a region with many files merges those that a pipe still needs.
    for (long time = files; time < 3L * files; time++) {
      put(TSDataType.INT64, time, time);
      edge.flush();
    }
    awaitQuarantine();
    edge.confirmPipes();
    await().atMost(PATIENCE).until(() -> edge.regions().get(0).image().files().size() < 2 * files);

    resolveAndRelease();
    awaitSettled();
    assertThat(cloud.points()).hasSize(3 * files);
  }

  @Test
  void bothTypesOfARecreatedSeriesArrive() throws Exception {
    conflict();
    run(1);
    put(TSDataType.INT64, 1, 1L);
    awaitQuarantine();
    edge.write(new LogEntry.DeleteSeries(SERIES), DEVICE);
    put(TSDataType.DOUBLE, 2, 2.5);
    assertThat(omittedTimes()).isEqualTo(new TimeRange(1, 2));

    resolveAndRelease();
    awaitAtCloud(Map.of(DEVICE + ".v 1", "1.0", DEVICE + ".v 2", "2.5"));
  }

  @Test
  void pointsThatWereGivenUpStaySoAfterALaterDeletionAndARestart() throws Exception {
    conflict();
    run(1);
    put(TSDataType.INT64, 1, 1L);
    put(TSDataType.INT64, 2, 2L);
    awaitQuarantine();
    deleteBefore(2);
    edge.write(new LogEntry.DiscardDeleted(1), DEVICE);
    awaitQuarantine();
    deleteBefore(3);
    edge.flush();
    edge.stop();
    edge.start();
    operate(PipeOperation.START, 1);
    assertThat(omittedTimes()).isEqualTo(new TimeRange(2, 2));

    resolveAndRelease();
    awaitAtCloud(Map.of(DEVICE + ".v 2", "2"));
  }

  @Test
  void aSeriesThatWasRecreatedToFitFlowsAfterItsOldPointsAreGivenUp() throws Exception {
    conflict();
    run(1);
    put(TSDataType.INT64, 1, 7L);
    awaitQuarantine();
    edge.write(new LogEntry.DeleteSeries(SERIES), DEVICE);
    put(TSDataType.BOOLEAN, 2, true);
    edge.retry(1);
    awaitQuarantine();

    edge.write(new LogEntry.DiscardDeleted(1), DEVICE);
    awaitAtCloud(Map.of(DEVICE + ".v 2", "true"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAddedHistoryHasThePointsThatWereDeletedAfterItsSelection(boolean rejected)
      throws Exception {
    if (rejected) {
      conflict();
    }
    scope = scope.with(SelectingClusters.selection(TimeRange.ALL, DEVICE + ".other"));
    put(TSDataType.INT64, 1, 1L);
    put(TSDataType.INT64, 2, 2L);
    edge.flush();
    run(1);
    awaitSettled();
    deleteBefore(2);
    cloud.stop();
    scope = scope.alteredTo(SelectingClusters.selection(TimeRange.ALL, DEVICE + ".*"));
    operate(PipeOperation.ALTER, 1);
    await()
        .atMost(PATIENCE)
        .until(() -> !edge.regions().get(0).image().quarantine().selectionSteps(1).isEmpty());
    deleteBefore(3);
    cloud.start();

    if (rejected) {
      awaitQuarantine();
      resolveAndRelease();
    }
    awaitAtCloud(Map.of(DEVICE + ".v 2", "2"));
  }

  private void conflict() throws Exception {
    cloud.write(
        new LogEntry.CreateSeries(List.of(Writes.series(DEVICE, "v", TSDataType.BOOLEAN)), false),
        DEVICE);
  }

  private void resolveAndRelease() throws Exception {
    cloud.write(new LogEntry.DeleteSeries(SERIES), DEVICE);
    edge.retry(1);
  }

  private void put(TSDataType type, long time, Object value) throws Exception {
    var row =
        new LogEntry.Row(DEVICE, false, time, List.of(Writes.spec("v", type)), List.of(value));
    edge.write(new LogEntry.InsertRows(List.of(row)), DEVICE);
  }

  private void deleteBefore(long time) throws Exception {
    edge.write(new LogEntry.DeleteData(SERIES, TimeRange.before(time)), DEVICE);
  }

  private TimeRange omittedTimes() throws Exception {
    List<QuarantinedRange> held =
        edge.clusterRegions.regionOf(DEVICE).ask(new QuarantineRequest(1, true));
    return held.get(0).times();
  }

  private void awaitQuarantine() {
    await()
        .atMost(PATIENCE)
        .until(() -> edge.held(1).stream().anyMatch(one -> one.series().held()));
    awaitSettled();
  }

  private void awaitSettled() {
    await()
        .atMost(PATIENCE)
        .until(() -> edge.pipes().reports().stream().anyMatch(DeletedInQuarantineTest::hasSentAll));
  }

  private static boolean hasSentAll(FeedReport report) {
    return report.position() >= report.lastDataIndex();
  }

  private void awaitAtCloud(Map<String, String> points) throws Exception {
    awaitSettled();
    assertThat(cloud.points()).isEqualTo(points);
  }
}

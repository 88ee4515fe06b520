package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.verify.RowDifference;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.entry.LogEntry;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An edge in milliseconds sends to a cloud in nanoseconds. */
@Tag("pipes")
class FinerReceiverTest extends SelectingClusters {
  @BeforeEach
  void storeNanosecondsAtTheCloud() throws Exception {
    cloud.restartWith(TimePrecision.NANOSECOND);
  }

  private void writeTimestampValue(long time, long value) throws Exception {
    edge.write(
        new LogEntry.InsertRows(
            List.of(
                new LogEntry.Row(
                    DEVICE,
                    true,
                    time,
                    List.of(spec("at", TSDataType.TIMESTAMP)),
                    List.of(value)))),
        DEVICE);
  }

  @Test
  void filesRowsAndDeletionsAreConvertedAndCompareEqual() throws Exception {
    write(edge, "temp", 1L, -1, 2, 3, 4);
    writeTimestampValue(2, 7);
    edge.flush();
    run(1);
    awaitCaughtUp();
    write(edge, "temp", 2L, 5);
    writeTimestampValue(5, -8);
    awaitCaughtUp();
    delete(edge, "temp", 3, 4);

    assertValuesAtCloud(
        "temp -1000000=1",
        "temp 2000000=1",
        "temp 5000000=2",
        "at 2000000=7000000",
        "at 5000000=-8000000");
    write(cloud, "temp", 9L, 2_000_001);
    assertThat(verify().differences()).isEmpty();
    write(cloud, "temp", 9L, 5_000_000);
    assertThat(verify().differences())
        .singleElement()
        .extracting(RowDifference::span)
        .isEqualTo(new TimeRange(5, 5));
  }

  @Test
  void aDeletedSeriesIsRemoved() throws Exception {
    run(1);
    write(edge, "temp rpm", 1L, 1);
    awaitCaughtUp();
    deleteSeries(edge, "rpm");

    assertAtCloud("temp 1000000");
    assertThat(line(cloud).image().series(new SeriesKey(DEVICE, "rpm"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPointAfterTheYear2262QuarantinesOnlyItsSeries(boolean streamed) throws Exception {
    write(edge, "rpm", 1L, 1);
    if (streamed) {
      run(1);
      awaitCaughtUp();
    }
    write(edge, "temp", 1L, 9_300_000_000_000L);
    write(edge, "rpm", 1L, 2);
    if (!streamed) {
      edge.flush();
      run(1);
    }

    assertAtCloud("rpm 1000000", "rpm 2000000");
    assertThat(line(edge).image().quarantine().of(1).toString())
        .contains("the point at time 9300000000000 is out of range for nanoseconds");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNumberThatBecomesATimestampIsQuarantinedUntilItIsSentWhole(boolean alsoAsFile)
      throws Exception {
    run(1);
    write(edge, "at", 7L, 1);
    awaitCaughtUp();
    edge.write(
        new LogEntry.SetDataType(
            new TypeChange(DEVICE, spec("at", TSDataType.TIMESTAMP), Route.HERE)),
        DEVICE);
    writeTimestampValue(2, 8);
    if (alsoAsFile) {
      edge.flush();
    }
    assertValuesAtCloud("at 1000000=7");
    assertThat(line(edge).image().quarantine().of(1).all()).hasSize(1);

    deleteSeries(cloud, "at");
    edge.write(new LogEntry.Rejoin(1), DEVICE);

    await().atMost(PATIENCE).until(() -> pointsAtCloud().size() == 2);
    assertValuesAtCloud("at 1000000=7000000", "at 2000000=8000000");
  }

  @Test
  void aCorruptFileIsRestoredWithConvertedRows() throws Exception {
    write(edge, "temp", 1L, 1, 2, 3);
    edge.flush();
    run(1);
    awaitCaughtUp();

    assertThat(corruptAndRestore())
        .singleElement()
        .extracting(outcome -> outcome.file().times())
        .isEqualTo(new TimeRange(1, 3));
    assertAtCloud("temp 1000000", "temp 2000000", "temp 3000000");
  }

  @Test
  void aFinerSenderIsRefused() throws Exception {
    edge.restartWith(TimePrecision.NANOSECOND);
    cloud.restartWith(TimePrecision.MICROSECOND);
    write(edge, "temp", 1L, 1);
    run(1);

    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(edge.pipes().reports())
                    .singleElement()
                    .extracting(feed -> feed.health().cause())
                    .asString()
                    .contains(
                        "REFUSED",
                        "stores timestamps in nanoseconds, but the receiver stores them in microseconds"));
    assertThat(pointsAtCloud()).isEmpty();
  }
}

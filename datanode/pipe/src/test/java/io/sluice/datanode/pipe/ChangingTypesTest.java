package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.datanode.verify.RowDifference;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A series has different types over time, or at the two ends of a pipe. */
@Tag("pipes")
class ChangingTypesTest extends SelectingClusters {
  private static final long BEYOND_DOUBLE = (1L << 53) + 1;

  ChangingTypesTest() {
    syncDeletions = false;
  }

  @Test
  @Tag("essential")
  void unsentPointsOfARecreatedSeriesArrive() throws Exception {
    run(1);
    put(edge, "v", TSDataType.INT64, 1, 1L);
    awaitCaughtUp();
    operate(PipeOperation.STOP, 1);
    put(edge, "v", TSDataType.INT64, 2, 2L);
    edge.flush();
    put(edge, "v", TSDataType.INT64, 3, 3L);
    deleteSeries(edge, "v");
    put(edge, "v", TSDataType.BOOLEAN, 4, true);
    operate(PipeOperation.START, 1);
    assertValuesAtCloud("v 1=1", "v 2=2", "v 3=3");
    assertThat(held()).containsExactly("v");
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void theReceiverConvertsAndVerifyComparesValues(boolean asFile, boolean alignedAtCloud)
      throws Exception {
    put(cloud, alignedAtCloud, "n", TSDataType.DOUBLE, 1, 1.0);
    put(cloud, alignedAtCloud, "f", TSDataType.DOUBLE, 1, 1.0);
    put(cloud, alignedAtCloud, "s", TSDataType.STRING, 1, text("a"));
    put(cloud, alignedAtCloud, "i", TSDataType.INT32, 1, 1);
    delete(cloud, "*", 1, 1);
    put(edge, !alignedAtCloud, "n", TSDataType.INT32, 2, 2);
    put(edge, !alignedAtCloud, "f", TSDataType.FLOAT, 3, 21.3f);
    put(edge, !alignedAtCloud, "s", TSDataType.TEXT, 2, text("b"));
    put(edge, !alignedAtCloud, "i", TSDataType.DOUBLE, 4, 4.0);
    put(edge, !alignedAtCloud, "other", TSDataType.BOOLEAN, 2, true);
    if (asFile) {
      edge.flush();
    }
    run(1);
    assertValuesAtCloud("n 2=2.0", "f 3=21.3", "s 2=b", "i 4=4", "other 2=true");
    assertThat(line(cloud).image().files()).filteredOn(SealedFile::loaded).hasSize(asFile ? 1 : 0);
    assertThat(held()).isEmpty();
    assertThat(verify().differences()).isEmpty();

    put(cloud, alignedAtCloud, "n", TSDataType.DOUBLE, 2, 2.5);
    put(cloud, alignedAtCloud, "f", TSDataType.DOUBLE, 3, 21.300000001);
    assertThat(verify().differences().stream().mapToLong(RowDifference::changed).sum())
        .isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyASeriesWithAValueThatWouldChangeIsQuarantined(boolean asFile) throws Exception {
    put(cloud, "big", TSDataType.DOUBLE, 1, 1.0);
    put(cloud, "small", TSDataType.DOUBLE, 1, 1.0);
    put(cloud, "text", TSDataType.TEXT, 1, text("a"));
    put(edge, "big", TSDataType.INT64, 2, BEYOND_DOUBLE);
    put(edge, "small", TSDataType.INT64, 2, 2L);
    put(edge, "text", TSDataType.INT64, 2, 2L);
    if (asFile) {
      edge.flush();
    }
    run(1);
    assertValuesAtCloud("big 1=1.0", "small 1=1.0", "small 2=2.0", "text 1=a");
    assertThat(held()).containsExactly("big", "text");
    assertThat(edge.held(1).get(0).series().reason())
        .contains("registered type DOUBLE", "the value 9007199254740993 at time 2 would change");
  }

  @Test
  void aNewPipeRecognizesConvertedPointsAndKeepsEdits() throws Exception {
    put(cloud, "v", TSDataType.DOUBLE, 1, 1.0);
    put(edge, "v", TSDataType.INT32, 2, 2);
    put(edge, "v", TSDataType.INT32, 3, 3);
    run(1);
    awaitCaughtUp();
    put(cloud, "v", TSDataType.DOUBLE, 3, 3.5);
    operate(PipeOperation.DROP, 1);
    put(edge, "v", TSDataType.INT32, 4, 4);
    edge.flush();
    run(2);
    await().atMost(PATIENCE).until(() -> pointsAtCloud().contains("v 4"));
    assertValuesAtCloud("v 1=1.0", "v 2=2.0", "v 3=3.5", "v 4=4.0");
    assertThat(line(cloud).image().files())
        .last()
        .extracting(SealedFile::times)
        .isEqualTo(new TimeRange(4, 4));
  }

  @Test
  void aCorruptFileOfConvertedPointsIsRestored() throws Exception {
    var series = new SeriesInfo(DEVICE, true, Writes.spec("v", TSDataType.DOUBLE));
    cloud.write(new LogEntry.CreateSeries(List.of(series), false), DEVICE);
    put(edge, "v", TSDataType.INT32, 2, 2);
    run(1);
    awaitCaughtUp();
    corruptAndRestore();
    assertValuesAtCloud("v 2=2.0");
  }

  @Test
  void aChangeIsReplicatedInOrderAndSurvivesMergesAndRestarts() throws Exception {
    put(cloud, "own", TSDataType.BOOLEAN, 1, true);
    run(1);
    put(edge, "v", TSDataType.INT32, 1, 1);
    assertValuesAtCloud("own 1=true", "v 1=1");
    setType(edge, "v", TSDataType.FLOAT);
    assertValuesAtCloud("own 1=true", "v 1=1.0");

    operate(PipeOperation.STOP, 1);
    put(edge, "v", TSDataType.FLOAT, 2, 21.3f);
    setType(edge, "v", TSDataType.DOUBLE);
    List<String> values = new ArrayList<>(List.of("own 1=true", "v 1=1.0", "v 2=21.3"));
    for (int time = 3; time < 12; time++) {
      put(edge, "v", TSDataType.DOUBLE, time, Math.PI);
      edge.flush();
      values.add("v " + time + "=" + Math.PI);
    }
    edge.stop();
    edge.start();
    operate(PipeOperation.START, 1);
    assertValuesAtCloud(values.toArray(String[]::new));
    assertThat(verify().differences()).isEmpty();

    Map<String, String> before = edge.points();
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              edge.confirmPipes();
              return line(edge).image().files().size() == 1;
            });
    assertThat(edge.points()).isEqualTo(before).containsEntry(DEVICE + ".v 2", "21.3");
  }

  @Test
  void aChangeIsRefusedWhileAStoredValueWouldBeRounded() throws Exception {
    put(edge, "v", TSDataType.INT64, 1, BEYOND_DOUBLE);
    put(edge, "v", TSDataType.INT64, 2, 2L);
    edge.flush();
    assertThatThrownBy(() -> setType(edge, "v", TSDataType.DOUBLE))
        .hasMessageContaining("it has the value 9007199254740993");
    delete(edge, "v", 1, 1);
    setType(edge, "v", TSDataType.DOUBLE);
    assertThat(edge.points()).isEqualTo(Map.of(DEVICE + ".v 2", "2.0"));
  }

  @Test
  void aReceiverWidensASeriesUnaskedOnlyIfNobodyElseWritesItsDevice() throws Exception {
    run(1);
    put(edge, "v", TSDataType.INT64, 1, 1L);
    put(edge, "w", TSDataType.INT64, 1, 1L);
    deleteSeries(edge, "*");
    put(edge, "v", TSDataType.DOUBLE, 2, 2.5);
    assertValuesAtCloud("v 1=1.0", "v 2=2.5", "w 1=1");

    put(cloud, "w", TSDataType.INT64, 1, 7L);
    put(edge, "w", TSDataType.DOUBLE, 2, 2.5);
    assertValuesAtCloud("v 1=1.0", "v 2=2.5", "w 1=7");
    assertThat(edge.held(1).get(0).series().reason())
        .endsWith("run ALTER TIMESERIES root.line.d.w SET DATA TYPE DOUBLE");
    setType(cloud, "w", TSDataType.DOUBLE);
    edge.retry(1);
    assertValuesAtCloud("v 1=1.0", "v 2=2.5", "w 1=7.0", "w 2=2.5");
  }

  private static void setType(PipeNode node, String name, TSDataType type) throws Exception {
    var change = new TypeChange(DEVICE, Writes.spec(name, type), Route.HERE);
    node.write(new LogEntry.SetDataType(change), DEVICE);
  }

  private static Binary text(String text) {
    return new Binary(text, StandardCharsets.UTF_8);
  }

  private static void put(PipeNode node, String name, TSDataType type, long time, Object value)
      throws Exception {
    put(node, false, name, type, time, value);
  }

  private static void put(
      PipeNode node, boolean aligned, String name, TSDataType type, long time, Object value)
      throws Exception {
    var row =
        new LogEntry.Row(DEVICE, aligned, time, List.of(Writes.spec(name, type)), List.of(value));
    node.write(new LogEntry.InsertRows(List.of(row)), DEVICE);
  }

  private List<String> held() throws Exception {
    return edge.held(1).stream()
        .map(QuarantinedRange::series)
        .filter(QuarantinedSeries::held)
        .map(series -> series.key().measurement())
        .toList();
  }
}

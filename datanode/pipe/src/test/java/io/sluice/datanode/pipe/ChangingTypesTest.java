package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.PipeOperation;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A series has different types over time, or at the two ends of a pipe. */
@Tag("slow")
class ChangingTypesTest extends SelectingClusters {
  ChangingTypesTest() {
    syncDeletions = false;
  }

  @Test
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

package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.sluice.common.path.PathPattern;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.file.Path;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The floors that keep compaction from removing what a pipe needs. */
@Tag("pipes")
@Tag("essential")
class PipeRetentionTest {
  private static final String DEVICE = "root.plant.d";

  @TempDir Path folder;

  @Test
  void nodeThatMayHaveMissedAPipeKeepsDeletedPoints() throws Exception {
    try (var cluster = InProcessCluster.start(folder, 1, PipeNode.factory(1))) {
      PipeNode node = cluster.node(1);
      SeriesSpec spec =
          new SeriesSpec("s", TSDataType.INT64, TSEncoding.PLAIN, CompressionType.LZ4);
      node.write(
          new LogEntry.InsertRows(
              List.of(new LogEntry.Row(DEVICE, false, 1, List.of(spec), List.of(1L)))),
          DEVICE);
      assertThat(floors(node, false)).isEmpty();

      node.write(new LogEntry.DeleteSeries(List.of(PathPattern.parse(DEVICE + ".s"))), DEVICE);

      assertThat(floors(node, true)).isEmpty();
      assertThat(floors(node, false))
          .extracting(PipeFloor::position, PipeFloor::deletions)
          .containsExactly(tuple(0L, false));
    }
  }

  private List<PipeFloor> floors(PipeNode node, boolean tableComplete) {
    var holds = new BackupHolds(node.host(), null, null, folder.resolve("holds"));
    return new PipeRetention(
            node.host(),
            region -> List.of(),
            () -> true,
            () -> tableComplete,
            null,
            holds,
            null,
            null)
        .of(node.regions().get(0).id())
        .orElseThrow();
  }
}

package io.sluice.datanode.pipe.fetch;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.StoredSeries;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.pipe.PipeNode;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.PropertyLayer;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("pipes")
@Tag("essential")
class FetchedPointsTest {
  private static final String DEVICE = "root.line.d";
  private static final StoredSeries SERIES =
      new StoredSeries(DEVICE, "s", false, TSDataType.INT64, TSEncoding.PLAIN, CompressionType.LZ4);

  @TempDir Path folder;

  @Test
  void aWriteBetweenTheComparisonAndTheLoadIsNotOverwritten() throws Exception {
    try (InProcessCluster<PipeNode> cluster =
        InProcessCluster.start(folder.resolve("box"), 1, PipeNode.factory(1))) {
      PipeNode node = cluster.node(1);
      Queue<Long> concurrentTimes = new ArrayDeque<>(List.of(1L, 2L, 99L));
      SealedFileWriter writesMeanwhile =
          (path, devices) -> {
            try {
              node.write(row(DEVICE, "s", concurrentTimes.remove(), -1), DEVICE);
            } catch (Exception e) {
              throw new IOException(e);
            }
            return new TsFileSealer(SealOptions.DEFAULT).write(path, devices);
          };
      var points =
          new FetchedPoints(node.clusterRegions, writesMeanwhile, folder, UUID.randomUUID());
      points.add(SERIES, sevens());

      points.flush();

      String at = DEVICE + ".s ";
      assertThat(node.points())
          .isEqualTo(Map.of(at + 1, "-1", at + 2, "-1", at + 3, "7", at + 99, "-1"));
      assertThat(List.of(points.stored(), points.skipped())).containsExactly(1L, 2L);
    }
  }

  @Test
  void theRegionsLatestRowsInTheRangeAreNoConcurrentWrite() throws Exception {
    try (InProcessCluster<PipeNode> cluster =
        InProcessCluster.start(folder.resolve("box"), 1, PipeNode.factory(1))) {
      PipeNode node = cluster.node(1);
      node.write(row(DEVICE, "s", 2, -1), DEVICE);
      var points = fetchedInto(node);
      points.add(SERIES, sevens());
      points.flush();

      String at = DEVICE + ".s ";
      assertThat(node.points()).isEqualTo(Map.of(at + 1, "7", at + 2, "-1", at + 3, "7"));
    }
  }

  @Test
  void pointsGetTheLocalTypeAndAlignmentUnlessAValueWouldChange() throws Exception {
    try (InProcessCluster<PipeNode> cluster =
        InProcessCluster.start(folder.resolve("box"), 1, PipeNode.factory(1))) {
      PipeNode node = cluster.node(1);
      node.write(row(DEVICE, "s", 2, -1), DEVICE);
      var points = fetchedInto(node);
      var remote =
          new StoredSeries(
              DEVICE, "s", true, TSDataType.DOUBLE, TSEncoding.GORILLA, CompressionType.LZ4);
      points.add(
          remote, new PointBatch(TSDataType.DOUBLE, new long[] {1, 2}, new double[] {7, 0.5}, 2));
      points.flush();
      points.add(remote, new PointBatch(TSDataType.DOUBLE, new long[] {3}, new double[] {21.5}, 1));

      assertThatThrownBy(points::flush).hasMessageContaining("the value 21.5 at time 3");
      assertThat(node.points()).isEqualTo(Map.of(DEVICE + ".s 1", "7", DEVICE + ".s 2", "-1"));
    }
  }

  @Test
  void theTagsThatTheSenderHasGivenToASeriesStay() throws Exception {
    try (InProcessCluster<PipeNode> cluster =
        InProcessCluster.start(folder.resolve("box"), 1, PipeNode.factory(1))) {
      ClusterRegions regions = cluster.node(1).clusterRegions;
      var sender = new Source(UUID.randomUUID(), UUID.randomUUID());
      SeriesProperties tags = SeriesProperties.NONE.with(Map.of("unit", "bar"), Map.of());
      var update =
          new PropertyUpdate(SeriesInfo.of(SERIES), List.of(new PropertyLayer(Route.HERE, tags)));
      RegionAccess region = regions.regionForWriting(DEVICE);
      region
          .propose(
              new LogEntry.LoadProperties(
                  sender, PropertyPosition.NONE, new PropertyPosition(1, 1, 1, 1), List.of(update)))
          .join();
      var points =
          new FetchedPoints(
              regions, new TsFileSealer(SealOptions.DEFAULT), folder, sender.clusterId());

      points.add(SERIES, sevens());
      points.flush();

      assertThat(region.ask(new SeriesRequest(List.of(PathPattern.parse(SERIES.path())))))
          .extracting(SeriesInfo::properties)
          .containsExactly(tags);
    }
  }

  private static PointBatch sevens() {
    return new PointBatch(TSDataType.INT64, new long[] {1, 2, 3}, new long[] {7, 7, 7}, 3);
  }

  private FetchedPoints fetchedInto(PipeNode node) {
    return new FetchedPoints(
        node.clusterRegions, new TsFileSealer(SealOptions.DEFAULT), folder, UUID.randomUUID());
  }
}

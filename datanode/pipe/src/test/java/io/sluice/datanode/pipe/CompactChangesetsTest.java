package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.sync.PipeSelection;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster has compact files only if all its nodes can merge them. */
@Tag("pipes")
class CompactChangesetsTest extends ConnectedClusters {
  private static final List<SeriesSpec> COLUMNS =
      Stream.of("a", "b", "c")
          .map(
              name ->
                  new SeriesSpec(
                      name, TSDataType.DOUBLE, TSEncoding.GORILLA, CompressionType.SNAPPY))
          .toList();

  CompactChangesetsTest() {
    super(1, 2);
  }

  @ParameterizedTest
  @CsvSource({"6,6", "6,5", "5,6"})
  void theReceiverGetsALayoutThatItCanUse(int edgeLevel, int cloudLevel) throws Exception {
    edge.restartAtLevel(edgeLevel);
    cloud.restartAtLevel(cloudLevel);
    fillEdge();

    run(1);

    awaitEqual();
    checkFiles(edge, edgeLevel == 6);
    checkFiles(cloud, edgeLevel == 6 && cloudLevel == 6);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void theHistoryOfAWiderSelectionIsCompactToo(int cloudLevel) throws Exception {
    cloud.restartAtLevel(cloudLevel);
    fillEdge();
    scope = scope.with(PipeSelection.from(Long.MAX_VALUE));
    run(1);
    await()
        .atMost(PATIENCE)
        .until(() -> edge.pipes().reports().stream().anyMatch(feed -> feed.position() > 0));

    scope = scope.alteredTo(PipeSelection.ALL);
    operate(PipeOperation.ALTER, 1);

    awaitEqual();
    checkFiles(cloud, cloudLevel == 6);
  }

  private void fillEdge() throws Exception {
    var random = new Random(1);
    for (String device : List.of("root.line.oven", "root.line.pump", "root.line.fan")) {
      edge.write(
          new LogEntry.InsertRows(
              LongStream.range(0, 500)
                  .mapToObj(
                      row ->
                          new LogEntry.Row(
                              device,
                              false,
                              row * 1_000 + random.nextInt(7),
                              COLUMNS,
                              List.of(row / 10.0, row / 3.0, -0.0)))
                  .toList()),
          device);
    }
    edge.flush();
  }

  private static void checkFiles(PipeNode node, boolean compact) throws IOException {
    List<Boolean> shared = new ArrayList<>();
    for (LocalRegion region : node.regions()) {
      for (SealedFile sealed : region.image().files()) {
        try (OpenTsFile file = OpenTsFile.open(sealed.path())) {
          for (IDeviceID id : file.devices()) {
            shared.add(DeviceIndex.read(file, id).sharesTimes());
            var key = new SeriesKey(DeviceIds.pathOf(id), "a");
            assertThat(region.image().series(key))
                .contains(new SeriesInfo(key.device(), false, COLUMNS.get(0)));
          }
        }
      }
    }
    assertThat(shared).containsExactly(compact, compact, compact);
  }
}

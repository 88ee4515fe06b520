package io.sluice.datanode.restore;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.backup.BackupItem;
import io.sluice.common.backup.BackupItem.Kind;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.pipe.PipeNode;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.ForwardingRegion;
import io.sluice.datanode.routing.ForwardingRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.BackedUpState;
import io.sluice.storage.point.BoundarySearch;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.SealedFileWriter.Column;
import io.sluice.storage.tsfile.write.SealedFileWriter.DevicePoints;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("storage")
class SeriesRestoreTest {
  private static final String DEVICE = "root.line.d";
  private static final String AT = DEVICE + ".s ";
  private static final SeriesSpec SPEC =
      new SeriesSpec("s", TSDataType.DOUBLE, TSEncoding.PLAIN, CompressionType.LZ4);

  @TempDir Path folder;
  private final Deque<BackupItem> items = new ArrayDeque<>();
  private InProcessCluster<PipeNode> cluster;
  private PipeNode node;

  @BeforeEach
  void start() throws Exception {
    cluster = InProcessCluster.start(folder.resolve("cloud"), 1, PipeNode.factory(1));
    node = cluster.node(1);
    node.write(row(DEVICE, "s", 2, -1), DEVICE);
    var update = new PropertyUpdate(new SeriesInfo(DEVICE, false, SPEC), List.of());
    byte[] entry =
        LogEntryBytes.encode(LogEntry.LoadProperties.restored(Source.LOAD, List.of(update)));
    items.add(BackupItem.of(Kind.DATABASE, "root.line", 0));
    items.add(BackupItem.of(Kind.SERIES, Base64.getUrlEncoder().encodeToString(entry)));
    items.add(BackupItem.of(Kind.TOTALS, 1, 0));
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Test
  void presentValuesStayAndTheFirstFileWins() throws Exception {
    addFile(8, 2, 3);
    addFile(7, 1, 2, 3);

    SeriesRestore.Totals totals = restore(node.clusterRegions);

    assertThat(node.points()).isEqualTo(Map.of(AT + 1, "7", AT + 2, "-1", AT + 3, "8"));
    assertThat(List.of(totals.points(), totals.skippedPoints())).containsExactly(2L, 3L);
    assertThat(folder.resolve("scratch")).doesNotExist();
  }

  @Test
  void aClientThatWritesDuringEveryComparisonIsNotOverwrittenAndStopsNothing() throws Exception {
    addFile(7, 1, 3, 1_000, Long.MAX_VALUE / 4_000_000);
    var nextTime = new AtomicLong(999);

    restore(writingBeforeEachLoad(nextTime));

    assertThat(node.points())
        .containsAllEntriesOf(
            Map.of(
                AT + 1, "7", AT + 3, "7", AT + 1_000, "-1", AT + Long.MAX_VALUE / 4_000_000, "7"));
  }

  @Test
  void rejectedFilesDoNotStayStaged() throws Exception {
    addFile(7, 1, 1_000);

    restore(writingBeforeEachLoad(new AtomicLong(999)));

    node.clusterRegions.regionOf(DEVICE).flush().join();
    await().ignoreExceptions().until(() -> stagedFiles() == 0);
  }

  private long stagedFiles() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.getParent().endsWith("staging")).count();
    }
  }

  @Test
  void aValueThatThePresentTypeCannotRepresentFailsTheStatement() throws Exception {
    addFile(7, 1);
    addFile(0.5, 3);

    assertThatThrownBy(() -> restore(node.clusterRegions))
        .hasMessageContainingAll("after 1 points", "value 0.5 at time 3", "INTO");
    assertThat(node.points()).containsOnlyKeys(AT + 1, AT + 2);
  }

  @Test
  void damageFailsTheStatementAfterTheRestIsStored() throws Exception {
    items.add(BackupItem.of(Kind.DAMAGE, "Object 17 is missing."));
    addFile(7, 1);

    assertThatThrownBy(() -> restore(node.clusterRegions)).hasMessageContaining("Object 17");
    assertThat(node.points()).containsEntry(AT + 1, "7");
  }

  private void addFile(double value, long... times) throws IOException {
    Path path = folder.resolve(items.size() + ".tsfile");
    double[] values = LongStream.of(times).mapToDouble(time -> value).toArray();
    var points = new Column(SPEC, new PointBatch(TSDataType.DOUBLE, times, values, times.length));
    SealedFileWriter.Facts facts =
        new TsFileSealer(SealOptions.DEFAULT)
            .write(path, List.of(new DevicePoints(DEVICE, false, List.of(points))).iterator());
    items.add(BackupItem.of(Kind.FILE, path, facts.lengthBytes(), facts.crc32c()));
  }

  private SeriesRestore.Totals restore(ClusterRegions regions) throws Exception {
    try (var restore =
        new SeriesRestore(regions, null, new NoStates(), folder.resolve("scratch"), done -> {})) {
      return restore.run(waiting -> Optional.ofNullable(items.poll()));
    }
  }

  private static final class NoStates implements RestoredStates {
    @Override
    public void prepare(List<BackedUpState> states) {}

    @Override
    public void read(BoundarySearch.Points<IOException> file, TimeRange fileTimes) {}

    @Override
    public void finish() {}
  }

  private ClusterRegions writingBeforeEachLoad(AtomicLong time) {
    return new ForwardingRegions() {
      @Override
      public ClusterRegions regions() {
        return node.clusterRegions;
      }

      @Override
      public RegionAccess read(RegionAccess real) {
        return new ForwardingRegion() {
          @Override
          public RegionAccess region() {
            return real;
          }

          @Override
          public void stage(Path file, String name) throws StatusException {
            real.propose(row(DEVICE, "s", time.incrementAndGet(), -1)).join();
            real.stage(file, name);
          }
        };
      }
    };
  }
}

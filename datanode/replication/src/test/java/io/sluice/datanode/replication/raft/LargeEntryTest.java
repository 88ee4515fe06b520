package io.sluice.datanode.replication.raft;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.EntryParts;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import io.sluice.storage.region.replica.LocalRegion;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries larger than the buffer of a log, and those that an earlier version wrote whole. */
@Tag("replicas")
class LargeEntryTest {
  private static final Source SOURCE = new Source(new UUID(3, 3), new UUID(4, 4));

  /** In one entry of the log of old. */
  private static final int OLD_ROWS = 10_000;

  @TempDir Path folder;
  private final UUID id = UUID.randomUUID();
  private HostCluster cluster;
  private RegionGroups groups;

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private void start(int count) throws Exception {
    cluster =
        HostCluster.start(
            folder, count, new HostNode.Setup(HostNode.small(64 << 20), new DirectPeers()));
    groups = new RegionGroups(cluster);
  }

  private void restart(int count) throws Exception {
    for (int node = 1; node <= count; node++) {
      cluster.node(node).stop();
    }
    for (int node = 1; node <= count; node++) {
      cluster.startNode(node);
    }
  }

  /** Names that do not deflate well, as of many devices. */
  private static List<SeriesInfo> series(int count) {
    Random random = new Random(1);
    return IntStream.range(0, count)
        .mapToObj(i -> "root.x." + Long.toHexString(random.nextLong()) + "." + i)
        .map(device -> Writes.series(device, "s", TSDataType.INT64))
        .toList();
  }

  private void apply(Function<LocalRegion, CompletableFuture<ApplyResult>> what) {
    try {
      groups.apply(id, what);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static ApplyResult done(CompletableFuture<ApplyResult> answer) throws Exception {
    return answer.get(RegionGroups.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private static int seriesIn(LocalRegion region) throws Exception {
    try (RegionView view = region.view()) {
      return view.series(List.of(PathPattern.parse("root.**"))).size();
    }
  }

  /** Each replica applies it where its last part stands, beside other writers' entries. */
  @Test
  void anEntryInPartsIsAppliedWholeOnEveryReplica() throws Exception {
    start(3);
    groups.create(id, 1, 2, 3);
    List<SeriesInfo> series = series(40_000);
    CompletableFuture<Void> large =
        CompletableFuture.runAsync(
            () -> apply(region -> region.propose(new LogEntry.CreateSeries(series, true))));
    int rows = 0;
    while (!large.isDone() || rows < 500) {
      LogEntry row = row("root.x.d", "s", rows, rows);
      apply(region -> region.propose(row));
      rows++;
    }
    large.get();
    groups.awaitEqual(id);
    for (int node = 1; node <= 3; node++) {
      assertThat(seriesIn(groups.replica(node, id))).as("node %s", node).isEqualTo(40_001);
    }
    restart(3);
    groups.leading(id);
    groups.awaitEqual(id);
    assertThat(seriesIn(groups.replica(2, id))).isEqualTo(40_001);
  }

  /** What comes through a pipe names every series: it was refused for ever above 4 MiB. */
  @Test
  void aFileAndADeletionOfVeryManyDevicesMoveTheirRecordOnce() throws Exception {
    start(1);
    groups.create(id, 1);
    List<SeriesInfo> series = series(100_000);
    Path staged = groups.replica(1, id).stagingFolder().resolve("piece");
    Files.write(staged, new byte[16]);
    AppliedPosition first = new AppliedPosition(1, 5, 9);
    LogEntry file =
        new LogEntry.LoadFile(
            SOURCE, null, first, "piece", 16, DurableFiles.crc32c(staged), series, TimeRange.ALL);
    groups.apply(id, region -> region.propose(file));
    assertThat(groups.replica(1, id).image().appliedPositions().get(SOURCE)).isEqualTo(first);
    List<Deletion.Device> devices =
        series.stream().map(one -> new Deletion.Device(one.device(), List.of("s"))).toList();
    AppliedPosition second = new AppliedPosition(1, 5, 10);
    Deletion deletion = new Deletion(TimeRange.ALL, false, devices);
    LogEntry delete = new LogEntry.LoadDeletion(SOURCE, first, second, deletion);
    groups.apply(id, region -> region.propose(delete));
    restart(1);
    assertThat(groups.replica(1, id).image().appliedPositions().get(SOURCE)).isEqualTo(second);
    assertThat(seriesIn(groups.replica(1, id))).isEqualTo(100_000);
  }

  /** The log ends behind some part but the last: nobody was answered. */
  @Test
  void aCrashBetweenPartsLeavesNothingOfTheirEntry() throws Exception {
    start(1);
    groups.create(id, 1);
    groups.apply(id, region -> region.propose(row("root.x.d", "s", 1, 1)));
    LogEntry large = new LogEntry.CreateSeries(series(20_000), true);
    List<byte[]> parts = EntryParts.cut(LogEntryBytes.encode(large), RatisSettings.ENTRY_BYTES_MAX);
    assertThat(parts).hasSizeGreaterThan(2);
    for (int written = 1; written < parts.size(); written++) {
      cluster.node(1).stop();
      for (byte[] part : parts.subList(0, written)) {
        OldLog.append(cluster.folder(1), id, part);
      }
      cluster.startNode(1);
      assertThat(seriesIn(groups.replica(1, id))).isEqualTo(1);
    }
    groups.apply(id, region -> region.propose(row("root.x.d", "s", 2, 2)));
    groups.apply(id, LocalRegion::flush);
    groups.apply(id, region -> region.propose(large));
    restart(1);
    assertThat(seriesIn(groups.replica(1, id))).isEqualTo(20_001);
  }

  @Test
  @Tag("essential")
  void aLogOfAnEarlierVersionIsReplayed() throws Exception {
    start(1);
    groups.create(id, 1);
    cluster.node(1).stop();
    OldLog.append(cluster.folder(1), id, tablet("root.x.d", 0, OLD_ROWS, 30));
    cluster.startNode(1);
    assertThat(groups.replica(1, id).figures().ingestedPoints()).isEqualTo(30 * OLD_ROWS);
    groups.apply(id, region -> region.propose(row("root.x.e", "s", 1, 1)));
  }

  /** Members whose logs have small buffers are sent what an earlier version wrote. */
  @Test
  void aMemberTakesTheLargeEntriesOfAnother() throws Exception {
    start(3);
    groups.create(id, 1, 2, 3);
    groups.handOver(id, 1);
    groups.awaitEqual(id);
    for (int node = 3; node >= 1; node--) {
      cluster.node(node).stop();
    }
    OldLog.append(cluster.folder(1), id, tablet("root.x.d", 0, OLD_ROWS, 30));
    // Without the third, only who has the entry can lead.
    cluster.startNode(1);
    cluster.startNode(2);
    groups.leading(id);
    cluster.startNode(3);
    Awaitility.await()
        .atMost(RegionGroups.PATIENCE)
        .untilAsserted(
            () -> {
              for (int node = 1; node <= 3; node++) {
                assertThat(groups.replica(node, id).figures().ingestedPoints())
                    .as("node %s", node)
                    .isEqualTo(30 * OLD_ROWS);
              }
            });
  }

  @Test
  void aRegionTakesLittleDirectMemory() throws Exception {
    start(1);
    long before = directBytes();
    for (int i = 0; i < 20; i++) {
      groups.create(new UUID(7, i), 1);
    }
    assertThat(directBytes() - before).isLessThan(20L * 256 * 1024);
    assertThat(cluster.node(1).host.replicasMax()).isGreaterThan(20);
  }

  private static long directBytes() {
    return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
        .filter(pool -> pool.getName().equals("direct"))
        .mapToLong(BufferPoolMXBean::getMemoryUsed)
        .sum();
  }
}

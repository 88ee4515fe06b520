package io.sluice.datanode.replication.replica;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.net.NodeTls;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.StoredPoints;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three replicas whose leader orders that files become fewer. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Tag("replicas")
class CompactionGroupTest {
  private static final String DEVICE = "root.x.d";
  private static final Source SOURCE = new Source(new UUID(3, 3), new UUID(4, 4));
  private static final SealedFileWriter WRITER = new TsFileSealer(SealOptions.DEFAULT);

  /** What a run of files is merged from, and what may be left beside it. */
  private static final int FEW_FILES = 16;

  @TempDir Path folder;
  private final UUID id = UUID.randomUUID();
  private final StoredPoints reader = new StoredPoints();
  private final Map<String, Long> expected = new TreeMap<>();
  private volatile List<PipeFloor> pipes = List.of();
  private final DirectPeers peers = new DirectPeers();
  private HostCluster cluster;
  private RegionGroups groups;

  @BeforeEach
  void start() throws Exception {
    FileTools tools =
        new FileTools(WRITER, new TsFileMerger(SealOptions.DEFAULT), reader.files()::forget);
    cluster =
        new HostCluster(
            folder, new HostNode.Setup(HostNode.small(64 << 20), peers, tools, NodeTls.OFF));
    groups = new RegionGroups(cluster);
    for (int node = 1; node <= 3; node++) {
      start(node);
    }
  }

  private void start(int node) throws Exception {
    cluster.startNode(node).host.mergeAsAllowedBy(region -> Optional.of(pipes));
  }

  @AfterEach
  void stop() {
    cluster.close();
    reader.close();
  }

  /** One file per row, of which some overwrite and some are deleted again. */
  private void trickle(int from, int to) throws Exception {
    for (int i = from; i < to; i++) {
      put(i, i);
      put(i / 2, -i);
      if (i % 7 == 6) {
        LogEntry deletion = deletion(i - 1);
        groups.apply(id, leader -> leader.propose(deletion));
        expected.remove(DEVICE + ".s " + (i - 1));
      }
      groups.apply(id, LocalRegion::flush);
    }
  }

  private void put(long time, long value) throws Exception {
    LogEntry row = row(DEVICE, "s", time, value);
    groups.apply(id, leader -> leader.propose(row));
    expected.put(DEVICE + ".s " + time, value);
  }

  private static LogEntry deletion(long time) {
    return new LogEntry.DeleteData(
        List.of(PathPattern.parse(DEVICE + ".s")), new TimeRange(time, time));
  }

  private void awaitFewEverywhere() {
    groups.awaitEqual(id);
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(
            () ->
                cluster.runningIds().stream()
                    .allMatch(node -> groups.replica(node, id).figures().files() <= FEW_FILES));
  }

  private void assertAllHold() throws Exception {
    groups.awaitEqual(id);
    for (int node : cluster.runningIds()) {
      LocalRegion region = groups.replica(node, id);
      assertThat(reader.of(region::view)).as("node %s", node).isEqualTo(expected);
    }
  }

  @Test
  void everyReplicaDoesWhatTheLeaderOrdersAlsoOneThatWasAway() throws Exception {
    groups.create(id, 1, 2, 3);
    trickle(0, 40);
    int away = groups.awaitLeader(id) % 3 + 1;
    cluster.node(away).stop();
    trickle(40, 80);
    start(away);
    trickle(80, 100);
    awaitFewEverywhere();
    assertAllHold();
    int leader = groups.awaitLeader(id);
    cluster.node(leader).stop();
    trickle(100, 120);
    start(leader);
    awaitFewEverywhere();
    assertAllHold();
  }

  @Test
  void aNewMemberCopiesTheImageWhileFilesAreMerged() throws Exception {
    groups.create(id, 1);
    trickle(0, 20);
    Thread joins = new Thread(this::takeInTheOthers);
    joins.start();
    trickle(20, 120);
    joins.join();
    cluster.node(1).host.changeMembers(id, groups.members(1, 2, 3));
    trickle(120, 140);
    awaitFewEverywhere();
    assertAllHold();
  }

  private void takeInTheOthers() {
    try {
      cluster.node(2).host.join(id, "root.x");
      cluster.node(1).host.changeMembers(id, groups.members(1, 2));
      cluster.node(3).host.join(id, "root.x");
      cluster.node(1).host.changeMembers(id, groups.members(1, 2, 3));
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void aReplicaWhoseLoadedFileIsMergedAwayEverywhereCopiesAnImage() throws Exception {
    groups.create(id, 1, 2, 3);
    int away = groups.awaitLeader(id) % 3 + 1;
    cluster.node(away).stop();
    trickle(0, 3);
    AppliedPosition record = null;
    List<LogEntry.LoadFile> loads = new ArrayList<>();
    for (int changeset = 1; changeset <= 2; changeset++) {
      LocalRegion leader = groups.leading(id);
      LogEntry.LoadFile load = staged(leader, record, changeset);
      assertThat(leader.propose(load).get()).isInstanceOf(Applied.class);
      loads.add(load);
      record = load.set();
    }
    // Files that another replica may ask for are merged only when there are many.
    pipes = List.of(new PipeFloor(0, 0, true));
    trickle(3, 40);
    await().atMost(RegionGroups.PATIENCE).until(() -> isNowhere(loads.get(0)));
    int copied = peers.imagesOpened.get();
    start(away);
    AppliedPosition last = record;
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(() -> last.equals(groups.replica(away, id).image().appliedPositions().get(SOURCE)));
    assertAllHold();
    assertThat(peers.imagesOpened.get()).isGreaterThan(copied);
    trickle(40, 50);
    assertAllHold();
  }

  private boolean isNowhere(LogEntry.LoadFile load) throws Exception {
    for (int node : cluster.runningIds()) {
      LocalRegion region = groups.replica(node, id);
      if (region.loadFile(load.stagedName(), load.lengthBytes(), load.crc32c()).isPresent()) {
        return false;
      }
    }
    return true;
  }

  /** A changeset of one point. */
  private LogEntry.LoadFile staged(LocalRegion leader, AppliedPosition expect, int changeset)
      throws Exception {
    SeriesInfo series = Writes.series("root.x.loaded", "s", TSDataType.INT64);
    PointBatch point = new PointBatch(TSDataType.INT64, new long[] {changeset}, new long[] {55}, 1);
    var device =
        new SealedFileWriter.DevicePoints(
            series.device(), false, List.of(new SealedFileWriter.Column(series.spec(), point)));
    var facts =
        WRITER.write(
            leader.stagingFolder().resolve("piece" + changeset), List.of(device).iterator());
    expected.put("root.x.loaded.s " + changeset, 55L);
    return new LogEntry.LoadFile(
        SOURCE,
        expect,
        new AppliedPosition(1, 1, changeset),
        "piece" + changeset,
        facts.lengthBytes(),
        facts.crc32c(),
        List.of(series),
        facts.times());
  }
}

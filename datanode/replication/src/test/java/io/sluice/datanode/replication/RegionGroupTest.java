package io.sluice.datanode.replication;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.replication.catchup.LogRetention;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.Unavailable;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Regions of three replicas in one process.
 *
 * <p>Known bugs that were put in, and the test that failed: a leader that reads without asking the
 * others whether it leads still, {@link #withoutAMajorityNothingIsAcknowledgedNorRead}.
 */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Tag("replicas")
class RegionGroupTest {
  private static final String DEVICE = "root.x.d";

  private static final Source SOURCE = new Source(new UUID(3, 3), new UUID(4, 4));

  /** Time stamps of rows that only fill the log. */
  private static final long WIDE = 1L << 40;

  private static final long ROWS = 5_000;

  /** So long after it was last heard of, nobody votes for another; Ratis reads for 0.9 of it. */
  @TempDir Path folder;

  private final UUID id = UUID.randomUUID();
  private final DirectPeers peers = new DirectPeers();
  private HostCluster cluster;
  private RegionGroups groups;

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private void startThree(long keptLogBytes) throws Exception {
    cluster = HostCluster.start(folder, 3, new HostNode.Setup(HostNode.small(keptLogBytes), peers));
    groups = new RegionGroups(cluster);
  }

  private void write(long from, long to) throws Exception {
    LocalRegion leader = groups.leading(id);
    List<CompletableFuture<ApplyResult>> answers = new ArrayList<>();
    for (long i = from; i < to; i++) {
      answers.add(leader.propose(row(DEVICE, "s", i, i * 31)));
    }
    for (long i = from; i < to; i++) {
      if (!(answers.get((int) (i - from)).get(60, TimeUnit.SECONDS) instanceof Applied)) {
        LogEntry again = row(DEVICE, "s", i, i * 31);
        groups.apply(id, heir -> heir.propose(again));
      }
    }
  }

  private static TreeMap<Long, Long> points(LocalRegion region) throws Exception {
    TreeMap<Long, Long> points = new TreeMap<>();
    try (RegionView view = region.view()) {
      for (SealedFile file : view.files()) {
        PointsFileWriter.read(file.path(), points);
      }
      points.putAll(Writes.inMemory(view, DEVICE, "s"));
    }
    points.tailMap(WIDE).clear();
    return points;
  }

  private void assertAllHold(int rows) throws Exception {
    groups.awaitEqual(id);
    for (int node : cluster.runningIds()) {
      assertThat(points(groups.replica(node, id))).as("node %s", node).hasSize(rows);
    }
  }

  @Test
  void whatTheLeaderAnsweredEveryReplicaHas() throws Exception {
    startThree(64 << 20);
    groups.create(id, 1, 2, 3);
    write(0, 200);
    assertAllHold(200);
    int leader = groups.awaitLeader(id);
    int other = leader % 3 + 1;
    assertThat(groups.replica(other, id).leader()).hasValue(leader);
    assertThat(groups.replica(other, id).leads()).isFalse();
    assertThat(groups.replica(other, id).propose(row(DEVICE, "s", 1, 1)).get())
        .isInstanceOf(Unavailable.class);
    assertThat(groups.replica(leader, id).state().members())
        .extracting(RegionMember::nodeId)
        .containsExactlyInAnyOrder(1, 2, 3);
  }

  @Test
  void aMinorityDownDoesNotStopWritesAndItsLogBringsItUp() throws Exception {
    startThree(64 << 20);
    groups.create(id, 1, 2, 3);
    write(0, 100);
    cluster.node(groups.awaitLeader(id)).stop();
    write(100, 200);
    for (int node = 1; node <= 3; node++) {
      if (!cluster.node(node).alive) {
        cluster.startNode(node);
      }
    }
    assertAllHold(200);
  }

  @Test
  void withoutAMajorityNothingIsAcknowledgedNorRead() throws Exception {
    startThree(64 << 20);
    groups.create(id, 1, 2, 3);
    write(0, 10);
    int leader = groups.awaitLeader(id);
    LocalRegion alone = groups.replica(leader, id);
    for (int node = 1; node <= 3; node++) {
      if (node != leader) {
        cluster.node(node).stop();
      }
    }
    // Its lease is over, and for another second it still takes itself for the leader.
    await().pollDelay(Duration.ofMillis(250)).until(() -> true);
    assertThat(alone.readBarrier().get()).isInstanceOf(Unavailable.class);
    ApplyResult result = alone.propose(row(DEVICE, "s", 99, 99)).get();
    assertThat(result).isInstanceOf(Unavailable.class);
    await().atMost(RegionGroups.PATIENCE).until(() -> !alone.leads());
    assertThat(alone.readBarrier().get()).isInstanceOf(Unavailable.class);
  }

  @Test
  void aFreshMemberCopiesWhatTheLogHasNoMore() throws Exception {
    startThree(0);
    groups.create(id, 1);
    write(0, 300);
    growLog();
    awaitPurge();
    cluster.node(2).host.join(id, "root.x");
    cluster.node(1).host.changeMembers(id, groups.members(1, 2));
    assertThat(peers.imagesOpened.get()).isPositive();
    cluster.node(3).host.join(id, "root.x");
    cluster.node(1).host.changeMembers(id, groups.members(1, 2, 3));
    write(300, 400);
    assertAllHold(400);
  }

  /** More than one file of the log, and durable. */
  private void growLog() throws Exception {
    for (int i = 0; i < 14; i++) {
      LogEntry wide = Writes.tablet("root.x.wide", WIDE + i * ROWS, (int) ROWS, 20);
      groups.apply(id, leader -> leader.propose(wide));
    }
    groups.apply(id, LocalRegion::flush);
  }

  private void awaitPurge() {
    Path log = cluster.folder(groups.awaitLeader(id)).resolve("raft").resolve(id.toString());
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(() -> LogRetention.closed(log).stream().noneMatch(one -> one.first() == 0));
  }

  @Test
  void aMemberThatMissedMoreThanTheLogKeepsCopiesTheImage() throws Exception {
    startThree(0);
    groups.create(id, 1, 2, 3);
    write(0, 300);
    int away = groups.awaitLeader(id) % 3 + 1;
    cluster.node(away).stop();
    growLog();
    awaitPurge();
    cluster.startNode(away);
    groups.awaitEqual(id);
    assertThat(peers.imagesOpened.get()).isPositive();
    write(300, 310);
    assertAllHold(310);
    cluster.node(away).stop();
    cluster.startNode(away);
    assertAllHold(310);
  }

  @Test
  void aLeaderAppendsToAMemberThatEndsWhereItsOwnLogBegins() throws Exception {
    startThree(0);
    groups.create(id, 1, 2, 3);
    groups.handOver(id, 1);
    write(0, 10);
    cluster.node(3).stop();
    growLog();
    awaitPurge();
    long durableIndex = groups.replica(1, id).durableIndex();
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(() -> groups.replica(2, id).durableIndex() == durableIndex);
    cluster.node(2).stop();
    cluster.startNode(3);
    write(10, 20);
    groups.apply(id, LocalRegion::flush);
    write(20, 30);
    assertAllHold(30);
    cluster.node(1).stop();
    cluster.startNode(2);

    write(30, 40);

    assertAllHold(40);
  }

  @Test
  void theLogStaysForALiveMemberThatIsBehind() throws Exception {
    startThree(64 << 20);
    groups.create(id, 1, 2, 3);
    write(0, 300);
    int away = groups.awaitLeader(id) % 3 + 1;
    cluster.node(away).stop();
    growLog();
    cluster.startNode(away);
    assertAllHold(300);
    assertThat(peers.imagesOpened.get()).isZero();
  }

  @Test
  void theLeaderHandsOverAndIsRemoved() throws Exception {
    startThree(64 << 20);
    groups.create(id, 1, 2, 3);
    write(0, 10);
    int leader = groups.awaitLeader(id);
    int heir = leader % 3 + 1;
    groups.handOver(id, heir);
    await().atMost(RegionGroups.PATIENCE).until(() -> groups.replica(heir, id).leads());
    cluster.node(heir).host.changeMembers(id, groups.members(heir, heir % 3 + 1));
    cluster.node(leader).host.delete(id);
    write(10, 20);
    assertThat(groups.replica(heir, id).readBarrier().get()).isInstanceOf(Applied.class);
    assertThat(points(groups.replica(heir, id))).hasSize(20);
  }

  @Test
  void aNewcomerThatCannotBeTakenInCostsNobodyItsPlace() throws Exception {
    startThree(64 << 20);
    groups.create(id, 1, 2);
    write(0, 10);
    int leader = groups.awaitLeader(id);
    // Node 3 has made no replica of it: the other's may not go before it has caught up.
    assertThatThrownBy(() -> cluster.node(leader).host.changeMembers(id, groups.members(leader, 3)))
        .isInstanceOf(StatusException.class);
    assertThat(groups.replica(leader, id).state().members())
        .extracting(RegionMember::nodeId)
        .containsExactlyInAnyOrder(1, 2);
    cluster.node(3).stop();
    write(10, 20);
    assertAllHold(20);
  }

  /** The file of a changeset, staged at the leader only: one point. */
  private LogEntry.LoadFile stageAtLeader(String name, AppliedPosition expect, AppliedPosition set)
      throws Exception {
    Path staged = groups.leading(id).stagingFolder().resolve(name);
    ByteBuffer point = ByteBuffer.allocate(16).putLong(set.index()).putLong(set.index() * 31);
    Files.write(staged, point.array());
    return new LogEntry.LoadFile(
        SOURCE,
        expect,
        set,
        name,
        Files.size(staged),
        DurableFiles.crc32c(staged),
        List.of(Writes.series("root.x.loaded", "s", TSDataType.INT64)),
        new TimeRange(set.index(), set.index()));
  }

  private static AppliedPosition record(long at) {
    return new AppliedPosition(1, 1, at);
  }

  /** Seen to fail when the entry was proposed with the leader's file alone. */
  @Test
  void aLoadedFileIsOnAMajorityBeforeItIsProposed() throws Exception {
    startThree(64 << 20);
    groups.create(id, 1, 2, 3);
    int leader = groups.awaitLeader(id);
    for (int node = 1; node <= 3; node++) {
      if (node != leader) {
        peers.mute.add(node);
      }
    }
    LogEntry.LoadFile first = stageAtLeader("a", null, record(5));
    assertThat(groups.replica(leader, id).propose(first).get()).isInstanceOf(Unavailable.class);
    assertThat(groups.replica(leader, id).image().appliedPositions().get(SOURCE)).isNull();
    int slow = leader % 3 + 1;
    peers.mute.clear();
    peers.mute.add(slow);
    assertThat(groups.replica(leader, id).propose(first).get()).isInstanceOf(Applied.class);
    groups.apply(id, LocalRegion::flush);
    peers.mute.clear();
    assertAllHold(1);
    for (int node = 1; node <= 3; node++) {
      assertThat(groups.replica(node, id).image().appliedPositions().get(SOURCE))
          .isEqualTo(record(5));
    }
  }

  @Test
  void aReplicaWithoutTheFileWaitsForItAndMayStopMeanwhile() throws Exception {
    startThree(64 << 20);
    groups.create(id, 1, 2, 3);
    int leader = groups.awaitLeader(id);
    int without = leader % 3 + 1;
    peers.mute.add(without);
    assertThat(groups.replica(leader, id).propose(stageAtLeader("a", null, record(5))).get())
        .isInstanceOf(Applied.class);
    // Nobody gives the file to whoever lacks it.
    peers.mute.addAll(List.of(1, 2, 3));
    cluster.node(without).stop();
    cluster.startNode(without);
    write(10, 20);
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(() -> groups.replica(without, id).state().members().size() == 3);
    assertThat(groups.replica(without, id).image().appliedPositions().get(SOURCE)).isNull();
    cluster.node(without).stop();
    cluster.startNode(without);
    peers.mute.clear();
    assertAllHold(11);
    assertThat(groups.replica(without, id).image().appliedPositions().get(SOURCE))
        .isEqualTo(record(5));
  }

  /**
   * Bug put back and seen: the failed wait thrown at Ratis. Its updater, told to stop meanwhile,
   * spun until the process ended.
   */
  @Test
  void aReplicaThatWaitsForAFileEndsWhole() throws Exception {
    startThree(64 << 20);
    groups.create(id, 1, 2, 3);
    int leader = groups.awaitLeader(id);
    int without = leader % 3 + 1;
    peers.mute.add(without);
    peers.hanging.addAll(List.of(1, 2, 3));
    groups.replica(leader, id).propose(stageAtLeader("a", null, record(5))).get();
    write(10, 20);
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(() -> threads().anyMatch(name -> name.equals("waits for a file")));
    cluster.node(without).stop();
    await()
        .atMost(RegionGroups.PATIENCE)
        .untilAsserted(() -> assertThat(threads()).doesNotContain("raft-close"));
    peers.hanging.clear();
    peers.mute.clear();
    cluster.startNode(without);
    assertAllHold(11);
  }

  private static Stream<String> threads() {
    return Thread.getAllStackTraces().entrySet().stream()
        .map(
            thread ->
                Stream.of(thread.getValue()).anyMatch(at -> at.getMethodName().equals("hang"))
                    ? "waits for a file"
                    : thread.getKey().getName());
  }

  @Test
  void allMembersRestartedOnOtherPortsGoOn() throws Exception {
    startThree(64 << 20);
    groups.create(id, 1, 2, 3);
    write(0, 50);
    List<RegionMember> before = groups.members(1, 2, 3);
    for (int node = 1; node <= 3; node++) {
      cluster.node(node).stop();
    }
    for (int node = 1; node <= 3; node++) {
      cluster.startNode(node);
    }
    assertThat(groups.members(1, 2, 3)).doesNotContainAnyElementsOf(before);
    write(50, 60);
    assertAllHold(60);
    assertThat(groups.leading(id).state().members())
        .containsExactlyInAnyOrderElementsOf(groups.members(1, 2, 3));
  }

  /**
   * Without {@code InitialMembers} the first would have no members and vote for nobody: seen to
   * fail.
   */
  @Test
  void aMemberThatRestartedBeforeThereWasALeaderStillVotes() throws Exception {
    startThree(64 << 20);
    cluster.node(1).host.create(id, "root.x", groups.members(1, 2, 3));
    cluster.node(1).stop();
    cluster.startNode(1);
    cluster.node(2).host.create(id, "root.x", groups.members(1, 2, 3));
    write(0, 10);
    assertThat(groups.leading(id).readBarrier().get()).isInstanceOf(Applied.class);
  }

  @Test
  void replicasHaveTheSameRangesAfterChangesOfTheLeader() throws Exception {
    startThree(64 << 20);
    groups.create(id, 1, 2, 3);
    long row = 0;
    for (int round = 0; round < 3; round++) {
      write(row, row + 30);
      groups.apply(id, LocalRegion::flush);
      write(row + 30, row + 40);
      groups.leading(id).propose(new LogEntry.NewLeader(1_000 + round)).get();
      row += 40;
      int leader = groups.awaitLeader(id);
      int heir = leader % 3 + 1;
      groups.awaitEqual(id);
      groups.handOver(id, heir);
    }
    groups.apply(id, LocalRegion::flush);
    assertAllHold((int) row);
    long durable = groups.leading(id).durableIndex();
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(
            () -> {
              for (int node = 1; node <= 3; node++) {
                if (groups.replica(node, id).durableIndex() < durable) {
                  return false;
                }
              }
              return true;
            });
    assertThat(picture(2)).isEqualTo(picture(1));
    assertThat(picture(3)).isEqualTo(picture(1));
  }

  /** What must be the same on every replica; of files all but where they are. */
  private List<Object> picture(int node) {
    LocalRegion region = groups.replica(node, id);
    try (RegionView view = region.view()) {
      List<Object> all = new ArrayList<>();
      for (SealedFile file : view.files()) {
        all.add(List.of(file.start(), file.end(), file.lengthBytes(), file.crc32c(), file.times()));
      }
      all.add(region.image().epochs());
      all.add(region.image().checkpoints().values());
      all.add(region.image().appliedPositions().keySet());
      all.add(region.image().lastDataIndex());
      return all;
    }
  }
}

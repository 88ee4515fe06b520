package io.sluice.datanode.replication;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.datanode.replication.catchup.LogRetention;
import io.sluice.storage.point.TimeRange;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.Unavailable;
import io.sluice.storage.region.LocalRegion;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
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
class RegionGroupTest {
  private static final String DEVICE = "root.x.d";

  private static final Source SOURCE = new Source(new UUID(3, 3), new UUID(4, 4));

  /** Time stamps of rows that only fill the log. */
  private static final long WIDE = 1L << 40;

  private static final long ROWS = 5_000;

  /** So long after it was last heard of, nobody votes for another; Ratis reads for 0.9 of it. */
  private static final Duration LEASE = Duration.ofSeconds(1);

  @TempDir Path folder;
  private final UUID id = UUID.randomUUID();
  private Replicas nodes;

  @AfterEach
  void stop() {
    if (nodes != null) {
      nodes.close();
    }
  }

  private void startThree(long keptLogBytes) throws Exception {
    nodes = new Replicas(folder, Replicas.small(keptLogBytes));
    for (int node = 1; node <= 3; node++) {
      nodes.start(node);
    }
  }

  private void write(long from, long to) throws Exception {
    LocalRegion leader = nodes.leading(id);
    List<CompletableFuture<ApplyResult>> answers = new ArrayList<>();
    for (long i = from; i < to; i++) {
      answers.add(leader.propose(row(DEVICE, "s", i, i * 31)));
    }
    for (long i = from; i < to; i++) {
      if (!(answers.get((int) (i - from)).get(60, TimeUnit.SECONDS) instanceof Applied)) {
        LogEntry again = row(DEVICE, "s", i, i * 31);
        nodes.apply(id, heir -> heir.propose(again));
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
    nodes.awaitEqual(id);
    for (int node : nodes.running().keySet()) {
      assertThat(points(nodes.region(node, id))).as("node %s", node).hasSize(rows);
    }
  }

  @Test
  void whatTheLeaderAnsweredEveryReplicaHas() throws Exception {
    startThree(64 << 20);
    nodes.create(id, 1, 2, 3);
    write(0, 200);
    assertAllHold(200);
    int leader = nodes.awaitLeader(id);
    int other = leader % 3 + 1;
    assertThat(nodes.region(other, id).leader()).hasValue(leader);
    assertThat(nodes.region(other, id).leads()).isFalse();
    assertThat(nodes.region(other, id).propose(row(DEVICE, "s", 1, 1)).get())
        .isInstanceOf(Unavailable.class);
    assertThat(nodes.region(leader, id).state().members())
        .extracting(RegionMember::nodeId)
        .containsExactlyInAnyOrder(1, 2, 3);
  }

  @Test
  void aMinorityDownDoesNotStopWritesAndItsLogBringsItUp() throws Exception {
    startThree(64 << 20);
    nodes.create(id, 1, 2, 3);
    write(0, 100);
    nodes.stop(nodes.awaitLeader(id));
    write(100, 200);
    for (int node = 1; node <= 3; node++) {
      if (nodes.host(node) == null) {
        nodes.start(node);
      }
    }
    assertAllHold(200);
  }

  @Test
  void withoutAMajorityNothingIsAcknowledgedNorRead() throws Exception {
    startThree(64 << 20);
    nodes.create(id, 1, 2, 3);
    write(0, 10);
    int leader = nodes.awaitLeader(id);
    for (int node = 1; node <= 3; node++) {
      if (node != leader) {
        nodes.stop(node);
      }
    }
    LocalRegion alone = nodes.region(leader, id);
    // Its lease is over, and for another second it still takes itself for the leader.
    await().pollDelay(LEASE).until(() -> true);
    assertThat(alone.readBarrier().get()).isInstanceOf(Unavailable.class);
    ApplyResult result = alone.propose(row(DEVICE, "s", 99, 99)).get();
    assertThat(result).isInstanceOf(Unavailable.class);
    await().atMost(Replicas.PATIENCE).until(() -> !alone.leads());
    assertThat(alone.readBarrier().get()).isInstanceOf(Unavailable.class);
  }

  @Test
  void aFreshMemberCopiesWhatTheLogHasNoMore() throws Exception {
    startThree(0);
    nodes.create(id, 1);
    write(0, 300);
    growLog();
    awaitPurge();
    nodes.host(2).join(id, "root.x");
    nodes.host(1).changeMembers(id, nodes.members(1, 2));
    assertThat(nodes.imagesCopied.get()).isPositive();
    nodes.host(3).join(id, "root.x");
    nodes.host(1).changeMembers(id, nodes.members(1, 2, 3));
    write(300, 400);
    assertAllHold(400);
  }

  /** More than one file of the log, and durable. */
  private void growLog() throws Exception {
    for (int i = 0; i < 14; i++) {
      LogEntry wide = Writes.tablet("root.x.wide", WIDE + i * ROWS, (int) ROWS, 20);
      nodes.apply(id, leader -> leader.propose(wide));
    }
    nodes.apply(id, LocalRegion::flush);
  }

  private void awaitPurge() {
    Path log = nodes.folder(nodes.awaitLeader(id)).resolve("raft").resolve(id.toString());
    await()
        .atMost(Replicas.PATIENCE)
        .until(() -> LogRetention.closed(log).stream().noneMatch(one -> one.first() == 0));
  }

  @Test
  void aMemberThatMissedMoreThanTheLogKeepsCopiesTheImage() throws Exception {
    startThree(0);
    nodes.create(id, 1, 2, 3);
    write(0, 300);
    int away = nodes.awaitLeader(id) % 3 + 1;
    nodes.stop(away);
    growLog();
    awaitPurge();
    nodes.start(away);
    nodes.awaitEqual(id);
    assertThat(nodes.imagesCopied.get()).isPositive();
    write(300, 310);
    assertAllHold(310);
    nodes.stop(away);
    nodes.start(away);
    assertAllHold(310);
  }

  @Test
  void theLogStaysForALiveMemberThatIsBehind() throws Exception {
    startThree(64 << 20);
    nodes.create(id, 1, 2, 3);
    write(0, 300);
    int away = nodes.awaitLeader(id) % 3 + 1;
    nodes.stop(away);
    growLog();
    nodes.start(away);
    assertAllHold(300);
    assertThat(nodes.imagesCopied.get()).isZero();
  }

  @Test
  void theLeaderHandsOverAndIsRemoved() throws Exception {
    startThree(64 << 20);
    nodes.create(id, 1, 2, 3);
    write(0, 10);
    int leader = nodes.awaitLeader(id);
    int heir = leader % 3 + 1;
    nodes.handOver(id, heir);
    await().atMost(Replicas.PATIENCE).until(() -> nodes.region(heir, id).leads());
    nodes.host(heir).changeMembers(id, nodes.members(heir, heir % 3 + 1));
    nodes.host(leader).delete(id);
    write(10, 20);
    assertThat(nodes.region(heir, id).readBarrier().get()).isInstanceOf(Applied.class);
    assertThat(points(nodes.region(heir, id))).hasSize(20);
  }

  @Test
  void aNewcomerThatCannotBeTakenInCostsNobodyItsPlace() throws Exception {
    startThree(64 << 20);
    nodes.create(id, 1, 2);
    write(0, 10);
    int leader = nodes.awaitLeader(id);
    // Node 3 has made no replica of it: the other's may not go before it has caught up.
    assertThatThrownBy(() -> nodes.host(leader).changeMembers(id, nodes.members(leader, 3)))
        .isInstanceOf(StatusException.class);
    assertThat(nodes.region(leader, id).state().members())
        .extracting(RegionMember::nodeId)
        .containsExactlyInAnyOrder(1, 2);
    nodes.stop(3);
    write(10, 20);
    assertAllHold(20);
  }

  /** The file of a changeset, staged at the leader only: one point. */
  private LogEntry.LoadFile stageAtLeader(String name, AppliedPosition expect, AppliedPosition set)
      throws Exception {
    Path staged = nodes.leading(id).stagingFolder().resolve(name);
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
    nodes.create(id, 1, 2, 3);
    int leader = nodes.awaitLeader(id);
    for (int node = 1; node <= 3; node++) {
      if (node != leader) {
        nodes.mute.add(node);
      }
    }
    LogEntry.LoadFile first = stageAtLeader("a", null, record(5));
    assertThat(nodes.region(leader, id).propose(first).get()).isInstanceOf(Unavailable.class);
    assertThat(nodes.region(leader, id).image().appliedPositions().get(SOURCE)).isNull();
    int slow = leader % 3 + 1;
    nodes.mute.clear();
    nodes.mute.add(slow);
    assertThat(nodes.region(leader, id).propose(first).get()).isInstanceOf(Applied.class);
    nodes.apply(id, LocalRegion::flush);
    nodes.mute.clear();
    assertAllHold(1);
    for (int node = 1; node <= 3; node++) {
      assertThat(nodes.region(node, id).image().appliedPositions().get(SOURCE))
          .isEqualTo(record(5));
    }
  }

  @Test
  void aReplicaWithoutTheFileWaitsForItAndMayStopMeanwhile() throws Exception {
    startThree(64 << 20);
    nodes.create(id, 1, 2, 3);
    int leader = nodes.awaitLeader(id);
    int without = leader % 3 + 1;
    nodes.mute.add(without);
    assertThat(nodes.region(leader, id).propose(stageAtLeader("a", null, record(5))).get())
        .isInstanceOf(Applied.class);
    // Nobody gives the file to whoever lacks it.
    nodes.mute.addAll(List.of(1, 2, 3));
    nodes.stop(without);
    nodes.start(without);
    write(10, 20);
    await()
        .atMost(Replicas.PATIENCE)
        .until(() -> nodes.region(without, id).state().members().size() == 3);
    assertThat(nodes.region(without, id).image().appliedPositions().get(SOURCE)).isNull();
    nodes.stop(without);
    nodes.start(without);
    nodes.mute.clear();
    assertAllHold(11);
    assertThat(nodes.region(without, id).image().appliedPositions().get(SOURCE))
        .isEqualTo(record(5));
  }

  /**
   * Bug put back and seen: the failed wait thrown at Ratis. Its updater, told to stop meanwhile,
   * spun until the process ended.
   */
  @Test
  void aReplicaThatWaitsForAFileEndsWhole() throws Exception {
    startThree(64 << 20);
    nodes.create(id, 1, 2, 3);
    int leader = nodes.awaitLeader(id);
    int without = leader % 3 + 1;
    nodes.mute.add(without);
    nodes.hanging.addAll(List.of(1, 2, 3));
    nodes.region(leader, id).propose(stageAtLeader("a", null, record(5))).get();
    write(10, 20);
    await()
        .atMost(Replicas.PATIENCE)
        .until(() -> threads().anyMatch(name -> name.equals("waits for a file")));
    nodes.stop(without);
    await()
        .atMost(Replicas.PATIENCE)
        .untilAsserted(() -> assertThat(threads()).doesNotContain("raft-close"));
    nodes.hanging.clear();
    nodes.mute.clear();
    nodes.start(without);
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
    nodes.create(id, 1, 2, 3);
    write(0, 50);
    List<RegionMember> before = nodes.members(1, 2, 3);
    for (int node = 1; node <= 3; node++) {
      nodes.stop(node);
    }
    for (int node = 1; node <= 3; node++) {
      nodes.start(node);
    }
    assertThat(nodes.members(1, 2, 3)).doesNotContainAnyElementsOf(before);
    write(50, 60);
    assertAllHold(60);
    assertThat(nodes.leading(id).state().members())
        .containsExactlyInAnyOrderElementsOf(nodes.members(1, 2, 3));
  }

  /**
   * Without {@code InitialMembers} the first would have no members and vote for nobody: seen to
   * fail.
   */
  @Test
  void aMemberThatRestartedBeforeThereWasALeaderStillVotes() throws Exception {
    startThree(64 << 20);
    nodes.host(1).create(id, "root.x", nodes.members(1, 2, 3));
    nodes.stop(1);
    nodes.start(1);
    nodes.host(2).create(id, "root.x", nodes.members(1, 2, 3));
    write(0, 10);
    assertThat(nodes.leading(id).readBarrier().get()).isInstanceOf(Applied.class);
  }

  @Test
  void replicasHaveTheSameRangesAfterChangesOfTheLeader() throws Exception {
    startThree(64 << 20);
    nodes.create(id, 1, 2, 3);
    long row = 0;
    for (int round = 0; round < 3; round++) {
      write(row, row + 30);
      nodes.apply(id, LocalRegion::flush);
      write(row + 30, row + 40);
      nodes.leading(id).propose(new LogEntry.NewLeader(1_000 + round)).get();
      row += 40;
      int leader = nodes.awaitLeader(id);
      int heir = leader % 3 + 1;
      nodes.awaitEqual(id);
      nodes.handOver(id, heir);
    }
    nodes.apply(id, LocalRegion::flush);
    assertAllHold((int) row);
    long durable = nodes.leading(id).durableIndex();
    await()
        .atMost(Replicas.PATIENCE)
        .until(
            () -> {
              for (int node = 1; node <= 3; node++) {
                if (nodes.region(node, id).durableIndex() < durable) {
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
    LocalRegion region = nodes.region(node, id);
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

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
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.RegionScrub;
import io.sluice.storage.region.scrub.ScrubReport;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many regions in one log, on one node and on three. */
@Tag("replicas")
class SharedLogTest extends SharedLogFixture {
  @Test
  void whatManyRegionsAnsweredIsThereAfterARestart() throws Exception {
    start(HostNode.small(0), 1);
    List<UUID> regions = begin(20);
    write(regions, 0, 50);
    groups.apply(regions.get(3), LocalRegion::flush);
    write(regions, 50, 60);
    assertHold(regions, 60);
    cluster.node(1).stop();
    cluster.startNode(1);
    assertHold(regions, 60);
    write(regions, 60, 70);
    assertHold(regions, 70);
    assertThat(groups.replica(1, regions.get(7)).database()).isEqualTo("root.x7");
  }

  @Test
  void aRegionWithoutRowsIsWholeToAScrub() throws Exception {
    start(HostNode.small(0), 1);
    UUID unwritten = UUID.randomUUID();
    groups.placeInLog(unwritten, log, "root.empty");
    RegionScrub scrubs = cluster.node(1).host.scrubs();
    long scrub = scrubs.begin(List.of(unwritten, UUID.randomUUID()));
    RegionScrub.Progress progress = scrubs.await(scrub, 1_000);
    while (!progress.done()) {
      progress = scrubs.await(scrub, 1_000);
    }
    assertThat(progress.reports()).containsExactly(ScrubReport.none(unwritten));
  }

  @Test
  void theLogGoesBehindTheOldestRegionThatIsNotSealed() throws Exception {
    start(HostNode.small(0), 1);
    List<UUID> regions = begin(3);
    write(regions, 0, 10);
    fillLog(regions.get(0));
    Path file = raft(1);
    // Regions 1 and 2 have rows in memory only: nothing may go.
    assertThat(LogRetention.closed(file)).anyMatch(segment -> segment.first() == 0);
    cluster.node(1).stop();
    cluster.startNode(1);
    assertHold(regions, 10);
    groups.apply(regions.get(1), LocalRegion::flush);
    groups.apply(regions.get(2), LocalRegion::flush);
    awaitFirstFileGone(1);
    cluster.node(1).stop();
    cluster.startNode(1);
    assertHold(regions, 10);
  }

  @Test
  void everyReplicaHasWhatWasAnsweredWhoeverLeads() throws Exception {
    start(HostNode.small(64 << 20), 3);
    List<UUID> regions = begin(10);
    write(regions, 0, 20);
    int leader = groups.awaitLogLeader(log);
    cluster.node(leader).stop();
    int heir = groups.awaitLogLeader(log);
    assertThat(heir).isNotEqualTo(leader);
    write(regions, 20, 30);
    cluster.startNode(leader);
    assertHold(regions, 30);
  }

  /** Ratis answers every write with "not the leader" while a transfer is in progress. */
  @Test
  void aTransferToAFollowerThatHasNotCaughtUpRejectsNoWrite() throws Exception {
    start(HostNode.small(64 << 20), 3);
    List<UUID> regions = begin(1);
    int leader = groups.awaitLogLeader(log);
    int behind = leader % 3 + 1;
    cluster.node(behind).stop();
    write(regions, 0, 1);
    CompletableFuture<Void> transfer =
        CompletableFuture.runAsync(
            () ->
                assertThatThrownBy(() -> cluster.node(leader).host.transferLeader(log, behind))
                    .hasMessageContaining("has not caught up"));
    for (int row = 1; !transfer.isDone(); row++) {
      write(regions, row, row + 1);
    }
    transfer.get();
  }

  @Test
  void everyWriteIsAnsweredWhileLeadersChange() throws Exception {
    start(HostNode.small(64 << 20), 3);
    List<UUID> regions = begin(4);
    CompletableFuture<Void> changes =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < 10; i++) {
                groups.handOverLog(log, i % 3 + 1);
              }
            });
    int rows = 0;
    for (; rows < 20 || !changes.isDone(); rows++) {
      LogEntry row = row(DEVICE, "s", rows, rows * 31L);
      for (UUID region : regions) {
        groups.apply(region, leader -> leader.propose(row));
      }
    }
    changes.get();
    assertHold(regions, rows);
  }

  @Test
  void aMemberThatMissedMoreThanTheLogKeepsCopiesTheRegionsThatChanged() throws Exception {
    start(HostNode.small(0), 3);
    List<UUID> regions = begin(5);
    write(regions, 0, 10);
    for (UUID region : regions) {
      groups.apply(region, LocalRegion::flush);
    }
    assertHold(regions, 10);
    int away = groups.awaitLogLeader(log) % 3 + 1;
    cluster.node(away).stop();
    UUID begunMeanwhile = begin(1).get(0);
    UUID endedMeanwhile = regions.remove(4);
    cluster.node(groups.awaitLogLeader(log)).host.delete(endedMeanwhile);
    write(regions.subList(0, 2), 10, 20);
    write(List.of(begunMeanwhile), 0, 20);
    fillLog(regions.get(0));
    for (UUID region : List.of(regions.get(1), begunMeanwhile)) {
      groups.apply(region, LocalRegion::flush);
    }
    Path file = raft(groups.awaitLogLeader(log));
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(() -> LogRetention.closed(file).stream().noneMatch(one -> one.first() == 0));
    cluster.startNode(away);
    assertHold(List.of(regions.get(0), regions.get(1), begunMeanwhile), 20);
    assertHold(regions.subList(2, 4), 10);
    assertThat(peers.imagesOpened.get()).isPositive();
    assertThat(cluster.node(away).host.find(endedMeanwhile)).isEmpty();
    write(regions.subList(2, 4), 10, 20);
    assertHold(regions, 20);
    cluster.node(away).stop();
    cluster.startNode(away);
    assertHold(regions, 20);
  }

  @Test
  void aCopyTakesOnlyMissingFilesAndContinuesAfterAFailure() throws Exception {
    start(HostNode.small(0), 3);
    List<UUID> regions = begin(2);
    UUID region = regions.get(0);
    int leader = groups.awaitLogLeader(log);
    int away = leader % 3 + 1;
    for (int row = 0; row < 12; row++) {
      write(List.of(region), row, row + 1);
      groups.apply(region, LocalRegion::flush);
      if (row == 7) {
        await()
            .atMost(RegionGroups.PATIENCE)
            .until(() -> groups.replica(away, region).image().files().size() == 8);
        cluster.node(away).stop();
      }
    }
    fillLog(regions.get(1));
    groups.apply(region, LocalRegion::flush);
    awaitFirstFileGone(leader);
    awaitFirstFileGone(6 - leader - away);
    int missing = 4 + groups.leading(regions.get(1)).image().files().size();
    peers.filesBeforeFailure.set(2);

    cluster.startNode(away);

    assertHold(List.of(region), 12);
    assertThat(peers.filesBeforeFailure).as("the failure has happened").hasValueLessThan(0);
    assertThat(peers.filesCopied).hasValue(missing);
  }

  /** Seen to fail when a folder without a manifest was taken for one that was never made. */
  @Test
  void aRegionThatLostItsManifestKeepsItsFilesAndIsNamed() throws Exception {
    start(HostNode.small(0), 1);
    List<UUID> regions = begin(2);
    write(regions, 0, 10);
    UUID corrupt = regions.remove(0);
    groups.apply(corrupt, LocalRegion::flush);
    Path its = groups.replica(1, corrupt).stagingFolder().getParent();
    cluster.node(1).stop();
    try (Stream<Path> entries = Files.list(its)) {
      for (Path entry : entries.filter(Files::isRegularFile).toList()) {
        Files.delete(entry);
      }
    }
    cluster.startNode(1);
    assertThat(cluster.node(1).host.failed()).containsOnlyKeys(corrupt);
    assertThat(cluster.node(1).host.look(corrupt)).isEmpty();
    assertThat(its.resolve("files")).isNotEmptyDirectory();
    assertHold(regions, 10);
    // Who copied the others only would take this one for ended.
    assertThatThrownBy(() -> cluster.node(1).host.sharing(log)).isInstanceOf(StatusException.class);
  }

  /** Seen to fail when what had begun was known from the folders alone: it read as empty. */
  @Test
  void aRegionWhoseFolderIsGoneIsNamed() throws Exception {
    start(HostNode.small(0), 1);
    List<UUID> regions = begin(2);
    write(regions, 0, 10);
    UUID gone = regions.remove(0);
    Path its = groups.replica(1, gone).stagingFolder().getParent();
    groups.apply(gone, LocalRegion::flush);
    fillLog(regions.get(0));
    awaitFirstFileGone(1);
    cluster.node(1).stop();
    DurableFiles.deleteTree(its);
    cluster.startNode(1);
    assertThat(cluster.node(1).host.failed()).containsOnlyKeys(gone);
    assertThat(cluster.node(1).host.look(gone)).isEmpty();
    assertHold(regions, 10);
  }

  /** As the ConfigNodes do, which hear that the log's replica has failed. */
  @Test
  void aNodeThatLostARegionCopiesTheLogFromAnother() throws Exception {
    start(HostNode.small(64 << 20), 3);
    List<UUID> regions = begin(3);
    write(regions, 0, 10);
    int corrupt = groups.awaitLogLeader(log);
    for (UUID region : regions) {
      groups.apply(region, LocalRegion::flush);
    }
    Path its = groups.replica(corrupt, regions.get(0)).stagingFolder().getParent();
    cluster.node(corrupt).stop();
    try (Stream<Path> entries = Files.list(its)) {
      for (Path entry : entries.filter(Files::isRegularFile).toList()) {
        Files.delete(entry);
      }
    }
    cluster.startNode(corrupt);
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(() -> cluster.node(corrupt).host.failed().containsKey(log));
    int leader = groups.awaitLogLeader(log);
    assertThat(leader).isNotEqualTo(corrupt);
    cluster.node(leader).host.changeMembers(log, groups.members(leader, 6 - leader - corrupt));
    cluster.node(corrupt).host.join(log, "");
    cluster.node(leader).host.changeMembers(log, groups.members(1, 2, 3));
    assertHold(regions, 10);
    assertThat(cluster.node(corrupt).host.failed()).isEmpty();
  }

  /**
   * Seen to fail when the thread that applies the log waited for the file, and when what was missed
   * was looked for from the log's first entry on.
   */
  @Test
  void aRegionThatLacksAFileDoesNotStopItsNeighbours() throws Exception {
    start(HostNode.small(0), 3);
    fillLog(begin(1).get(0));
    for (int node = 1; node <= 3; node++) {
      awaitFirstFileGone(node);
    }
    List<UUID> regions = begin(2);
    int leader = groups.awaitLogLeader(log);
    int without = leader % 3 + 1;
    peers.mute.add(without);
    assertThat(groups.leading(regions.get(0)).propose(stageAtLeader(regions.get(0))).get())
        .isInstanceOf(Applied.class);
    peers.mute.addAll(List.of(1, 2, 3));
    write(regions, 10, 20);
    LocalRegion behind = groups.replica(without, regions.get(0));
    LocalRegion neighbour = groups.replica(without, regions.get(1));
    await().atMost(RegionGroups.PATIENCE).until(() -> timesOf(neighbour) == 10);
    assertThat(timesOf(behind)).isZero();
    assertThat(cluster.node(without).host.failed()).containsOnlyKeys(behind.id());
    peers.mute.clear();
    assertHold(List.of(regions.get(0)), 11);
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(() -> cluster.node(without).host.failed().isEmpty());
    cluster.node(without).stop();
    cluster.startNode(without);
    assertHold(List.of(regions.get(0)), 11);
  }

  @Test
  void theOnlyMemberWithAFileIsNotRemovedUntilTheLeaderHasFetchedIt() throws Exception {
    start(HostNode.small(0), 1);
    List<UUID> regions = begin(1);
    UUID region = regions.get(0);
    assertThat(groups.leading(region).propose(stageAtLeader(region)).get())
        .isInstanceOf(Applied.class);
    peers.mute.add(1);
    cluster.startNode(2).host.join(log, "");
    cluster.node(1).host.changeMembers(log, groups.members(1, 2));
    groups.handOverLog(log, 2);

    assertThatThrownBy(() -> cluster.node(2).host.changeMembers(log, groups.members(2)))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining(region.toString());

    peers.mute.clear();
    await()
        .atMost(RegionGroups.PATIENCE)
        .ignoreException(StatusException.class)
        .untilAsserted(() -> cluster.node(2).host.changeMembers(log, groups.members(2)));
    cluster.node(1).stop();
    assertHold(regions, 1);
  }

  /** The file of a changeset, staged at the leader only: one point. */
  private LogEntry.LoadFile stageAtLeader(UUID region) throws Exception {
    Path staged = groups.leading(region).stagingFolder().resolve("a");
    Files.write(staged, ByteBuffer.allocate(16).putLong(5).putLong(5 * 31).array());
    return new LogEntry.LoadFile(
        new Source(new UUID(3, 3), new UUID(4, 4)),
        null,
        new AppliedPosition(1, 1, 5),
        "a",
        Files.size(staged),
        DurableFiles.crc32c(staged),
        List.of(Writes.series(DEVICE, "s", TSDataType.INT64)),
        new TimeRange(5, 5));
  }
}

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
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.storage.point.TimeRange;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.LocalRegion;
import io.sluice.storage.region.RegionScrub;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SharedLogPlace;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.scrub.ScrubReport;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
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

/** Many regions in one log, on one node and on three. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
class SharedLogTest {
  private static final String DEVICE = "root.x.d";

  /** Time stamps of rows that only fill the log. */
  private static final long WIDE = 1L << 40;

  @TempDir Path folder;
  private final UUID log = UUID.randomUUID();
  private Replicas nodes;

  @AfterEach
  void stop() {
    if (nodes != null) {
      nodes.close();
    }
  }

  private void start(RegionOptions options, int count) throws Exception {
    nodes = new Replicas(folder, options);
    int[] members = new int[count];
    for (int node = 1; node <= count; node++) {
      nodes.start(node);
      members[node - 1] = node;
    }
    for (int node : members) {
      nodes.host(node).createShared(log, nodes.members(members));
    }
  }

  /** The regions, begun at whoever leads the log. */
  private List<UUID> begin(int count) throws Exception {
    List<UUID> regions = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      UUID region = UUID.randomUUID();
      String database = "root.x" + i;
      nodes.sharedLogs.put(region, new SharedLogPlace(log, database));
      assertThat(nodes.host(nodes.awaitLogLeader(log)).use(region)).isPresent();
      regions.add(region);
    }
    return regions;
  }

  private void write(List<UUID> regions, long from, long to) throws Exception {
    List<CompletableFuture<ApplyResult>> answers = new ArrayList<>();
    for (long time = from; time < to; time++) {
      for (UUID region : regions) {
        answers.add(nodes.leading(region).propose(row(DEVICE, "s", time, time * 31)));
      }
    }
    for (CompletableFuture<ApplyResult> answer : answers) {
      assertThat(answer.get(60, TimeUnit.SECONDS)).isInstanceOf(Applied.class);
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

  private void assertHold(List<UUID> regions, int rows) throws Exception {
    for (int node : nodes.running().keySet()) {
      for (UUID id : regions) {
        await()
            .atMost(Replicas.PATIENCE)
            .untilAsserted(
                () ->
                    assertThat(nodes.host(node).find(id).map(SharedLogTest::timesOf))
                        .as("region %s on node %s", id, node)
                        .hasValue(rows));
      }
    }
  }

  private static int timesOf(LocalRegion region) {
    try {
      return points(region).size();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void whatManyRegionsAnsweredIsThereAfterARestart() throws Exception {
    start(Replicas.small(0), 1);
    List<UUID> regions = begin(20);
    write(regions, 0, 50);
    nodes.apply(regions.get(3), LocalRegion::flush);
    write(regions, 50, 60);
    assertHold(regions, 60);
    nodes.stop(1);
    nodes.start(1);
    assertHold(regions, 60);
    write(regions, 60, 70);
    assertHold(regions, 70);
    assertThat(nodes.region(1, regions.get(7)).database()).isEqualTo("root.x7");
  }

  @Test
  void aRegionWithoutRowsIsWholeToAScrub() throws Exception {
    start(Replicas.small(0), 1);
    UUID unwritten = UUID.randomUUID();
    nodes.sharedLogs.put(unwritten, new SharedLogPlace(log, "root.empty"));
    RegionScrub scrubs = nodes.host(1).scrubs();
    long scrub = scrubs.begin(List.of(unwritten, UUID.randomUUID()));
    RegionScrub.Progress progress = scrubs.await(scrub, 1_000);
    while (!progress.done()) {
      progress = scrubs.await(scrub, 1_000);
    }
    assertThat(progress.reports()).containsExactly(ScrubReport.none(unwritten));
  }

  @Test
  void theLogGoesBehindTheOldestRegionThatIsNotSealed() throws Exception {
    start(Replicas.small(0), 1);
    List<UUID> regions = begin(3);
    write(regions, 0, 10);
    fillLog(regions.get(0));
    Path file = nodes.folder(1).resolve("raft").resolve(log.toString());
    // Regions 1 and 2 have rows in memory only: nothing may go.
    assertThat(LogRetention.closed(file)).anyMatch(segment -> segment.first() == 0);
    nodes.stop(1);
    nodes.start(1);
    assertHold(regions, 10);
    nodes.apply(regions.get(1), LocalRegion::flush);
    nodes.apply(regions.get(2), LocalRegion::flush);
    awaitFirstFileGone(1);
    nodes.stop(1);
    nodes.start(1);
    assertHold(regions, 10);
  }

  private void awaitFirstFileGone(int node) {
    Path files = nodes.folder(node).resolve("raft").resolve(log.toString());
    await()
        .atMost(Replicas.PATIENCE)
        .until(() -> LogRetention.closed(files).stream().noneMatch(one -> one.first() == 0));
  }

  /** More than one file of the log, and durable. */
  private void fillLog(UUID region) throws Exception {
    for (int i = 0; i < 14; i++) {
      LogEntry wide = Writes.tablet("root.x.wide", WIDE + i * 5_000L, 5_000, 20);
      nodes.apply(region, leader -> leader.propose(wide));
    }
    nodes.apply(region, LocalRegion::flush);
  }

  @Test
  void aRegionThatEndedIsGoneAndItsNeighboursStay() throws Exception {
    start(Replicas.small(0), 1);
    List<UUID> regions = begin(3);
    write(regions, 0, 10);
    UUID gone = regions.remove(1);
    Path its = nodes.region(1, gone).stagingFolder().getParent();
    nodes.host(1).delete(gone);
    assertThat(nodes.host(1).find(gone)).isEmpty();
    await().atMost(Replicas.PATIENCE).until(() -> !Files.exists(its));
    nodes.stop(1);
    nodes.start(1);
    assertHold(regions, 10);
    assertThat(nodes.host(1).find(gone)).isEmpty();
  }

  @Test
  void everyReplicaHasWhatWasAnsweredWhoeverLeads() throws Exception {
    start(Replicas.small(64 << 20), 3);
    List<UUID> regions = begin(10);
    write(regions, 0, 20);
    int leader = nodes.awaitLogLeader(log);
    nodes.stop(leader);
    int heir = nodes.awaitLogLeader(log);
    assertThat(heir).isNotEqualTo(leader);
    write(regions, 20, 30);
    nodes.start(leader);
    assertHold(regions, 30);
  }

  /** Ratis answers every write with "not the leader" while a transfer is in progress. */
  @Test
  void aTransferToAFollowerThatHasNotCaughtUpRejectsNoWrite() throws Exception {
    start(Replicas.small(64 << 20), 3);
    List<UUID> regions = begin(1);
    int leader = nodes.awaitLogLeader(log);
    int behind = leader % 3 + 1;
    nodes.stop(behind);
    write(regions, 0, 1);
    CompletableFuture<Void> transfer =
        CompletableFuture.runAsync(
            () ->
                assertThatThrownBy(() -> nodes.host(leader).transferLeader(log, behind))
                    .hasMessageContaining("has not caught up"));
    for (int row = 1; !transfer.isDone(); row++) {
      write(regions, row, row + 1);
    }
    transfer.get();
  }

  @Test
  void everyWriteIsAnsweredWhileLeadersChange() throws Exception {
    start(Replicas.small(64 << 20), 3);
    List<UUID> regions = begin(4);
    CompletableFuture<Void> changes =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < 10; i++) {
                nodes.handOverLog(log, i % 3 + 1);
              }
            });
    int rows = 0;
    for (; rows < 20 || !changes.isDone(); rows++) {
      LogEntry row = row(DEVICE, "s", rows, rows * 31L);
      for (UUID region : regions) {
        nodes.apply(region, leader -> leader.propose(row));
      }
    }
    changes.get();
    assertHold(regions, rows);
  }

  @Test
  void aMemberThatMissedMoreThanTheLogKeepsCopiesTheRegionsThatChanged() throws Exception {
    start(Replicas.small(0), 3);
    List<UUID> regions = begin(5);
    write(regions, 0, 10);
    for (UUID region : regions) {
      nodes.apply(region, LocalRegion::flush);
    }
    assertHold(regions, 10);
    int away = nodes.awaitLogLeader(log) % 3 + 1;
    nodes.stop(away);
    UUID begunMeanwhile = begin(1).get(0);
    UUID endedMeanwhile = regions.remove(4);
    nodes.host(nodes.awaitLogLeader(log)).delete(endedMeanwhile);
    write(regions.subList(0, 2), 10, 20);
    write(List.of(begunMeanwhile), 0, 20);
    fillLog(regions.get(0));
    for (UUID region : List.of(regions.get(1), begunMeanwhile)) {
      nodes.apply(region, LocalRegion::flush);
    }
    Path file = nodes.folder(nodes.awaitLogLeader(log)).resolve("raft").resolve(log.toString());
    await()
        .atMost(Replicas.PATIENCE)
        .until(() -> LogRetention.closed(file).stream().noneMatch(one -> one.first() == 0));
    nodes.start(away);
    assertHold(List.of(regions.get(0), regions.get(1), begunMeanwhile), 20);
    assertHold(regions.subList(2, 4), 10);
    assertThat(nodes.imagesCopied.get()).isPositive();
    assertThat(nodes.host(away).find(endedMeanwhile)).isEmpty();
    write(regions.subList(2, 4), 10, 20);
    assertHold(regions, 20);
    nodes.stop(away);
    nodes.start(away);
    assertHold(regions, 20);
  }

  /** Seen to fail when a folder without a manifest was taken for one that was never made. */
  @Test
  void aRegionThatLostItsManifestKeepsItsFilesAndIsNamed() throws Exception {
    start(Replicas.small(0), 1);
    List<UUID> regions = begin(2);
    write(regions, 0, 10);
    UUID corrupt = regions.remove(0);
    nodes.apply(corrupt, LocalRegion::flush);
    Path its = nodes.region(1, corrupt).stagingFolder().getParent();
    nodes.stop(1);
    try (Stream<Path> entries = Files.list(its)) {
      for (Path entry : entries.filter(Files::isRegularFile).toList()) {
        Files.delete(entry);
      }
    }
    nodes.start(1);
    assertThat(nodes.host(1).failed()).containsOnlyKeys(corrupt);
    assertThat(nodes.host(1).look(corrupt)).isEmpty();
    assertThat(its.resolve("files")).isNotEmptyDirectory();
    assertHold(regions, 10);
    // Who copied the others only would take this one for ended.
    assertThatThrownBy(() -> nodes.host(1).sharing(log)).isInstanceOf(StatusException.class);
  }

  /** Seen to fail when what had begun was known from the folders alone: it read as empty. */
  @Test
  void aRegionWhoseFolderIsGoneIsNamed() throws Exception {
    start(Replicas.small(0), 1);
    List<UUID> regions = begin(2);
    write(regions, 0, 10);
    UUID gone = regions.remove(0);
    Path its = nodes.region(1, gone).stagingFolder().getParent();
    nodes.apply(gone, LocalRegion::flush);
    fillLog(regions.get(0));
    awaitFirstFileGone(1);
    nodes.stop(1);
    DurableFiles.deleteTree(its);
    nodes.start(1);
    assertThat(nodes.host(1).failed()).containsOnlyKeys(gone);
    assertThat(nodes.host(1).look(gone)).isEmpty();
    assertHold(regions, 10);
  }

  /** As the ConfigNodes do, which hear that the log's replica has failed. */
  @Test
  void aNodeThatLostARegionCopiesTheLogFromAnother() throws Exception {
    start(Replicas.small(64 << 20), 3);
    List<UUID> regions = begin(3);
    write(regions, 0, 10);
    int corrupt = nodes.awaitLogLeader(log);
    for (UUID region : regions) {
      nodes.apply(region, LocalRegion::flush);
    }
    Path its = nodes.region(corrupt, regions.get(0)).stagingFolder().getParent();
    nodes.stop(corrupt);
    try (Stream<Path> entries = Files.list(its)) {
      for (Path entry : entries.filter(Files::isRegularFile).toList()) {
        Files.delete(entry);
      }
    }
    nodes.start(corrupt);
    await().atMost(Replicas.PATIENCE).until(() -> nodes.host(corrupt).failed().containsKey(log));
    int leader = nodes.awaitLogLeader(log);
    assertThat(leader).isNotEqualTo(corrupt);
    nodes.host(leader).changeMembers(log, nodes.members(leader, 6 - leader - corrupt));
    nodes.host(corrupt).join(log, "");
    nodes.host(leader).changeMembers(log, nodes.members(1, 2, 3));
    assertHold(regions, 10);
    assertThat(nodes.host(corrupt).failed()).isEmpty();
  }

  /**
   * Seen to fail when the thread that applies the log waited for the file, and when what was missed
   * was looked for from the log's first entry on.
   */
  @Test
  void aRegionThatLacksAFileDoesNotStopItsNeighbours() throws Exception {
    start(Replicas.small(0), 3);
    fillLog(begin(1).get(0));
    for (int node = 1; node <= 3; node++) {
      awaitFirstFileGone(node);
    }
    List<UUID> regions = begin(2);
    int leader = nodes.awaitLogLeader(log);
    int without = leader % 3 + 1;
    nodes.mute.add(without);
    assertThat(nodes.leading(regions.get(0)).propose(stageAtLeader(regions.get(0))).get())
        .isInstanceOf(Applied.class);
    nodes.mute.addAll(List.of(1, 2, 3));
    write(regions, 10, 20);
    LocalRegion behind = nodes.region(without, regions.get(0));
    LocalRegion neighbour = nodes.region(without, regions.get(1));
    await().atMost(Replicas.PATIENCE).until(() -> timesOf(neighbour) == 10);
    assertThat(timesOf(behind)).isZero();
    assertThat(nodes.host(without).failed()).containsOnlyKeys(behind.id());
    nodes.mute.clear();
    assertHold(List.of(regions.get(0)), 11);
    await().atMost(Replicas.PATIENCE).until(() -> nodes.host(without).failed().isEmpty());
    nodes.stop(without);
    nodes.start(without);
    assertHold(List.of(regions.get(0)), 11);
  }

  /** The file of a changeset, staged at the leader only: one point. */
  private LogEntry.LoadFile stageAtLeader(UUID region) throws Exception {
    Path staged = nodes.leading(region).stagingFolder().resolve("a");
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

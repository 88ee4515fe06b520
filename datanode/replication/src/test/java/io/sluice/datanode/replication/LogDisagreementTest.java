package io.sluice.datanode.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.raft.log.Segment;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.replication.group.SharedRegions;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.store.IncomingImage;
import io.sluice.storage.region.store.RegionFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Nodes whose {@code raft/} and {@code regions/} directories contradict each other. */
@Tag("replicas")
@Timeout(600)
class LogDisagreementTest {
  private static final String DEVICE = "root.x.d";

  /** Rows from this timestamp on only fill the log. */
  private static final long FILLER = 1L << 40;

  @TempDir Path folder;
  private final UUID log = UUID.randomUUID();
  private final UUID flushed = UUID.randomUUID();
  private final UUID unflushed = UUID.randomUUID();
  private HostCluster cluster;
  private RegionGroups groups;

  /** Ways in which a log loses its newest entries. */
  enum Damage {
    OLDER_COPY,
    TRUNCATED,
    NO_SEGMENTS,
    NO_DIRECTORY
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void aSharedLogThatEndsBeforeAManifestStaysOfflineUntilItIsReset(Damage damage) throws Exception {
    startSharedLog(1);
    write(unflushed, 1);
    write(flushed, 1);
    backUp(raft(1));
    write(flushed, 2);
    groups.apply(flushed, LocalRegion::flush);
    cluster.node(1).stop();
    damage(damage);

    assertOffline(1, log);
    reset(1);

    write(flushed, 3);
    write(unflushed, 3);
    restart(1);
    assertHolds(1, flushed, 1L, 2L, 3L);
    boolean salvaged = damage == Damage.OLDER_COPY || damage == Damage.TRUNCATED;
    assertHolds(1, unflushed, salvaged ? new Long[] {1L, 3L} : new Long[] {3L});
  }

  @Test
  void aRegionsOwnLogThatEndsBeforeItsManifestStaysOfflineUntilItIsReset() throws Exception {
    startOwnLog();
    write(log, 1);
    backUp(raft(1));
    write(log, 2);
    groups.apply(log, LocalRegion::flush);
    cluster.node(1).stop();
    restore(raft(1));

    assertOffline(1, log);
    reset(1);

    write(log, 3);
    restart(1);
    assertHolds(1, log, 1L, 2L, 3L);
  }

  /** A pipe's receiver may have a position among the lost entries. */
  @Test
  void aResetStartsANewEpochWhereEntriesWereLostAndReusesNoIndex() throws Exception {
    startSharedLog(1);
    write(unflushed, 1);
    long kept = groups.leading(unflushed).image().index();
    backUp(cluster.folder(1));
    write(unflushed, 2);
    long lost = groups.leading(unflushed).image().index();
    EpochHistory before = groups.leading(unflushed).image().epochs();
    cluster.node(1).stop();
    restore(cluster.folder(1));

    reset(1);

    assertThat(groups.leading(unflushed).image().epochs().agreesUpTo(before, lost)).isEqualTo(kept);
    assertThat(groups.leading(unflushed).durableIndex()).isGreaterThan(lost);
  }

  @Test
  void directoriesThatAreOlderThanAPurgedLogAreRejected() throws Exception {
    startSharedLog(1);
    write(unflushed, 1);
    groups.apply(unflushed, LocalRegion::flush);
    backUp(regionFolder(unflushed));
    backUp(logFolder(1));
    write(unflushed, 2);
    groups.apply(unflushed, LocalRegion::flush);
    purgeFirstSegment();
    write(flushed, 1);
    cluster.node(1).stop();

    restore(regionFolder(unflushed));
    assertOffline(1, unflushed);
    restore(logFolder(1));
    assertOffline(1, log);

    reset(1);
    assertHolds(1, unflushed, 1L);
    assertHolds(1, flushed, 1L);
  }

  @Test
  void aDeletedRegionIsNotReportedAsLostAndALostRegionCanBeDeleted() throws Exception {
    startSharedLog(1);
    purgeFirstSegment();
    cluster.node(1).host.delete(flushed);
    cluster.node(1).stop();
    DurableFiles.deleteTree(regionFolder(unflushed));
    Logger logger = (Logger) LoggerFactory.getLogger(SharedRegions.class);
    ListAppender<ILoggingEvent> events = new ListAppender<>();
    events.list = new CopyOnWriteArrayList<>();
    events.start();
    logger.addAppender(events);
    try {
      DurableFiles.deleteTree(regionFolder(flushed)); // if the node has not done so yet
      cluster.startNode(1);
      await().atMost(RegionGroups.PATIENCE).until(() -> !errorsAbout(unflushed, events).isEmpty());
      assertThat(errorsAbout(flushed, events)).isEmpty();
    } finally {
      logger.detachAppender(events);
    }
    assertThat(cluster.node(1).host.failed()).containsOnlyKeys(unflushed);

    cluster.node(1).host.delete(unflushed);

    assertThat(cluster.node(1).host.failed()).isEmpty();
  }

  @Test
  void threeReplicasWithOlderLogsStayOfflineAndAreRebuiltFromTheOneThatIsReset() throws Exception {
    startSharedLog(1, 2, 3);
    write(unflushed, 1);
    for (int node = 1; node <= 3; node++) {
      assertHolds(node, unflushed, 1L);
      backUp(raft(node));
    }
    write(flushed, 2);
    groups.apply(flushed, LocalRegion::flush);
    for (int node = 1; node <= 3; node++) {
      awaitDurable(node, flushed);
    }
    cluster.nodes.forEach(HostNode::stop);
    for (int node = 1; node <= 3; node++) {
      restore(raft(node));
      assertOffline(node, log);
    }

    reset(2);
    for (int node : List.of(1, 3)) {
      cluster.startNode(node).host.join(log, "");
    }
    cluster.node(2).host.changeMembers(log, groups.members(1, 2, 3));

    write(flushed, 3);
    for (int node = 1; node <= 3; node++) {
      assertHolds(node, unflushed, 1L);
      assertHolds(node, flushed, 2L, 3L);
    }
    restart(3);
    assertHolds(3, flushed, 2L, 3L);
  }

  @Test
  void aReplicaFailsWhenALeaderFromABackupReusesTheIndexesOfItsRegion() throws Exception {
    startSharedLog(1, 2, 3);
    write(flushed, 1);
    for (int node = 1; node <= 2; node++) {
      assertHolds(node, flushed, 1L);
      backUp(cluster.folder(node));
    }
    for (long time = 2; time < 20; time++) {
      write(flushed, time);
    }
    groups.apply(flushed, LocalRegion::flush);
    awaitDurable(3, flushed);
    long term = groups.replica(3, flushed).state().term();
    cluster.nodes.forEach(HostNode::stop);
    for (int node = 1; node <= 2; node++) {
      restore(cluster.folder(node));
      cluster.startNode(node);
    }
    while (groups.leading(flushed).state().term() <= term) {
      groups.handOverLog(log, 3 - groups.awaitLogLeader(log));
    }
    write(flushed, 100);

    RegionHost newer = cluster.startNode(3).host;

    await().atMost(RegionGroups.PATIENCE).until(() -> newer.failed().containsKey(log));
    assertThat(newer.failed().get(log)).contains("different histories");
  }

  /** A follower copies an image when a file that it has to load was merged away elsewhere. */
  @Test
  void entriesAfterACopiedImageSurviveARestart() throws Exception {
    startOwnLog();
    write(log, 1);
    groups.apply(log, LocalRegion::flush);
    write(log, 2);
    LocalRegion region = groups.leading(log);
    IncomingImage.noteInstalled(region.stagingFolder().getParent(), region.durableIndex());

    restart(1);

    assertHolds(1, log, 1L, 2L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aResetRecordsASkippedFileUnlessItsSenderWillMissIt(boolean pipeDropped) throws Exception {
    startSharedLog(1);
    var source = new Source(new UUID(3, 3), new UUID(4, 4));
    for (long time : List.of(5L, 6L)) {
      Path staged = groups.leading(unflushed).stagingFolder().resolve("at" + time);
      Files.write(staged, ByteBuffer.allocate(16).putLong(time).putLong(time).array());
      var load =
          new LogEntry.LoadFile(
              source,
              groups.leading(unflushed).image().appliedPositions().get(source),
              new AppliedPosition(1, 1, time),
              "at" + time,
              Files.size(staged),
              DurableFiles.crc32c(staged),
              List.of(Writes.series(DEVICE, "s", TSDataType.INT64)),
              new TimeRange(time, time));
      groups.apply(unflushed, leader -> leader.propose(load));
    }
    if (pipeDropped) {
      groups.apply(unflushed, leader -> leader.propose(new LogEntry.ForgetSource(source, 1)));
    }
    cluster.node(1).stop();
    DurableFiles.deleteTree(regionFolder(unflushed));

    reset(1);
    write(unflushed, 9);
    assertThat(groups.leading(unflushed).image().removals().losses())
        .hasSize(pipeDropped ? 1 : 0)
        .allMatch(loss -> loss.times().equals(new TimeRange(5, 6)));
  }

  private void startNodes(int... nodes) throws Exception {
    cluster = new HostCluster(folder, new HostNode.Setup(HostNode.small(0), new DirectPeers()));
    groups = new RegionGroups(cluster);
    for (int node : nodes) {
      cluster.startNode(node);
    }
  }

  private void startOwnLog() throws Exception {
    startNodes(1);
    groups.create(log, 1);
  }

  private void startSharedLog(int... members) throws Exception {
    startNodes(members);
    for (int node : members) {
      cluster.node(node).host.createShared(log, groups.members(members));
    }
    for (UUID region : List.of(flushed, unflushed)) {
      groups.placeInLog(region, log, "root.x");
      await()
          .pollInSameThread()
          .atMost(RegionGroups.PATIENCE)
          .until(() -> cluster.node(groups.awaitLogLeader(log)).host.use(region).isPresent());
    }
  }

  private void write(UUID region, long time) throws Exception {
    groups.apply(region, leader -> leader.propose(Writes.row(DEVICE, "s", time, time)));
  }

  private void purgeFirstSegment() throws Exception {
    for (int i = 0; i < 14; i++) {
      LogEntry wide = Writes.tablet("root.x.wide", FILLER + i * 5_000L, 5_000, 20);
      groups.apply(flushed, leader -> leader.propose(wide));
    }
    groups.apply(flushed, LocalRegion::flush);
    await().atMost(RegionGroups.PATIENCE).until(() -> Segment.of(raft(1)).get(0).first() > 0);
  }

  private void awaitDurable(int node, UUID region) {
    long index = groups.leading(region).durableIndex();
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(() -> groups.replica(node, region).durableIndex() >= index);
  }

  private void damage(Damage damage) throws IOException {
    Path segment = Segment.of(raft(1)).get(0).file();
    switch (damage) {
      case OLDER_COPY -> restore(raft(1));
      case TRUNCATED -> {
        byte[] bytes = Files.readAllBytes(segment);
        Files.write(segment, Arrays.copyOf(bytes, bytes.length - 20));
      }
      case NO_SEGMENTS -> Files.delete(segment);
      case NO_DIRECTORY -> DurableFiles.deleteTree(raft(1));
    }
  }

  /** Starts the stopped node twice: the first start must not destroy the evidence. */
  private void assertOffline(int node, UUID id) throws Exception {
    for (int start = 0; start < 2; start++) {
      RegionHost host = cluster.startNode(node).host;
      assertThat(host.failed()).containsOnlyKeys(id);
      assertThat(host.failed().get(id))
          .contains(new RegionFolder(logFolder(node)).resetSignal().toString());
      assertThat(host.use(id.equals(log) ? flushed : id)).isEmpty();
      cluster.node(node).stop();
    }
  }

  private void reset(int node) throws Exception {
    Path signal = Files.createFile(new RegionFolder(logFolder(node)).resetSignal());
    assertThat(cluster.startNode(node).host.failed()).isEmpty();
    assertThat(signal).doesNotExist();
  }

  private void restart(int node) throws Exception {
    cluster.node(node).stop();
    assertThat(cluster.startNode(node).host.failed()).isEmpty();
  }

  private void assertHolds(int node, UUID region, Long... times) {
    await()
        .atMost(RegionGroups.PATIENCE)
        .untilAsserted(() -> assertThat(times(node, region)).containsExactly(times));
  }

  private Set<Long> times(int node, UUID id) throws Exception {
    LocalRegion region = cluster.node(node).host.find(id).orElse(null);
    if (region == null) {
      return Set.of();
    }
    TreeMap<Long, Long> points = new TreeMap<>();
    try (RegionView view = region.view()) {
      for (SealedFile file : view.files()) {
        PointsFileWriter.read(file.path(), points);
      }
      points.putAll(Writes.inMemory(view, DEVICE, "s"));
    }
    return points.headMap(FILLER).keySet();
  }

  private static List<String> errorsAbout(UUID region, ListAppender<ILoggingEvent> events) {
    return events.list.stream()
        .filter(event -> event.getLevel().equals(Level.ERROR))
        .map(ILoggingEvent::getFormattedMessage)
        .filter(message -> message.contains(region.toString()))
        .toList();
  }

  private Path raft(int node) {
    return ReplicaFolders.in(cluster.folder(node)).log(log);
  }

  private Path logFolder(int node) {
    return ReplicaFolders.in(cluster.folder(node)).folder(log);
  }

  private Path regionFolder(UUID region) {
    return logFolder(1).resolve("regions").resolve(region.toString());
  }

  private Path backup(Path directory) {
    return folder.resolve("backup-" + folder.relativize(directory).toString().replace('/', '-'));
  }

  private void backUp(Path directory) throws IOException {
    copy(directory, backup(directory));
  }

  private void restore(Path directory) throws IOException {
    DurableFiles.deleteTree(directory);
    copy(backup(directory), directory);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path).toString()));
      }
    }
  }
}

package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.net.WhiteList;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.port.FakeSourceRegion;
import io.sluice.sync.sender.port.FakeSourceRegions;
import io.sluice.sync.sender.report.FeedReport;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A real sender and a real receiver over loopback; regions on both sides are fakes.
 *
 * <p>Known bugs that were put in one by one, and the test that failed:
 *
 * <ul>
 *   <li>APPLIED before the load: {@link #aConflictIsNeitherSkippedNorCommitted}
 *   <li>a load that failed, or a conflict, counted as done: {@link
 *       #aLoadThatWasNotAnsweredIsNotTakenForDone}, {@link #aConflictIsNeitherSkippedNorCommitted}
 *   <li>a range that cannot be opened passed over: {@link
 *       LoopbackFaultsTest#whatCannotBeReadIsRetriedNotSkipped}
 *   <li>the white list not asked, STOP not written, DROP not forgotten: {@link
 *       #aWhiteListRefusalIsAnErrorThatNamesTheAddressAndEndsByItself}, {@link
 *       #stopShowsAndDropForgetsAtTheReceiver}
 *   <li>checksum of a chunk or of the whole file not compared: {@code StagingAreaTest}
 *   <li>resuming at a wrong offset, believing in an acknowledgement of what was not announced:
 *       {@code FeedCoreTest}
 *   <li>gaps between ranges taken, a session going on after another took over: {@link
 *       ReceiverRefusalsTest}
 *   <li>no deduplication by the targets' records: {@code core.HandshakeTest}
 * </ul>
 */
@Tag("pipes")
@Tag("essential")
class LoopbackTransferTest extends LoopbackPair {
  @Test
  void aSenderWithManyDatabasesLeavesConnectionsToAnother() throws Exception {
    for (int i = 0; i < 40; i++) {
      fill(regions.add("root.id" + i, folder), i, 1);
    }
    ReceiverServer server =
        receiver(new SyncReceiverOptions(30, 1 << 20, 2, 30_000, 50, 30_000), "127.0.0.1/32");
    sender().start(pipe(1, server.port()));
    await().atMost(PATIENCE).until(() -> cluster.points().size() >= 20);

    var others = new FakeSourceRegions();
    FakeSourceRegion other = others.add("root.a", folder);
    fill(other, 100, 1);
    var second = new SyncSender(FAST, others, MonotonicClock.SYSTEM);
    toClose.add(second);
    second.start(pipe(1, server.port()));
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(cluster.points()).containsAllEntriesOf(expected(other)));
  }

  @Test
  void historyAndNewRowsArriveOnceAndTheCheckpointFollows() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 500);
    fill(region, 500, 500);
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    sender.start(pipe(1, server.port()));
    awaitEqual(region);
    region.write("root.a.d1", 5_000, "unsealed");
    awaitEqual(region);
    assertThat(cluster.timesApplied().values()).containsOnly(1);
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              assertThat(cluster.checkpoints()).hasSize(1);
              assertThat(cluster.checkpoints().get(0).position()).isEqualTo(region.logEnd());
            });
    assertThat(cluster.checkpoints().get(0).pipe().senderAddress()).isEqualTo("127.0.0.1");
    assertThat(cluster.checkpoints().get(0).pipe().running()).isTrue();
    await().atMost(PATIENCE).until(() -> sender.health(1).equals(Health.NORMAL));
    await().atMost(PATIENCE).until(() -> sender.reports().get(0).caughtUp());
    await().atMost(PATIENCE).until(() -> region.openFiles() == 0);
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              try (var staged = Files.list(folder.resolve("staging"))) {
                assertThat(staged).isEmpty();
              }
            });
  }

  @Test
  void aFeedThatHasSentAllHasNoConnectionUntilThereIsMore() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender =
        new SyncSender(
            new SyncSenderOptions(2, 5, 50, 200, 1_000, 2_000, 5_000, 4, 1, 1, 500),
            regions,
            MonotonicClock.SYSTEM);
    toClose.add(sender);
    sender.start(pipe(1, server.port()));
    for (int round = 1; round <= 3; round++) {
      awaitEqual(region);
      await().atMost(PATIENCE).until(() -> server.connections() == 0);
      assertThat(sender.health(1)).isEqualTo(Health.NORMAL);
      assertThat(sender.reports().get(0).caughtUp()).isTrue();
      assertThat(sender.reports().get(0).connected()).isTrue();
      fill(region, round * 10, 10);
    }
    awaitEqual(region);
    assertThat(cluster.timesApplied().values()).containsOnly(1);
  }

  /** As when a thousand edges come at once, and each needs a database. */
  @Test
  void aHandshakeThatWaitsForItsTurnIsNoTrouble() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    ReceiverServer server =
        receiver(new SyncReceiverOptions(100, 1L << 30, 1, 2_000, 50, 3_000), "127.0.0.1/32");
    SyncSender sender =
        new SyncSender(
            new SyncSenderOptions(2, 5, 50, 200, 5_000, 5_000, 3_000, 4, 1, 1, 60_000),
            regions,
            MonotonicClock.SYSTEM);
    toClose.add(sender);
    synchronized (cluster) { // which keeps the handshake from its database
      sender.start(pipe(1, server.port()));
      await().pollDelay(Duration.ofSeconds(7)).until(() -> true);
    }
    awaitEqual(region);
    assertThat(sender.reports().get(0).failures()).isEmpty();
  }

  @Test
  void regionsThatAppearLaterJoinARunningPipe() throws Exception {
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    sender.start(pipe(1, server.port()));
    FakeSourceRegion first = regions.add("root.a", folder);
    fill(first, 0, 50);
    awaitEqual(first);
    FakeSourceRegion second = regions.add("root.b", folder);
    second.write("root.b.d", 1, "x");
    awaitEqual(first, second);
    regions.remove(second);
    assertThat(sender.reports()).hasSize(1);
  }

  @Test
  void stopShowsAndDropForgetsAtTheReceiver() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    PipeSpec pipe = pipe(1, server.port());
    sender.start(pipe);
    fill(region, 0, 100);
    awaitEqual(region);
    sender.stop(pipe);
    await().atMost(PATIENCE).until(() -> !cluster.checkpoints().get(0).pipe().running());
    Map<String, String> atStop = cluster.points();
    fill(region, 100, 100);
    assertThat(cluster.points()).isEqualTo(atStop);
    sender.start(pipe);
    awaitEqual(region);
    assertThat(cluster.checkpoints().get(0).pipe().running()).isTrue();
    sender.drop(pipe);
    await().atMost(PATIENCE).until(() -> cluster.checkpoints().isEmpty());
    assertThat(cluster.timesApplied().values()).containsOnly(1);
  }

  @Test
  void aWhiteListRefusalIsAnErrorThatNamesTheAddressAndEndsByItself() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    ReceiverServer server = receiver("10.0.0.0/8");
    SyncSender sender = sender();
    sender.start(pipe(1, server.port()));
    await().atMost(PATIENCE).until(() -> sender.health(1).level() == Health.Level.ERROR);
    assertThat(sender.health(1).cause()).contains("127.0.0.1").contains("white list");
    assertThat(cluster.points()).isEmpty();
    server.receiver().replaceRules(SenderRules.of(WhiteList.parse("10.0.0.0/8, 127.0.0.1")));
    awaitEqual(region);
    await().atMost(PATIENCE).until(() -> sender.health(1).equals(Health.NORMAL));
    server.receiver().replaceRules(SenderRules.of(WhiteList.parse("")));
    await().atMost(PATIENCE).until(() -> sender.health(1).level() == Health.Level.ERROR);
  }

  @Test
  void aConflictIsNeitherSkippedNorCommitted() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    ReceiverServer server = receiver("127.0.0.1/32");
    cluster.conflictWith("root.a.d3");
    SyncSender sender = sender();
    sender.start(pipe(1, server.port()));
    fill(region, 0, 3);
    awaitEqual(region);
    fill(region, 3, 10);
    await().atMost(PATIENCE).until(() -> sender.health(1).level() == Health.Level.WARN);
    await().atMost(PATIENCE).until(() -> sender.reports().get(0).caughtUp());
    assertThat(cluster.points().keySet()).noneMatch(key -> key.startsWith("root.a.d3 "));
    assertThat(cluster.points()).as("the rest has arrived").hasSizeGreaterThan(3);
    assertThat(sender.health(1).cause()).contains("1 series held back");
    assertThat(cluster.timesApplied().values()).containsOnly(1);
    region.rejoin(1);
    await().atMost(PATIENCE).until(() -> region.quarantined(1).conflicts() == 1);
    cluster.conflictWith(null);
    region.rejoin(1);
    awaitEqual(region);
    assertThat(cluster.timesApplied().values()).containsOnly(1);
    await().atMost(PATIENCE).until(() -> sender.health(1).equals(Health.NORMAL));
  }

  @Test
  void aFeedThatHasPassedAQuarantinedSeriesIsNeverNormal() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    ReceiverServer server = receiver("127.0.0.1/32");
    cluster.conflictWith("root.a.d3");
    SyncSender sender = sender();
    sender.start(pipe(1, server.port()));
    fill(region, 0, 3);
    awaitEqual(region);

    fill(region, 3, 4);
    FeedReport passed =
        await()
            .atMost(PATIENCE)
            .pollInterval(Duration.ofMillis(1))
            .until(
                () -> sender.reports().get(0),
                report -> report.caughtUp() && report.position() >= report.lastDataIndex());

    assertThat(passed.health().level()).isEqualTo(Health.Level.WARN);
  }

  @Test
  void aDeletionGoesBetweenTheFilesItStandsBetween() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 20);
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    sender.start(new PipeSpec("p", 1, "127.0.0.1", server.port(), 1_000, 0, true));
    awaitEqual(region);
    region.delete("root.a.d3");
    region.write("root.a.d3", 3, "again");
    region.delete("root.a.d4");
    region.seal();
    awaitEqual(region);
    assertThat(cluster.points()).containsEntry("root.a.d3 3", "again");
    await().atMost(PATIENCE).until(() -> sender.reports().get(0).caughtUp());
  }

  @Test
  void aSecondPipeFromTheSameRegionToTheSameClusterIsAnErrorNamingTheFirst() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    PipeSpec first = pipe(1, server.port());
    sender.start(first);
    awaitEqual(region);
    sender.start(pipe(2, server.port()));
    await().atMost(PATIENCE).until(() -> sender.health(2).level() == Health.Level.ERROR);
    assertThat(sender.health(2).cause()).contains("p1");
    assertThat(sender.health(1)).isEqualTo(Health.NORMAL);
    sender.drop(first);
    await().atMost(PATIENCE).until(() -> sender.health(2).equals(Health.NORMAL));
    fill(region, 10, 10);
    awaitEqual(region);
  }

  @Test
  void afterARestartTheOlderOfTwoPipesFeedsWhicheverBegins() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    ReceiverServer server = receiver("127.0.0.1/32");
    for (int i = 0; i < 5; i++) {
      SyncSender sender = sender();
      sender.rest(true);
      sender.start(pipe(2, server.port()));
      sender.start(pipe(1, server.port()));
      sender.rest(false);
      await().atMost(PATIENCE).until(() -> sender.health(2).level() == Health.Level.ERROR);
      await().atMost(PATIENCE).until(() -> sender.health(1).equals(Health.NORMAL));
      fill(region, 10 + 10 * i, 10);
      awaitEqual(region);
      assertThat(cluster.checkpoints().get(0).pipeNumber()).isEqualTo(1);
      sender.close();
      regions.forgetListeners();
    }
  }

  /** Seen to fail when the region had no leader for a minute after the drop. */
  @Test
  void aRegionThatGetsALeaderAfterTheDropTellsOfItToo() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    ReceiverServer server = receiver("127.0.0.1/32");
    AtomicLong aheadMs = new AtomicLong();
    SyncSender sender =
        new SyncSender(FAST, regions, () -> MonotonicClock.SYSTEM.nowMs() + aheadMs.get());
    toClose.add(sender);
    AtomicLong told = new AtomicLong();
    sender.whenTold(told::set);
    PipeSpec pipe = pipe(1, server.port());
    sender.start(pipe);
    awaitEqual(region);
    regions.remove(region);
    sender.drop(pipe);
    assertThat(cluster.checkpoints()).hasSize(1);
    aheadMs.set(Duration.ofHours(1).toMillis());
    regions.add(region);
    await().atMost(PATIENCE).until(() -> cluster.checkpoints().isEmpty());
    await().atMost(PATIENCE).until(() -> told.get() == 1);
  }

  /** More than have a feed at a time. */
  @Test
  void eachOfManyRegionsThatGetALeaderAfterTheDropTellsOfIt() throws Exception {
    ReceiverServer server = receiver(SyncReceiverOptions.DEFAULT, "127.0.0.1/32");
    SyncSender sender = sender();
    PipeSpec pipe = pipe(1, server.port());
    sender.start(pipe);
    List<FakeSourceRegion> all = new ArrayList<>();
    for (int i = 0; i < 250; i++) {
      FakeSourceRegion region = regions.add("root.a", folder);
      region.write("root.a.d" + i, 1, "x");
      all.add(region);
    }
    await().atMost(PATIENCE).until(() -> cluster.checkpoints().size() == all.size());
    all.forEach(regions::remove);
    sender.drop(pipe);
    all.forEach(regions::add);
    await().atMost(PATIENCE).until(() -> cluster.checkpoints().isEmpty());
  }

  @Test
  void sendersThatRestSayThatTheyDo() throws Exception {
    regions.add("root.a", folder);
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    sender.start(pipe(1, server.port()));
    sender.rest(true);
    assertThat(sender.health(1).level()).isEqualTo(Health.Level.WARN);
    assertThat(sender.health(1).cause()).contains("sending is paused");
    sender.rest(false);
    await().atMost(PATIENCE).until(() -> sender.health(1).equals(Health.NORMAL));
  }

  @Test
  void afterAMergeOfRangesTheFeedGoesOn() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    PipeSpec pipe = pipe(1, server.port());
    sender.start(pipe);
    fill(region, 0, 10);
    fill(region, 10, 10);
    awaitEqual(region);
    sender.stop(pipe);
    await().atMost(PATIENCE).until(() -> !cluster.checkpoints().get(0).pipe().running());
    region.merge(10);
    fill(region, 20, 10);
    fill(region, 30, 10);
    region.merge(30);
    sender.start(pipe);
    awaitEqual(region);
    assertThat(cluster.timesApplied().values()).containsOnly(1);
  }

  @Test
  void pointsBeforeTheStartTimeStayAndThePositionPassesThem() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    fill(region, 10, 10);
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    sender.start(new PipeSpec("p", 1, "127.0.0.1", server.port(), 1_000, 15, false));
    await().atMost(PATIENCE).until(() -> cluster.points().size() == 5);
    await().atMost(PATIENCE).until(() -> sender.reports().get(0).position() == 20);
  }

  /** Seen to fail with nobody told, and with the WARN that never ends. */
  @Test
  void twoClustersThatWriteOneDeviceAreBothKeptAndToldOfIt() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    var others = new FakeSourceRegions();
    FakeSourceRegion other = others.add("root.a", folder);
    ReceiverServer server = receiver("127.0.0.1/32");
    AtomicLong aheadMs = new AtomicLong();
    SyncSender sender =
        new SyncSender(FAST, regions, () -> MonotonicClock.SYSTEM.nowMs() + aheadMs.get());
    toClose.add(sender);
    SyncSender second = new SyncSender(FAST, others, MonotonicClock.SYSTEM);
    toClose.add(second);
    sender.start(pipe(1, server.port()));
    second.start(pipe(1, server.port()));
    region.write("root.a.d", 1, "one");
    region.seal();
    awaitEqual(region);
    assertThat(sender.health(1)).isEqualTo(Health.NORMAL);
    other.write("root.a.d", 2, "two");
    other.seal();
    awaitEqual(region, other);
    await().atMost(PATIENCE).until(() -> second.health(1).level() == Health.Level.WARN);
    assertThat(second.health(1).cause()).contains("root.a.d", regions.clusterId().toString());
    region.write("root.a.d", 3, "three");
    region.seal();
    awaitEqual(region, other);
    await().atMost(PATIENCE).until(() -> sender.health(1).level() == Health.Level.WARN);
    assertThat(sender.health(1).cause()).contains("root.a.d", others.clusterId().toString());
    aheadMs.set(600_000);
    await().atMost(PATIENCE).until(() -> sender.health(1).equals(Health.NORMAL));
  }
}

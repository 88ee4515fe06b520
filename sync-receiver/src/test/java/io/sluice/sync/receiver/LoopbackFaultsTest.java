package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.port.FakeTargetCluster;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.Trouble;
import io.sluice.sync.sender.port.FakeSourceRegion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections, disks, nodes and loads that fail on the way; nothing is lost or doubled. */
@Tag("pipes")
class LoopbackFaultsTest extends LoopbackPair {
  @Test
  void everyPointArrivesOnceHoweverConnectionsAreCut() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    ReceiverServer server = receiver("127.0.0.1/32");
    CuttingProxy proxy = new CuttingProxy(server::port, 42, 60_000);
    toClose.add(proxy);
    SyncSender sender = sender();
    sender.start(pipe(1, proxy.port()));
    for (int i = 0; i < 40; i++) {
      fill(region, i * 1_000, 1_000);
    }
    fillUntilCut(region, 40_000, proxy, 15);
    awaitEqual(region);
    assertThat(cluster.timesApplied().values()).containsOnly(1);
  }

  /** However the connections fall: there is more to send until enough of them were cut. */
  private static void fillUntilCut(
      FakeSourceRegion region, int from, CuttingProxy proxy, int cuts) {
    AtomicInteger next = new AtomicInteger(from);
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .until(
            () -> {
              fill(region, next.getAndAdd(100), 100);
              return proxy.cuts() >= cuts;
            });
    proxy.stopCutting();
  }

  @Test
  void aFlippedBitIsFoundAndNeverLoaded() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    ReceiverServer server = receiver("127.0.0.1/32");
    CuttingProxy proxy = new CuttingProxy(server::port, 43, 30_000);
    proxy.flipBits();
    toClose.add(proxy);
    SyncSender sender = sender();
    sender.start(pipe(1, proxy.port()));
    for (int i = 0; i < 20; i++) {
      fill(region, i * 1_000, 1_000);
    }
    fillUntilCut(region, 20_000, proxy, 10);
    awaitEqual(region);
    assertThat(cluster.timesApplied().values()).containsOnly(1);
  }

  /** Seen to fail when the file is not compared once more before it is split. */
  @Test
  void aBitThatFlipsInStagingIsFoundAndTheFileSentAgain() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    for (int i = 0; i < 3; i++) {
      fill(region, i * 500, 500);
    }
    cluster.holdLoads();
    ReceiverServer server = receiver("127.0.0.1/32");
    sender().start(pipe(1, server.port()));
    List<Path> waiting = awaitWhole(3);
    for (Path part : waiting) {
      byte[] bytes = Files.readAllBytes(part);
      bytes[bytes.length / 2] ^= 1;
      Files.write(part, bytes);
    }
    cluster.letLoadsThrough();
    awaitEqual(region);
    assertThat(cluster.timesApplied().values()).containsOnly(1);
  }

  /** Each of these changesets is a single chunk: with its entry in the journal it is whole. */
  private List<Path> awaitWhole(int changesets) {
    return await()
        .atMost(PATIENCE)
        .until(
            () -> {
              List<Path> parts = new ArrayList<>();
              try (var staged = Files.list(folder.resolve("staging"))) {
                for (Path file : staged.toList()) {
                  String name = file.toString();
                  if (name.endsWith(".chunks") && Files.size(file) > JOURNAL_HEADER_BYTES) {
                    parts.add(Path.of(name.replace(".chunks", ".part")));
                  }
                }
              }
              return parts;
            },
            parts -> parts.size() == changesets);
  }

  @Test
  void restartsOfEitherSideLoseAndDoubleNothing() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    Random random = new Random(5);
    ReceiverServer[] server = {receiver("127.0.0.1/32")};
    CuttingProxy proxy = new CuttingProxy(() -> server[0].port(), 44, 200_000);
    toClose.add(proxy);
    SyncSender[] sender = {sender()};
    sender[0].start(pipe(1, proxy.port()));
    for (int i = 0; i < 30; i++) {
      fill(region, i * 1_000, 1_000);
      if (random.nextInt(4) == 0) {
        server[0].close();
        server[0] = receiver("127.0.0.1/32");
      } else if (random.nextInt(4) == 0) {
        sender[0].close();
        regions.forgetListeners();
        sender[0] = sender();
        sender[0].start(pipe(1, proxy.port()));
      }
      if (random.nextInt(3) == 0) {
        cluster.loseLoads(1 + random.nextInt(3));
      }
    }
    proxy.stopCutting();
    awaitEqual(region);
    assertThat(cluster.timesApplied().values()).containsOnly(1);
  }

  @Test
  void aReceiverRestoredFromAnOlderCopyGetsWhatItLost() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    sender.start(pipe(1, server.port()));
    fill(region, 0, 100);
    awaitEqual(region);
    Map<String, List<FakeTargetCluster.Region>> copy = cluster.copy();
    fill(region, 100, 100);
    awaitEqual(region);
    cluster.restore(copy);
    fill(region, 200, 100);
    awaitEqual(region);
    cluster.dropDatabase("root.a");
    fill(region, 300, 100);
    awaitEqual(region);
  }

  @Test
  void anUnreachableReceiverIsWarnThenErrorThenNormalByItself() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    int[] port = new int[1];
    try (ReceiverServer dead = receiver("127.0.0.1/32")) {
      port[0] = dead.port();
    }
    CuttingProxy proxy = new CuttingProxy(() -> port[0], 1, 1_000);
    proxy.stopCutting();
    toClose.add(proxy);
    List<Health.Level> seen = new ArrayList<>();
    // Its WARN lasts for these two pauses: longer than a busy machine looks away.
    SyncSender sender =
        new SyncSender(
            new SyncSenderOptions(2, 500, 500, 200, 1_000, 2_000, 5_000, 4, 1, 1, 60_000),
            regions,
            MonotonicClock.SYSTEM);
    toClose.add(sender);
    sender.start(pipe(1, proxy.port()));
    await()
        .pollInterval(Duration.ofMillis(1))
        .atMost(PATIENCE)
        .until(
            () -> {
              seen.add(sender.health(1).level());
              return sender.health(1).level() == Health.Level.ERROR;
            });
    assertThat(seen).contains(Health.Level.WARN);
    assertThat(sender.health(1).cause()).startsWith("UNREACHABLE");
    port[0] = receiver("127.0.0.1/32").port();
    awaitEqual(region);
    await().atMost(PATIENCE).until(() -> sender.health(1).equals(Health.NORMAL));
  }

  @Test
  void aLoadThatWasNotAnsweredIsNotTakenForDone() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    // With no changeset after it, nothing but the answer shows that the first load did not happen.
    region.write("root.a.d1", 1, "v");
    region.seal();
    cluster.loseLoads(2);
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    sender.start(pipe(1, server.port()));
    awaitEqual(region);
    await().atMost(PATIENCE).until(() -> sender.reports().get(0).caughtUp());
    assertThat(cluster.timesApplied().values()).containsOnly(1);
    assertThat(sender.reports().get(0).failures()).containsEntry(Trouble.Cause.TRANSFER, 2L);
  }

  @Test
  void aStagingAreaThatIsFullDelaysAndLosesNothing() throws Exception {
    FakeSourceRegion one = regions.add("root.a", folder);
    FakeSourceRegion two = regions.add("root.b", folder);
    for (int i = 0; i < 10; i++) {
      fill(one, i * 100, 100);
      for (int k = 0; k < 100; k++) {
        two.write("root.b.d", i * 100 + k, "w");
      }
      two.seal();
    }
    ReceiverServer server =
        receiver(new SyncReceiverOptions(100, 2_500, 2, 10_000, 50, 3_000), "127.0.0.1/32");
    SyncSender sender = sender();
    sender.start(pipe(1, server.port()));
    awaitEqual(one, two);
    assertThat(server.receiver().stagingBytes()).isLessThanOrEqualTo(2_500);
  }

  @Test
  void whatCannotBeReadIsRetriedNotSkipped() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    region.failOpens(3);
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    sender.start(pipe(1, server.port()));
    awaitEqual(region);
    assertThat(sender.reports().get(0).failures()).containsKey(Trouble.Cause.SOURCE);
  }

  /** Such as direct memory, whose lack does not end the process. */
  @Test
  void whatTheProcessLacksForAMomentIsAskedForAgain() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    AtomicInteger opens = new AtomicInteger();
    region.beforeOpens(() -> lackMemory(opens, 2));
    AtomicInteger splits = new AtomicInteger();
    cluster.beforeSplits(() -> lackMemory(splits, 2));
    ReceiverServer server = receiver("127.0.0.1/32");
    sender().start(pipe(1, server.port()));
    awaitEqual(region);
    assertThat(opens).hasValueGreaterThan(2);
    assertThat(splits).hasValueGreaterThan(2);
  }

  private static void lackMemory(AtomicInteger calls, int lacking) {
    if (calls.incrementAndGet() <= lacking) {
      throw new InternalError("on purpose");
    }
  }

  /** Seen to fail while closing did not wait for it. */
  @Test
  void aFileThatIsBeingOpenedWhenTheSenderClosesIsClosedToo() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    CountDownLatch opening = new CountDownLatch(1);
    CountDownLatch goOn = new CountDownLatch(1);
    region.beforeOpens(
        () -> {
          opening.countDown();
          try {
            goOn.await();
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        });
    ReceiverServer server = receiver("127.0.0.1/32");
    SyncSender sender = sender();
    sender.start(pipe(1, server.port()));
    assertThat(opening.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    CompletableFuture<Void> closing = CompletableFuture.runAsync(sender::close);
    await().during(Duration.ofMillis(200)).atMost(PATIENCE).until(() -> !closing.isDone());
    goOn.countDown();
    closing.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertThat(region.openFiles()).isZero();
  }
}

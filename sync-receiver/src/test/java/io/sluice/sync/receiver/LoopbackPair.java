package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.port.FakeTargetCluster;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.port.FakeSourceRegion;
import io.sluice.sync.sender.port.FakeSourceRegions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A real sender and a real receiver over loopback; regions on both sides are fakes. */
abstract class LoopbackPair {
  static final SyncSenderOptions FAST =
      new SyncSenderOptions(2, 5, 50, 200, 1_000, 2_000, 5_000, 4, 1, 1, 60_000);
  static final Duration PATIENCE = Duration.ofSeconds(60);

  static final int JOURNAL_HEADER_BYTES = 72;

  @TempDir Path folder;
  final FakeSourceRegions regions = new FakeSourceRegions();
  final FakeTargetCluster cluster = new FakeTargetCluster(3);
  final List<AutoCloseable> toClose = new ArrayList<>();

  @AfterEach
  void closeAll() throws Exception {
    for (int i = toClose.size() - 1; i >= 0; i--) {
      toClose.get(i).close();
    }
  }

  ReceiverServer receiver(String whiteList) throws Exception {
    return receiver(ReceiverServer.OPTIONS, whiteList);
  }

  ReceiverServer receiver(SyncReceiverOptions options, String whiteList) throws Exception {
    ReceiverServer server =
        new ReceiverServer(options, whiteList, folder.resolve("staging"), cluster);
    toClose.add(server);
    return server;
  }

  SyncSender sender() {
    SyncSender sender = new SyncSender(FAST, regions, MonotonicClock.SYSTEM);
    toClose.add(sender);
    return sender;
  }

  static PipeSpec pipe(long number, int port) {
    return new PipeSpec("p" + number, number, "127.0.0.1", port, 1_000, 0, false);
  }

  static void fill(FakeSourceRegion region, int from, int count) {
    for (int i = from; i < from + count; i++) {
      region.write("root.a.d" + i % 7, i, "v" + i);
    }
    region.seal();
  }

  Map<String, String> expected(FakeSourceRegion... sources) {
    Map<String, String> expected = new TreeMap<>();
    for (FakeSourceRegion source : sources) {
      for (FakeSourceRegion.Point point : source.points()) {
        expected.put(point.device() + " " + point.time(), point.value());
      }
    }
    return expected;
  }

  void awaitEqual(FakeSourceRegion... sources) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(cluster.points()).isEqualTo(expected(sources)));
  }
}

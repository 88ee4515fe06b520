package io.sluice.datanode.pipe.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.HostPort;
import io.sluice.common.rpc.BackupRoundsInfo;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.sync.BackupRounds;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.pipe.PipeNode;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter.Column;
import io.sluice.storage.tsfile.write.SealedFileWriter.DevicePoints;
import io.sluice.storage.tsfile.write.TsFileSealer;
import io.sluice.sync.receiver.port.ChangesetSplitter;
import io.sluice.sync.receiver.port.TargetCluster;
import io.sluice.sync.receiver.port.TargetContract;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("pipes")
class CatalogTargetsTest extends TargetContract {
  @TempDir Path folder;
  private InProcessCluster<PipeNode> cluster;
  private PipeNode node;

  @BeforeEach
  void start() throws Exception {
    cluster = InProcessCluster.start(folder, 1, PipeNode.factory(3));
    node = cluster.node(1);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Override
  protected TargetCluster cluster() {
    return node.targets();
  }

  @Override
  protected ChangesetSplitter splitter() {
    return node.splitter();
  }

  @Override
  protected Path file(List<String> devices, long time) throws Exception {
    SeriesSpec spec = new SeriesSpec("s", TSDataType.INT64, TSEncoding.PLAIN, CompressionType.LZ4);
    PointBatch points = new PointBatch(TSDataType.INT64, new long[] {time}, new long[] {5}, 1);
    Path file = folder.resolve(UUID.randomUUID() + ".tsfile");
    List<DevicePoints> all =
        devices.stream()
            .sorted()
            .map(device -> new DevicePoints(device, false, List.of(new Column(spec, points))))
            .toList();
    new TsFileSealer(SealOptions.DEFAULT).write(file, all.iterator());
    return file;
  }

  @Override
  protected int points() throws Exception {
    return node.points().size();
  }

  @Test
  void aNodeThatListensOnAllItsAddressesIsNotNamedToSenders() {
    List<DataNodeLocation> nodes =
        Stream.of("0.0.0.0", "10.0.0.7", "::")
            .map(host -> new DataNodeLocation().setClient(new Endpoint(host, 6667)))
            .toList();
    assertThat(CatalogTargets.named(nodes)).containsExactly(new HostPort("10.0.0.7", 6667));
  }

  @Test
  void onlyAnUnconfirmedNodeAmongSeveralCanMissABackup() {
    long late = BackupRounds.CONFIRMED_MS_MAX + 1;
    String history = UUID.randomUUID().toString();

    assertThat(mayHaveMissedBackup(2, history, late)).isTrue();
    assertThat(mayHaveMissedBackup(2, history, late - 1)).isFalse();
    assertThat(mayHaveMissedBackup(1, history, late)).isFalse();
    assertThat(mayHaveMissedBackup(2, "", late)).isFalse();
  }

  private boolean mayHaveMissedBackup(int dataNodes, String history, long confirmedMsAgo) {
    Catalog catalog =
        new Catalog()
            .setDataNodes(Collections.nCopies(dataNodes, new DataNodeLocation()))
            .setBackups(new BackupRoundsInfo().setHistory(history).setBegun(1));
    var regions =
        (ClusterRegions)
            Proxy.newProxyInstance(
                ClusterRegions.class.getClassLoader(),
                new Class<?>[] {ClusterRegions.class},
                (proxy, method, arguments) ->
                    method.getName().equals("catalog") ? catalog : confirmedMsAgo);
    return new CatalogTargets(regions, null, () -> 0, folder, null).mayHaveMissedBackup();
  }

  /** Senders of new databases would take all threads from those whose databases are there. */
  @Test
  void whileNoConfigNodeAnswersFewWaitForOne() throws Exception {
    CountDownLatch asked = new CountDownLatch(TargetCalls.LONG_WAITS_MAX);
    CountDownLatch answered = new CountDownLatch(1);
    ClusterRegions regions =
        (ClusterRegions)
            Proxy.newProxyInstance(
                ClusterRegions.class.getClassLoader(),
                new Class<?>[] {ClusterRegions.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("refresh")) {
                    asked.countDown();
                    answered.await();
                  }
                  return List.of();
                });
    AtomicLong nowMs = new AtomicLong();
    CatalogTargets targets = new CatalogTargets(regions, null, nowMs::get, folder, null);
    List<CompletableFuture<Optional<String>>> waiting = new ArrayList<>();
    for (int i = 0; i < TargetCalls.LONG_WAITS_MAX; i++) {
      waiting.add(CompletableFuture.supplyAsync(() -> databaseAt(targets)));
    }
    assertThat(asked.await(60, TimeUnit.SECONDS)).isTrue();
    nowMs.addAndGet(TargetCalls.LONG_WAIT_MS);
    CompletableFuture<Optional<String>> next =
        CompletableFuture.supplyAsync(() -> databaseAt(targets));
    try {
      assertThat(next)
          .failsWithin(Duration.ofSeconds(20))
          .withThrowableOfType(ExecutionException.class)
          .withMessageContaining("the leading ConfigNode has not answered for 3000 ms");
    } finally {
      answered.countDown();
    }
    for (CompletableFuture<Optional<String>> each : waiting) {
      assertThat(each.get(60, TimeUnit.SECONDS)).isEmpty();
    }
  }

  private static Optional<String> databaseAt(CatalogTargets targets) {
    try {
      return targets.existingDatabase("root.new");
    } catch (TargetUnavailableException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }
}

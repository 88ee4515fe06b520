package io.sluice.confignode;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.rpc.CreateDatabaseReq;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DataNodes that answer heartbeats, and take long for all that is to be done with regions. */
@Tag("cluster")
@Tag("essential")
class BusyDataNodesTest {
  private static final int NODES = 7;
  private static final int DATABASES = 14;
  private static final int REPLICAS = 3;

  /** Longer than the test: a thread that makes such a call does nothing else. */
  private static final int CALL_MS = 300_000;

  private static final ConfigNodeOptions.Tuning TUNING = Tunings.alone(30_000, CALL_MS, 10_000);

  @TempDir Path folder;

  private final CountDownLatch idle = new CountDownLatch(1);
  private final List<FakeDataNode> fakes = new ArrayList<>();
  private final ExecutorService users = Executors.newCachedThreadPool();
  private ConfigNode node;
  private TestClient client;

  @BeforeEach
  void createMoreRegionsThanThereAreCallsAtOnce() throws Exception {
    node =
        new ConfigNode(
            ConfigNodeOptions.initialMember(folder.resolve("cn"), "edge").withTuning(TUNING),
            new SimpleMeterRegistry());
    node.start();
    client = new TestClient(node.internal());
    FakeReplicas groups = new FakeReplicas();
    for (int i = 0; i < NODES; i++) {
      FakeDataNode fake = new FakeDataNode(groups);
      fake.regionsHang = idle;
      fakes.add(fake);
      assertThat(client.register(fake, "edge").getStatus().getCode()).isEqualTo(200);
    }
    ConfigNodeTest.awaitRunning(client, NODES);
    for (int i = 0; i < DATABASES; i++) {
      CreateDatabaseReq request =
          new CreateDatabaseReq("root.d" + i, false)
              .setDataReplicationFactor(REPLICAS)
              .setRegions(NODES);
      users.submit(() -> client.call(c -> c.createDatabase(request)));
    }
    await()
        .untilAsserted(
            () -> assertThat(node.image().databases().regions()).hasSize(DATABASES * NODES));
  }

  @AfterEach
  void stop() {
    idle.countDown();
    users.shutdownNow();
    client.close();
    node.close();
    fakes.forEach(FakeDataNode::close);
  }

  @Test
  void nodesAreHeardWhateverOtherCallsWaitFor() {
    for (int round = 0; round < 3; round++) {
      List<Integer> before = fakes.stream().map(fake -> fake.heartbeats.get()).toList();
      await()
          .atMost(Duration.ofSeconds(20))
          .untilAsserted(
              () ->
                  assertThat(fakes)
                      .allSatisfy(
                          fake ->
                              assertThat(fake.heartbeats.get())
                                  .isGreaterThan(before.get(fakes.indexOf(fake)) + 10)));
    }
  }

  /** A node does one after the other: calls that wait for that would fill it up. */
  @Test
  void aNodeIsAskedForAFewRegionsAtOnceAndMakesAll() {
    await().untilAsserted(() -> assertThat(fakes.get(0).regionCalls.get()).isPositive());
    assertThat(fakes).allSatisfy(fake -> assertThat(fake.regionCalls.get()).isLessThan(10));
    idle.countDown();
    await()
        .untilAsserted(
            () ->
                assertThat(fakes)
                    .allSatisfy(fake -> assertThat(fake.regions).hasSize(DATABASES * REPLICAS)));
  }
}

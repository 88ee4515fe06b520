package io.sluice.confignode;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DELETE DATABASE while a DataNode does not answer, with fake DataNodes behind real Thrift. */
@Tag("cluster")
class DatabaseDeletionTest {
  private static final int CALL_TIMEOUT_MS = 2_000;

  @TempDir Path folder;
  private final FakeReplicas groups = new FakeReplicas();
  private final List<FakeDataNode> dataNodes = new ArrayList<>();
  private ConfigNode node;
  private TestClient client;

  @BeforeEach
  void start() throws Exception {
    var tuning = Tunings.alone(3_000, CALL_TIMEOUT_MS, 10_000);
    node =
        new ConfigNode(
            ConfigNodeOptions.initialMember(folder.resolve("cn"), "edge").withTuning(tuning),
            new SimpleMeterRegistry());
    node.start();
    client = new TestClient(node.internal());
    for (int i = 0; i < 3; i++) {
      dataNodes.add(new FakeDataNode(groups));
      dataNodes.get(i).featureLevel = FeatureLevels.SUPPORTED;
      client.register(dataNodes.get(i), "edge");
    }
    ConfigNodeTest.awaitRunning(client, 3);
  }

  @AfterEach
  void stop() {
    dataNodes.forEach(FakeDataNode::close);
    client.close();
    node.close();
  }

  private void create(String name, int replicas) throws Exception {
    var request = new CreateDatabaseReq(name, false).setDataReplicationFactor(replicas);
    assertThat(client.call(c -> c.createDatabase(request)).getCode()).isEqualTo(StatusCode.SUCCESS);
    await().until(() -> !node.image().databases().unmade(name));
  }

  private Status delete(String name, boolean force) throws Exception {
    return client.call(c -> c.deleteDatabases(List.of(name), force));
  }

  private boolean exists(String name) {
    return node.image().databases().databases().containsKey(name);
  }

  @Test
  void silentNodeThatCanAcceptWritesPreventsTheDeletionUnlessItIsForced() throws Exception {
    create("root.a", 1);
    dataNodes.get(2).hang = new CountDownLatch(1);

    Status rejected = delete("root.a", false);

    assertThat(rejected.getCode()).isEqualTo(StatusCode.INTERNAL_ERROR);
    assertThat(rejected.getMessage()).startsWith("Nothing was deleted because DataNodes [3]");
    assertThat(exists("root.a")).isTrue();
    assertThat(delete("root.a", true).getCode()).isEqualTo(StatusCode.SUCCESS);
    assertThat(exists("root.a")).isFalse();
  }

  @Test
  void silentFollowerDoesNotPreventTheDeletion() throws Exception {
    create("root.a", 3);
    assertThat(node.image().databases().logs()).as("shared logs").isNotEmpty();
    dataNodes.get(2).hang = new CountDownLatch(1);
    groups.died(3);

    Status answer = delete("root.a", false);

    assertThat(answer.getCode()).as(answer.getMessage()).isEqualTo(StatusCode.SUCCESS);
    assertThat(dataNodes).anyMatch(dataNode -> dataNode.told.contains("end region"));
  }

  /** The silent node may be elected when one of the others returns. */
  @Test
  void silentReplicaPreventsTheDeletionWhileItsPeersAreStopped() throws Exception {
    create("root.a", 3);
    dataNodes.get(0).kill();
    dataNodes.get(1).kill();
    dataNodes.get(2).hang = new CountDownLatch(1);

    assertThat(delete("root.a", false).getMessage())
        .startsWith("Nothing was deleted because DataNodes [3]");
    assertThat(exists("root.a")).isTrue();
  }

  @Test
  void regionsEndInTheirLogIfANodeAnswersButCannotFetchTheCatalog() throws Exception {
    create("root.a", 3);
    dataNodes.get(2).keepsCatalog = true;

    Status answer = delete("root.a", false);

    assertThat(answer.getCode()).as(answer.getMessage()).isEqualTo(StatusCode.SUCCESS);
    assertThat(dataNodes).anyMatch(dataNode -> dataNode.told.contains("end region"));
  }

  /** A node that is Unknown may still reach the ConfigNode, and so hold a lease. */
  @Test
  void unknownNodeIsToldOfTheDeletion() throws Exception {
    create("root.a", 3);
    FakeDataNode unknown = dataNodes.get(2);
    unknown.id = 99; // Its answers to heartbeats no longer count.
    ConfigNodeTest.awaitRunning(client, 2);
    unknown.told.clear();

    delete("root.a", true);

    await().until(() -> unknown.told.contains("take catalog"));
  }

  @Test
  void stoppedNodeDoesNotPreventTheDeletion() throws Exception {
    create("root.a", 1);
    dataNodes.get(2).kill();

    Status answer = delete("root.a", false);

    assertThat(answer.getCode()).as(answer.getMessage()).isEqualTo(StatusCode.SUCCESS);
  }

  @Test
  void nodeThatAcceptsClientsIsNotTakenForStopped() throws Exception {
    try (ServerSocket clientPort = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        FakeDataNode firewalled = new FakeDataNode(groups)) {
      firewalled.featureLevel = FeatureLevels.SUPPORTED;
      firewalled.clientPort = clientPort.getLocalPort();
      client.register(firewalled, "edge");
      ConfigNodeTest.awaitRunning(client, 4);
      create("root.a", 1);
      firewalled.kill();

      assertThat(delete("root.a", false).getMessage()).startsWith("Nothing was deleted");
    }
  }

  @Test
  void deletionIsNotAcknowledgedIfANodeKeepsItsCatalogAndItsRegion() throws Exception {
    create("root.a", 1);
    dataNodes.get(2).refusal = new Status(StatusCode.INTERNAL_ERROR, "unavailable");

    Status answer = delete("root.a", false);

    assertThat(answer.getCode()).isEqualTo(StatusCode.INTERNAL_ERROR);
    assertThat(answer.getMessage()).contains("DataNodes [3] have not confirmed");
  }
}

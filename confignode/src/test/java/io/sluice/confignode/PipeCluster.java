package io.sluice.confignode;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.rpc.NodeState;
import io.sluice.common.rpc.NodeStatus;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeView;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.rpc.Status;
import java.nio.file.Path;
import java.util.Map;
import org.apache.thrift.TException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A ConfigNode and two DataNodes that are fakes behind real Thrift. */
abstract class PipeCluster {
  static final String NODE_2 =
      " on DataNode: {id=2, internalEndPoint=TEndPoint(ip:127.0.0.1, port:%d)}";

  @TempDir Path folder;
  ConfigNode node;
  TestClient client;
  FakeDataNode one;
  FakeDataNode two;

  @BeforeEach
  void start() throws Exception {
    // Long enough to be Unknown that a killed node stays Running for a whole test.
    startConfigNode(60_000);
    client = new TestClient(node.internal());
    one = new FakeDataNode();
    two = new FakeDataNode();
    client.register(one, "edge");
    client.register(two, "edge");
    ConfigNodeTest.awaitRunning(client, 2);
    assertThat(client.createSink("demo").getCode()).isEqualTo(200);
  }

  void startConfigNode(int unknownAfterMs) throws Exception {
    startConfigNode(unknownAfterMs, 10_000);
  }

  void startConfigNode(int unknownAfterMs, int callTimeoutMs) throws Exception {
    var tuning = Tunings.alone(unknownAfterMs, callTimeoutMs, 10_000);
    node =
        new ConfigNode(
            ConfigNodeOptions.initialMember(folder.resolve("cn"), "edge").withTuning(tuning),
            new SimpleMeterRegistry());
    node.start();
  }

  @AfterEach
  void stop() {
    one.close();
    two.close();
    client.close();
    node.close();
  }

  String onNodeTwo() {
    return String.format(NODE_2, two.port());
  }

  void ok(Status status) {
    assertThat(status.getCode()).as(status.getMessage()).isEqualTo(200);
  }

  void refused(Status status, int code, String text) {
    assertThat(status.getMessage()).isEqualTo(text);
    assertThat(status.getCode()).isEqualTo(code);
  }

  Map<String, PipeStatus> shown() throws TException {
    Map<String, PipeStatus> shown = new java.util.LinkedHashMap<>();
    PipesResp answer = client.call(c -> c.getPipes(""));
    ok(answer.getStatus());
    answer
        .getPipes()
        .forEach(view -> shown.put(view.getPipe().getName(), view.getPipe().getStatus()));
    return shown;
  }

  void awaitUnknown(FakeDataNode dataNode) {
    await()
        .untilAsserted(
            () ->
                assertThat(client.call(c -> c.getClusterState(false)).getDataNodes())
                    .filteredOn(state -> state.getId() == dataNode.id)
                    .extracting(NodeState::getStatus)
                    .containsExactly(NodeStatus.UNKNOWN));
  }

  /** Both DataNodes have what the table says, and know that they do. */
  void converged() {
    await()
        .untilAsserted(
            () -> {
              Map<String, PipeStatus> table = shown();
              assertThat(one.pipes()).isEqualTo(table);
              assertThat(two.pipes()).isEqualTo(table);
              assertThat(one.tableVersion()).isEqualTo(node.image().pipes().version());
              assertThat(two.tableVersion()).isEqualTo(node.image().pipes().version());
            });
    assertThat(node.image().pipes().procedures()).isEmpty();
  }

  PipeView pipe(String name) throws TException {
    return client.call(c -> c.getPipes(name)).getPipes().get(0);
  }
}

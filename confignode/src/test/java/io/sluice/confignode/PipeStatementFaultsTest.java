package io.sluice.confignode;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pipe statements while DataNodes refuse, hang, are away or come back; exact texts. */
@Tag("pipes")
class PipeStatementFaultsTest extends PipeCluster {
  @Test
  void aRefusedConnectionFailsTheStatementAndUndoesIt() throws Exception {
    ok(client.createPipe("p_a", "demo"));
    ok(client.createPipe("p_b", "demo"));
    ok(client.createPipe("p_c", "demo"));
    ok(client.call(c -> c.startPipe("p_b")));
    converged();
    two.kill();

    refused(
        client.createPipe("p", "demo"),
        1107,
        "Fail to create PIPE [p] because Connection refused" + onNodeTwo() + ".");
    refused(
        client.call(c -> c.startPipe("p_a")),
        1107,
        "Fail to start PIPE [p_a] because Connection refused" + onNodeTwo() + ".");
    refused(
        client.call(c -> c.stopPipe("p_b")),
        1107,
        "Fail to stop PIPE [p_b] because Connection refused" + onNodeTwo() + ".");
    refused(
        client.call(c -> c.dropPipe("p_c")),
        1107,
        "Fail to DROP_PIPE because Fail to drop PIPE [p_c] because Connection refused"
            + onNodeTwo()
            + ". Please execute [DROP PIPE p_c] later to retry.");

    assertThat(one.told)
        .containsSubsequence(
            "CREATE p", "DROP p", "START p_a", "STOP p_a", "STOP p_b", "START p_b", "DROP p_c");
    assertThat(shown())
        .containsExactly(
            Map.entry("p_a", PipeStatus.STOP),
            Map.entry("p_b", PipeStatus.RUNNING),
            Map.entry("p_c", PipeStatus.DROP));
    await()
        .untilAsserted(
            () ->
                assertThat(one.pipes())
                    .containsEntry("p_a", PipeStatus.STOP)
                    .containsEntry("p_b", PipeStatus.RUNNING)
                    .doesNotContainKey("p"));
    refused(
        client.call(c -> c.startPipe("p_c")),
        1107,
        "PIPE [p_c] has been dropped and cannot be started again.");
    refused(
        client.call(c -> c.stopPipe("p_c")),
        1107,
        "PIPE [p_c] has been dropped and cannot be stopped again.");
    refused(
        client.createPipe("p_c", "demo"), 1107, "PIPE [p_c] is DROP, please retry after drop it.");

    two.comeBack();
    ok(client.call(c -> c.dropPipe("p_c")));
    assertThat(shown()).doesNotContainKey("p_c");
    converged();
  }

  @Test
  void everyNodeThatFailsIsNamedWithItsCause() throws Exception {
    one.refusal = new Status(1107, "No space left");
    two.kill();
    refused(
        client.createPipe("p", "demo"),
        1107,
        "Fail to create PIPE [p] because No space left on DataNode: {id=1,"
            + " internalEndPoint=TEndPoint(ip:127.0.0.1, port:"
            + one.port()
            + ")}, Connection refused"
            + onNodeTwo()
            + ".");
  }

  @Test
  void aHangingNodeIsBoundedByATimeoutAndWhatItDoesLateIsTakenBack() throws Exception {
    node.close();
    startConfigNode(60_000, 3_000);
    client.ask(node.internal());
    ConfigNodeTest.awaitRunning(client, 2);
    two.hang = new CountDownLatch(1);
    long startMs = System.nanoTime() / 1_000_000;
    refused(
        client.createPipe("p", "demo"),
        1107,
        "Fail to create PIPE [p] because Timeout" + onNodeTwo() + ".");
    assertThat(System.nanoTime() / 1_000_000 - startMs).isBetween(2_900L, 20_000L);
    assertThat(shown()).isEmpty();
    // A table made before the undoing may arrive after it and bring the stopped pipe back for a
    // moment.
    await().untilAsserted(() -> assertThat(one.pipes()).isEmpty());

    CountDownLatch hanging = two.hang;
    two.hang = null;
    hanging.countDown();
    await().untilAsserted(() -> assertThat(two.told).contains("CREATE p"));
    converged();
  }

  @Test
  void aNodeThatRestartedEmptyOrJoinsLaterGetsTheWholeTable() throws Exception {
    ok(client.createPipe("p", "demo"));
    ok(client.call(c -> c.startPipe("p")));
    try (FakeDataNode three = new FakeDataNode()) {
      client.register(three, "edge");
      await()
          .untilAsserted(
              () -> assertThat(three.pipes()).containsExactly(Map.entry("p", PipeStatus.RUNNING)));
    }
  }

  @Test
  void unknownNodesAreLeftOutAndConvergeWhenTheyComeBack() throws Exception {
    node.close();
    startConfigNode(700);
    client.ask(node.internal());
    ConfigNodeTest.awaitRunning(client, 2);
    ok(client.createPipe("old", "demo"));
    converged();
    two.kill();
    awaitUnknown(two);
    ok(client.createPipe("p", "demo"));
    ok(client.call(c -> c.startPipe("p")));
    ok(client.call(c -> c.dropPipe("old")));
    two.comeBack();
    converged();
    assertThat(two.pipes()).containsExactly(Map.entry("p", PipeStatus.RUNNING));
  }

  /** Bug put back and seen: a leader to whom everybody is Unknown whom it has not heard itself. */
  @Test
  void aNodeThatDiedShortlyBeforeItsLeaderStillFailsStatements() throws Exception {
    await().untilAsserted(() -> assertThat(node.image().nodes().silent()).isEmpty());
    two.kill();
    node.close();
    startConfigNode(60_000);
    client.ask(node.internal());
    ConfigNodeTest.awaitRunning(client, 2);

    refused(
        client.createPipe("p", "demo"),
        1107,
        "Fail to create PIPE [p] because Connection refused" + onNodeTwo() + ".");
  }

  /** Bug put back and seen: a leader to whom nobody is Unknown. */
  @Test
  void aNewLeaderKnowsWhoWasUnknown() throws Exception {
    node.close();
    startConfigNode(700);
    client.ask(node.internal());
    ConfigNodeTest.awaitRunning(client, 2);
    two.kill();
    await().untilAsserted(() -> assertThat(node.image().nodes().silent()).containsExactly(two.id));
    node.close();
    startConfigNode(60_000);
    client.ask(node.internal());
    ConfigNodeTest.awaitRunning(client, 1);
    awaitUnknown(two);

    ok(client.createPipe("p", "demo"));

    two.comeBack();
    await().untilAsserted(() -> assertThat(node.image().nodes().silent()).isEmpty());
  }

  @Test
  void loadConfigurationNamesANodeThatCouldNot() throws Exception {
    ok(client.call(c -> c.loadConfiguration()));
    assertThat(one.told).contains("load configuration");
    two.takeRestart = List.of("dn_rpc_port is '1' in the files, but '2' until a restart");
    assertThat(client.call(c -> c.loadConfiguration()).getTakeRestart())
        .containsExactly("dn_rpc_port is '1' in the files, but '2' until a restart" + onNodeTwo());
    two.ignoredSettings = List.of("unknown parameter x");
    assertThat(client.call(c -> c.loadConfiguration()).getIgnoredSettings())
        .containsExactly("unknown parameter x" + onNodeTwo());
    two.refusal = new Status(303, "ip_white_list is not a list of networks");
    refused(
        client.call(c -> c.loadConfiguration()),
        301,
        "Fail to load configuration because ip_white_list is not a list of networks"
            + onNodeTwo()
            + ".");
  }
}

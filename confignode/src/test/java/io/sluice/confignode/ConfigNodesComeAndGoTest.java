package io.sluice.confignode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.net.FreePorts;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.Status;
import io.sluice.common.time.TimePrecision;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.thrift.TException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * ConfigNodes that leave, die, are replaced, move to other addresses, are copied.
 *
 * <p>Known bugs that were put in, and the test that failed: a second process of one folder let in,
 * {@link #aCopyOfALivingConfigNodesFolderIsRefused}; Raft not told of a new address, or keeping the
 * first one it heard, {@link #aFollowerThatMovedIsFollowed}.
 */
@Tag("cluster")
class ConfigNodesComeAndGoTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  @TempDir Path folder;
  private final List<ConfigNode> nodes = new ArrayList<>();
  private final Map<String, String> refusals = new ConcurrentHashMap<>();

  private ConfigNode start(String name) throws Exception {
    return start(name, 0);
  }

  private ConfigNode start(String name, int raftPort) throws Exception {
    ConfigNodeOptions options =
        new ConfigNodeOptions(
            folder.resolve(name),
            "edge",
            "127.0.0.1",
            0,
            raftPort,
            nodes.stream().map(ConfigNode::internal).toList(),
            10_000,
            TimePrecision.MILLISECOND,
            1,
            0.05,
            Tunings.STEADY,
            NodeTls.OFF);
    ConfigNode node = new ConfigNode(options, new SimpleMeterRegistry());
    node.whenRefused(line -> refusals.put(name, line));
    node.start();
    nodes.add(node);
    return node;
  }

  @AfterEach
  void stop() {
    nodes.forEach(ConfigNode::close);
  }

  private void end(ConfigNode node) {
    nodes.remove(node);
    node.close();
  }

  private ConfigNode leader() {
    return await()
        .atMost(LONG)
        .until(() -> nodes.stream().filter(this::leads).findFirst(), Optional::isPresent)
        .orElseThrow();
  }

  private boolean leads(ConfigNode node) {
    if (node.leaderNodeId().orElse(-1) != node.nodeId()) {
      return false;
    }
    try (TestClient client = new TestClient(node.internal())) {
      return client.call(c -> c.getClusterState(false)).getStatus().getCode() == 200;
    } catch (TException e) {
      return false;
    }
  }

  private Status remove(int id) throws TException {
    try (TestClient client = new TestClient(leader().internal())) {
      return client.atLeader(() -> leader().internal(), c -> c.removeConfigNode(id));
    }
  }

  private void createSink(String name) throws TException {
    try (TestClient client = new TestClient(leader().internal())) {
      Status answer = client.createSink(name, () -> leader().internal());
      assertThat(answer.getCode()).as(answer.getMessage()).isEqualTo(200);
    }
  }

  private void awaitEverywhere(String... sinks) {
    await()
        .atMost(LONG)
        .untilAsserted(
            () ->
                assertThat(nodes)
                    .allSatisfy(
                        n -> assertThat(n.image().pipes().sinks()).containsOnlyKeys(sinks)));
  }

  @Test
  void oneBecomesThreeBecomesOneAndTheLeaderMayLeave() throws Exception {
    start("a");
    start("b");
    start("c");
    createSink("one");
    awaitEverywhere("one");
    ConfigNode first = leader();
    assertThat(remove(first.nodeId()).getCode()).isEqualTo(200);
    nodes.remove(first);
    await().atMost(LONG).untilAsserted(() -> assertThat(refusals).hasSize(1));
    assertThat(refusals.values().iterator().next())
        .startsWith("ConfigNode " + first.nodeId() + " was removed from this cluster");
    first.close();
    createSink("two");

    ConfigNode second = nodes.stream().filter(n -> !leads(n)).findFirst().orElseThrow();
    assertThat(remove(second.nodeId()).getCode()).isEqualTo(200);
    end(second);
    createSink("three");
    awaitEverywhere("one", "two", "three");
    assertThat(leader().image().nodes().configNodes()).containsOnlyKeys(leader().nodeId());
    assertThat(remove(leader().nodeId()).getMessage())
        .isEqualTo("ConfigNode " + leader().nodeId() + " is the last one: it cannot be removed");
  }

  @Test
  void aDeadConfigNodeIsReplaced() throws Exception {
    start("a");
    start("b");
    start("c");
    createSink("one");
    ConfigNode dead = leader();
    end(dead);
    assertThat(remove(dead.nodeId()).getCode()).isEqualTo(200);
    ConfigNode fresh = start("d");
    assertThat(fresh.nodeId()).isEqualTo(3);
    awaitEverywhere("one");
    // A majority needs the new one now.
    end(nodes.stream().filter(n -> n != fresh).findFirst().orElseThrow());
    createSink("two");
    awaitEverywhere("one", "two");
  }

  @Test
  void aFollowerThatMovedIsFollowed() throws Exception {
    start("a");
    start("b");
    start("c");
    createSink("one");
    ConfigNode follower = nodes.stream().filter(n -> !leads(n)).findFirst().orElseThrow();
    int id = follower.nodeId();
    end(follower);
    int port = FreePorts.reserve();
    ConfigNode moved = start(List.of("a", "b", "c").get(id), port);
    await()
        .atMost(LONG)
        .untilAsserted(
            () -> {
              ConfigNodeMember member = leader().image().nodes().configNodes().get(id);
              assertThat(member.raft().port()).isEqualTo(port);
              assertThat(member.internal()).isEqualTo(moved.internal());
            });
    createSink("two");
    await()
        .atMost(LONG)
        .untilAsserted(
            () -> assertThat(moved.image().pipes().sinks()).containsOnlyKeys("one", "two"));
    // The two that are left reach each other, whoever led.
    ConfigNode leader = leader();
    end(
        leader != moved
            ? leader
            : nodes.stream().filter(n -> n != moved).findFirst().orElseThrow());
    createSink("three");
  }

  @Test
  void aCopyOfALivingConfigNodesFolderIsRefused() throws Exception {
    start("a");
    start("b");
    start("c");
    ConfigNode follower = nodes.stream().filter(n -> !leads(n)).findFirst().orElseThrow();
    String name = List.of("a", "b", "c").get(follower.nodeId());
    // The node replaces files meanwhile, so a name may disappear during the copy.
    await()
        .atMost(LONG)
        .ignoreExceptions()
        .untilAsserted(() -> copy(folder.resolve(name), folder.resolve("copy")));
    int port = FreePorts.reserve();
    ConfigNode copy = start("copy", port);
    await().atMost(LONG).until(() -> refusals.containsKey("copy"));
    assertThat(refusals.get("copy"))
        .startsWith(
            "ConfigNode "
                + follower.nodeId()
                + " is already running at "
                + follower.internal()
                + ". The process at "
                + copy.internal());
    end(copy);
    createSink("one");
    awaitEverywhere("one");
    assertThat(refusals).containsOnlyKeys("copy");
  }

  /** Without locks, and without files that are being written under another name. */
  private static void copy(Path from, Path to) throws IOException {
    DurableFiles.deleteTree(to);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(each -> !each.toString().endsWith(".tmp")).toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else if (!file.endsWith("lock") && !file.endsWith("in_use.lock")) {
          Files.copy(file, target);
        }
      }
    }
  }
}

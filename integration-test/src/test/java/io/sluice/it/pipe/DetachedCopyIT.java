package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Listens on all addresses that a joined edge has known, and starts copies of it. The kernel queues
 * each connection, so the result does not depend on when it is made.
 */
@Tag("storage")
class DetachedCopyIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final List<String> NODE_PORTS =
      List.of(
          "cn_internal_port",
          "cn_consensus_port",
          "dn_internal_port",
          "dn_data_region_consensus_port",
          "dn_rpc_port");

  private static final Map<String, ServerSocketChannel> LISTENERS = new HashMap<>();
  private static LocalNode original;
  private static Map<String, String> backups;

  @BeforeAll
  static void backUpAndListen() throws Exception {
    backups =
        Map.of(
            "backup_target", CLUSTERS.folder().resolve("target").toString(),
            "backup_key_file", CLUSTERS.folder().resolve("backup.key").toString());
    original = CLUSTERS.named("edge", backups).addStandalone();
    LocalNode receiver = CLUSTERS.named("cloud").addStandalone();
    receiver.begin();
    original.set("cluster_name", "edge");
    original.maintain("backup", "--init");
    original.start();
    receiver.awaitReady();
    JoinableCloud cloud = JoinableCloud.create(receiver, "127.0.0.1,localhost");
    original.maintain("join", cloud.address(), cloud.token("uses=1"), "--name", "site1");
    try (var ports = new FreePorts()) {
      int webhook = ports.take(1).getFirst();
      run(
          original,
          "INSERT INTO root.a.d(time, v) VALUES (1, 1)",
          // A sink that has moved remembers its receiver in the metadata.
          "ALTER PIPESINK cloud (host='localhost')",
          "CREATE WEBHOOK alive WITH format='ping', url='http://127.0.0.1:%d/', interval='1s'"
              .formatted(webhook),
          "START BACKUP");
      eventually(() -> assertThat(column(original, "SHOW BACKUP", "State")).containsExactly("OK"));
      original.kill9();
      receiver.kill9();
      original.maintain("backup", "--to", CLUSTERS.folder().resolve("backups").toString());
      listen("webhook", webhook);
    }
    listen("cloud", cloud.port());
    for (String key : NODE_PORTS) {
      listen(key, original.port(key));
    }
  }

  private static void listen(String name, int port) throws IOException {
    var listener = ServerSocketChannel.open();
    LISTENERS.put(name, listener);
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    listener.configureBlocking(false);
  }

  @AfterAll
  static void closeListeners() throws IOException {
    for (ServerSocketChannel listener : LISTENERS.values()) {
      listener.close();
    }
  }

  @Test
  void aCopyWithANewIdentityContactsNothing() throws Exception {
    LocalNode copy = restore("renewed");
    assertThat(copy.maintain("new-identity"))
        .contains("webhooks are dropped: alive", "backup_target");

    use(copy);
    assertThat(column(copy, "SHOW BACKUP", "State")).containsExactly("OFF");
    assertThat(column(copy, "SHOW WEBHOOKS", "Name")).isEmpty();
    copy.stop();

    assertThat(contacted()).isEmpty();
  }

  @Test
  void aStandaloneCopyContactsNoNodeUntilAnotherConfigNodeHasJoinedIt() throws Exception {
    LocalNode copy = restore("single", "--standalone");

    use(copy);
    assertThat(contacted()).doesNotContainAnyElementsOf(NODE_PORTS);

    assertThat(copy.home().resolve("data/confignode/system/sole-confignode")).exists();
    LocalNode second = CLUSTERS.named("second").addConfigNode();
    second.set("cluster_name", "edge");
    second.set("cn_target_config_node_list", "127.0.0.1:" + copy.port("cn_internal_port"));
    second.start();
    eventually(
        () ->
            assertThat(copy.home().resolve("data/confignode/system/sole-confignode"))
                .doesNotExist());
    second.kill9();
    copy.kill9();
    assertThat(contacted()).doesNotContainAnyElementsOf(NODE_PORTS);
  }

  /** The copy gets other ports, but keeps the original's lists of ConfigNodes. */
  private static LocalNode restore(String name, String... options) throws Exception {
    LocalNode copy = CLUSTERS.named(name, backups).addStandalone();
    List<String> words =
        new ArrayList<>(
            List.of("restore", "--from", CLUSTERS.folder().resolve("backups").toString()));
    words.addAll(List.of(options));
    copy.maintain(words.toArray(String[]::new));
    copy.set("cluster_name", "edge");
    for (String seeds : List.of("cn_target_config_node_list", "dn_target_config_node_list")) {
      copy.set(seeds, "127.0.0.1:" + original.port("cn_internal_port"));
    }
    return copy;
  }

  private static void use(LocalNode copy) throws Exception {
    copy.start();
    run(copy, "INSERT INTO root.b.d(time, v) VALUES (2, 2)", "FLUSH");
    assertThat(column(copy, "SELECT v FROM root.a.d", "Time")).containsExactly("1");
    eventually(() -> assertThat(column(copy, "SHOW CLUSTER", "Status")).containsOnly("Running"));
  }

  /** Names the listener of each connection since the previous call. */
  private static List<String> contacted() throws IOException {
    List<String> names = new ArrayList<>();
    for (var listener : LISTENERS.entrySet()) {
      for (SocketChannel connection; (connection = listener.getValue().accept()) != null; ) {
        connection.close();
        names.add(listener.getKey());
      }
    }
    return names;
  }
}

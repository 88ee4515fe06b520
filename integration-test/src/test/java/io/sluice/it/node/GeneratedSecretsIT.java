package io.sluice.it.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Build;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes whose operator has set neither a password nor a secret. */
@Tag("security")
class GeneratedSecretsIT {
  private static final Map<String, String> DEFAULTS =
      Map.of("SLUICE_ROOT_PASSWORD", "", "SLUICE_CLUSTER_SECRET", "");
  private static final Duration LONG = Duration.ofMinutes(2);

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static String cli(LocalNode node, String statement) throws Exception {
    var builder =
        new ProcessBuilder(
            Build.launcher().script().toString(),
            "cli",
            "--format",
            "csv",
            "-e",
            statement,
            "-p",
            Integer.toString(node.port("dn_rpc_port")));
    builder.environment().putAll(Build.environment());
    builder.environment().putAll(DEFAULTS);
    Process process = builder.redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }

  private static void assertNoDefaultPassword(LocalNode node) {
    assertThatThrownBy(() -> Sql.at(node).close()).hasMessageContaining("Wrong user name");
  }

  @Test
  @Tag("essential")
  void onlyTheOwnerOfANodeGetsInAndOneSecretAddsANode() throws Exception {
    LocalCluster cluster = CLUSTERS.withEnvironment("new", Map.of(), DEFAULTS);
    LocalNode first = cluster.addStandalone();
    first.start();

    assertNoDefaultPassword(first);
    assertThat(cli(first, "SHOW CURRENT_USER").lines()).contains("root");
    String password = first.maintain("password").strip();
    Path file = first.home().resolve("run/root-password");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    assertThatThrownBy(cluster.addDataNode()::start).hasMessageContaining("Run sluice secret");
    LocalNode stranger = cluster.addDataNode(Map.of("SLUICE_CLUSTER_SECRET", "x".repeat(20)));
    stranger.begin();
    await()
        .atMost(LONG)
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(stranger.home().resolve("logs/datanode/node.log"))
                    .content()
                    .contains("do not have the same cluster secret"));
    stranger.kill9();

    LocalNode member =
        cluster.addDataNode(Map.of("SLUICE_CLUSTER_SECRET", first.maintain("secret")));
    member.start();
    assertNoDefaultPassword(member);
    try (Sql sql = Sql.as("root", password, member)) {
      assertThat(sql.table("SHOW DATANODES").rows()).hasSize(2);
      sql.run("ALTER USER root SET PASSWORD 'a-chosen-password'");
    }
    await().atMost(LONG).until(() -> Files.notExists(file));
    assertThatThrownBy(() -> first.maintain("password")).hasMessageContaining("reset-password");
    assertThat(cli(first, "SHOW CURRENT_USER")).contains("801", "SLUICE_PASSWORD");
  }

  @Test
  void thePasswordOutlastsAKillAndARestoreButNotANewIdentity() throws Exception {
    LocalNode node = CLUSTERS.withEnvironment("kept", Map.of(), DEFAULTS).addStandalone();
    node.start();
    String password = node.maintain("password");
    String backup = CLUSTERS.folder().resolve("backup").toString();
    node.maintain("backup", "--to", backup);
    node.kill9();
    for (String directory : List.of("data", "run")) {
      Files.move(node.home().resolve(directory), CLUSTERS.folder().resolve(directory));
    }
    node.maintain("restore", "--from", backup);
    node.start();
    assertThat(node.maintain("password")).isEqualTo(password);

    node.stop();
    assertThat(node.maintain("new-identity")).contains("root has a new password");
    node.start();
    assertThat(node.maintain("password")).isNotEqualTo(password);
    assertThat(cli(node, "SHOW CURRENT_USER").lines()).contains("root");
  }

  @Test
  void thePasswordGivenToAuthorityReplacesRootRoot() throws Exception {
    LocalNode node = CLUSTERS.named("opened").addStandalone();
    node.start();

    node.maintain(
        Map.of("SLUICE_ROOT_PASSWORD", "a-long-password"), "authority", "--host", "127.0.0.1");

    assertNoDefaultPassword(node);
    Sql.as("root", "a-long-password", node).close();
  }

  @Test
  void aConfigNodeThatHasLostItsSecretWithItsDirectoryFoundsNoSecondCluster() throws Exception {
    LocalCluster cluster = CLUSTERS.withEnvironment("lost", Map.of(), DEFAULTS);
    LocalNode configNode = cluster.addConfigNode();
    configNode.start();
    LocalNode other = cluster.addConfigNode();
    Path secret = Files.writeString(other.home().resolve("secret"), configNode.maintain("secret"));
    other.set("cluster_secret_file", secret.toString());
    other.start();

    configNode.kill9();
    Files.move(configNode.home().resolve("data"), CLUSTERS.folder().resolve("lost-data"));

    assertThatThrownBy(configNode::start).hasMessageContaining("expect a ConfigNode at");

    // Nobody calls a new address, but the node finds the cluster in its list.
    cluster.move(configNode);
    configNode.set(
        "cn_target_config_node_list",
        "127.0.0.1:%d,127.0.0.1:%d"
            .formatted(configNode.port("cn_internal_port"), other.port("cn_internal_port")));
    assertThatThrownBy(configNode::start)
        .hasMessageContainingAll("no second cluster", "SLUICE_CLUSTER_SECRET");
  }
}

package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Build;
import io.sluice.it.Members;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.it.WrittenRows;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Upgrades real nodes of 0.6.0, whose clients log in as root with the password root. */
@Tag("security")
class RollingUpgradeIT {
  private static final Duration LONG = Duration.ofMinutes(3);

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  /** Runs the release or this build, without the secrets that the tests' nodes inherit. */
  private static Path launcher;

  private static Path release;

  @BeforeAll
  static void unpackRelease() throws IOException {
    release = Files.createDirectory(CLUSTERS.folder().resolve("release"));
    launcher = CLUSTERS.folder().resolve("sluice");
    Programs.run(
        Build.root() + "/.ci/released-packages",
        Build.PREVIOUS_RELEASE,
        release.toString(),
        "tar.gz");
    Programs.run(
        "tar",
        "xzf",
        release + "/sluice-0.6.0.tar.gz",
        "-C",
        release.toString(),
        "--strip-components=1");
  }

  @BeforeEach
  void useRelease() throws IOException {
    install(release.resolve("sluice"), release.resolve("lib"));
  }

  private static void useThisBuild() throws IOException {
    install(Build.launcher().script(), Path.of(Build.environment().get("SLUICE_LIBRARIES")));
  }

  private static void install(Path script, Path libraries) throws IOException {
    Files.writeString(
        launcher,
        """
        #!/bin/sh
        SLUICE_ROOT_PASSWORD="$CHOSEN" SLUICE_CLUSTER_SECRET="$GIVEN" SLUICE_LIBRARIES='%s' exec '%s' "$@"
        """
            .formatted(libraries, script));
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
  }

  private static LocalCluster cluster(String name) {
    return CLUSTERS.startedBy(name, launcher, release.resolve("conf"));
  }

  @Test
  void aClusterGetsItsSecretWhileAClientWrites() throws Exception {
    LocalCluster cluster = cluster("cloud").start(3, 3);
    LocalNode asked = cluster.dataNodes().getFirst();
    try (Sql sql = Sql.at(asked)) {
      Members.awaitRunning(cluster, sql);
      sql.run("CREATE DATABASE root.t WITH DATA_REPLICATION_FACTOR=3");
    }
    useThisBuild();
    LocalNode configNode = cluster.configNodes().getLast();
    assertThatThrownBy(() -> configNode.maintain("check", "confignode"))
        .hasMessageContaining("root/root");
    try (Sql sql = Sql.at(asked)) {
      sql.run("ALTER USER root SET PASSWORD 'root'");
    }

    try (WrittenRows rows = WrittenRows.start("root.t", cluster.dataNodes())) {
      for (LocalNode node : cluster.nodes()) {
        awaitRow(rows);
        assertThatThrownBy(() -> node.maintain("secret")).hasMessageContaining("all nodes");
        node.maintain("check", node.role());
        node.stop();
        node.start();
        awaitRunning(cluster, asked);
      }
      for (LocalNode node : cluster.nodes()) {
        await().atMost(LONG).untilAsserted(() -> InternalPorts.assertClosed(node));
        assertThat(node.maintain("secret")).isEqualTo(asked.maintain("secret"));
      }
      // The other two replicas can now reach each other only with the secret.
      asked.kill9();
      awaitRow(rows);
      awaitRow(rows);
      asked.start();
      rows.finish();
      for (LocalNode node : cluster.dataNodes()) {
        try (Sql sql = Sql.at(node)) {
          rows.assertThere(sql);
        }
      }
    }
    cluster.close();
  }

  @Test
  void theCheckHoldsBackAnUpgradeThatWouldReplaceThePasswordOfSensors() throws Exception {
    LocalNode edge = cluster("edge").addStandalone();
    edge.start();
    try (Sql sensor = Sql.at(edge)) {
      sensor.run("INSERT INTO root.plant.oven(time, temperature) VALUES (1, 181.5)");
    }
    useThisBuild();

    assertThatThrownBy(() -> edge.maintain("check", "standalone"))
        .hasMessageContainingAll("root/root", "SLUICE_ROOT_PASSWORD=root");
    edge.maintain(Map.of("CHOSEN", "root"), "check", "standalone");
    edge.maintain(Map.of("SLUICE_GENERATE_ROOT_PASSWORD", "true"), "check", "standalone");
    edge.kill9();
    assertThatThrownBy(() -> edge.maintain("check", "standalone"))
        .hasMessageContaining("root/root");

    edge.start();
    assertThatThrownBy(() -> Sql.at(edge).close()).hasMessageContaining("Wrong user name");
    InternalPorts.assertClosed(edge);
    try (Sql sql = Sql.as("root", edge.maintain("password").strip(), edge)) {
      assertThat(sql.table("SELECT temperature FROM root.plant.oven").rows()).hasSize(1);
    }
    assertThat(edge.maintain("check", "standalone")).contains("can start");
    edge.stop();
  }

  @Test
  void continuousQueriesKeepTheirMeaningWhileBothEndsAreUpgraded() throws Exception {
    LocalNode cloud = cluster("receiver").addStandalone();
    LocalNode edge = cluster("sender").addStandalone();
    cloud.begin();
    edge.start();
    cloud.awaitReady();
    String query =
        "CREATE CQ %1$s RESAMPLE EVERY 1s BEGIN SELECT avg(v) INTO root.sums.d(%1$s) FROM root.plant.d %2$sGROUP BY (%3$s) END";
    String set = "ALTER SENDERS '*' SET continuous_queries='%s'";
    String means = query.formatted("means", "RAW ", "1m");
    String sixes = query.formatted("sixes", "RAW ", "6m");
    String results = "SELECT means, sixes FROM root.sums.d";
    run(cloud, "ALTER USER root SET PASSWORD 'root'");
    run(
        edge,
        "ALTER USER root SET PASSWORD 'root'",
        "INSERT INTO root.plant.d(time, v) VALUES (0, 1), (50000, 3)",
        "CREATE PIPESINK c AS IoTDB (host='127.0.0.1', port=%d, user='root', password='root', heartbeat_interval_seconds=1, managed_selection='root.**', managed_kinds='all')"
            .formatted(cloud.port("dn_rpc_port")),
        "CREATE PIPE p TO c FROM (SELECT d*.* FROM root.plant)",
        "START PIPE p",
        query.formatted("sixes", "", "6M"));
    run(cloud, set.formatted(query.formatted("means", "", "1m")));
    awaitRows(edge, results, "0 2.0 2.0");

    useThisBuild();
    assertThat(cloud.maintain("check", "standalone"))
        .contains("review: continuous query means of the senders '*': It averages", "can start");
    cloud.stop();
    cloud.start();
    assertThat(column(cloud, "SHOW SENDER SETTINGS", "Value")).containsExactly(means);
    String added = query.formatted("added", "RAW ", "1m");
    run(cloud, set.formatted(means + ";" + added));
    awaitRows(edge, "SELECT added FROM root.sums.d", "0 2.0");
    String automatic = query.formatted("automatic", "", "1m");
    run(cloud, set.formatted(String.join(";", means, sixes, automatic)));
    eventually(
        () ->
            assertThat(column(cloud, "SHOW SENDERS", "Failures").toString())
                .contains("older than Sluice 0.7.0"));

    assertThat(edge.maintain("check", "standalone"))
        .contains(
            "review: continuous query sixes: The unit M in 6M",
            "review: continuous query means, which the receiver of the sink c manages:",
            "review: pipe p: The wildcard d*",
            "can start");
    edge.stop();
    edge.start();
    eventually(
        () ->
            assertThat(column(edge, "SHOW CQS", "Query")).containsExactly(automatic, means, sixes));
    run(cloud, "ALTER SENDERS '*' REVERT TO VERSION 2");
    eventually(() -> assertThat(column(edge, "SHOW CQS", "Query")).containsExactly(added, means));
    run(
        edge,
        "ALTER TIMESERIES root.plant.d.v SET SAMPLING ON CHANGE",
        "INSERT INTO root.plant.d(time, v) VALUES (60000, 1), (110000, 3)");
    awaitRows(edge, "SELECT means FROM root.sums.d", "0 2.0", "60000 2.0");
    assertThat(edge.maintain("check", "standalone")).doesNotContain("review:");
    edge.kill9();
    cloud.kill9();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(45)).ignoreExceptions().untilAsserted(assertion);
  }

  private static void run(LocalNode node, String... statements) throws Exception {
    try (Sql sql = Sql.at(node)) {
      sql.run(statements);
    }
  }

  private static List<String> column(LocalNode node, String query, String name) throws Exception {
    try (Sql sql = Sql.at(node)) {
      Sql.Table table = sql.table(query);
      return table.rows().stream().map(row -> table.value(row, name)).toList();
    }
  }

  private static void awaitRows(LocalNode node, String query, String... rows) throws Exception {
    try (Sql sql = Sql.at(node)) {
      eventually(
          () ->
              assertThat(sql.table(query).rows())
                  .map(row -> String.join(" ", row))
                  .containsExactly(rows));
    }
  }

  @Test
  void theCheckHoldsBackANodeThatWasOpenedByHand() throws Exception {
    LocalNode node = cluster("open").addStandalone();
    node.set("proxy_protocol_addresses", "127.0.0.1");
    node.start();
    useThisBuild();

    assertThatThrownBy(() -> node.maintain(Map.of("CHOSEN", "root"), "check", "standalone"))
        .hasMessageContaining("set plain_login_networks");
    var decided = Map.of("CHOSEN", "root", "SLUICE_plain_login_networks", "none");
    assertThat(node.maintain(decided, "check", "standalone")).contains("can start");
    node.stop();
  }

  @Test
  void aHalfUpgradedClusterDoesNotOpenItsPortsWithRootRoot() throws Exception {
    LocalCluster cluster = cluster("mixed");
    cluster.addConfigNode().start();
    LocalNode dataNode = cluster.addDataNode();
    dataNode.start();
    useThisBuild();
    dataNode.stop();
    dataNode.start();

    assertThatThrownBy(() -> dataNode.maintain("authority", "--host", "127.0.0.1"))
        .hasMessageContaining("Finish the upgrade");
    Sql.at(dataNode).close();
    cluster.close();
  }

  @Test
  void aNodeThatIsLostDuringTheUpgradeCanBeReplaced() throws Exception {
    LocalCluster cluster = cluster("damaged").start(1, 3);
    LocalNode asked = cluster.dataNodes().getFirst();
    LocalNode lost = cluster.dataNodes().getLast();
    int id;
    try (Sql sql = Sql.at(asked)) {
      Members.awaitRunning(cluster, sql);
      id = Members.id(sql, lost);
      sql.run(
          "ALTER USER root SET PASSWORD 'root'",
          "CREATE DATABASE root.t WITH DATA_REPLICATION_FACTOR=3",
          "INSERT INTO root.t.d(time, s) VALUES (1, 2)");
    }
    useThisBuild();
    for (LocalNode node :
        List.of(cluster.configNodes().getFirst(), lost, cluster.dataNodes().get(1), asked)) {
      if (node.equals(asked)) {
        lost.kill9();
      }
      node.stop();
      node.start();
    }

    try (Sql sql = Sql.at(asked)) {
      await()
          .atMost(LONG)
          .until(() -> sql.table("SHOW PROBLEMS").rows().toString().contains("OPEN_PORTS"));
      LocalNode replacement = cluster.addDataNode(Map.of("GIVEN", "pending"));
      replacement.start();
      eventually(() -> sql.run("REMOVE DATANODE " + id));
      await().atMost(LONG).untilAsserted(() -> InternalPorts.assertClosed(replacement));
      assertThat(sql.table("SELECT s FROM root.t.d").rows()).hasSize(1);
    }
    cluster.close();
  }

  private static void awaitRunning(LocalCluster cluster, LocalNode asked) throws Exception {
    try (Sql sql = Sql.at(asked)) {
      Members.awaitRunning(cluster, sql);
    }
  }

  private static void awaitRow(WrittenRows rows) {
    int before = rows.count();
    await().atMost(LONG).until(() -> rows.count() > before);
  }
}

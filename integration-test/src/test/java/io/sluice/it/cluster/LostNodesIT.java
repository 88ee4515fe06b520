package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.UuidDirectories;
import io.sluice.it.Members;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The ways out of the loss of a machine or of its directory. */
@Tag("replicas")
class LostNodesIT {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Map<String, String> QUICK = Map.of("unknown_node_threshold_in_ms", "4000");

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private LocalCluster cluster;

  @AfterEach
  void stop() throws InterruptedException {
    for (LocalNode node : cluster.nodes()) {
      node.kill9();
    }
  }

  private static void remove(Sql sql, int node) {
    await().atMost(LONG).ignoreExceptions().untilAsserted(() -> sql.run("REMOVE DATANODE " + node));
    await()
        .atMost(LONG)
        .until(
            () ->
                sql.table("SHOW DATANODES").rows().stream()
                    .noneMatch(row -> row.get(0).equals(Integer.toString(node))));
  }

  @Test
  void aDeadNodeIsRemovedAfterItsDatabasesAreDeletedOrReset() throws Exception {
    cluster = CLUSTERS.named("dead", QUICK).start(1, 2);
    LocalNode survivor = cluster.dataNodes().get(0);
    LocalNode lost = cluster.dataNodes().get(1);
    List<UUID> replicated;
    try (Sql sql = Sql.at(survivor)) {
      Members.awaitRunning(cluster, sql);
      sql.run(
          "CREATE DATABASE root.two WITH DATA_REPLICATION_FACTOR=2",
          "INSERT INTO root.two.d(time, s) VALUES (1, 7)",
          "FLUSH");
      replicated = UuidDirectories.in(logsOf(survivor));
      sql.run("INSERT INTO root.one.d(time, s) VALUES (1, 1)");
    }
    lost.kill9();
    survivor.kill9();
    for (UUID log : replicated) {
      Files.createFile(logsOf(survivor).resolve(log + "/reset-log"));
    }
    survivor.start();
    cluster.addDataNode().start();

    try (Sql sql = Sql.at(survivor)) {
      int id = Members.id(sql, lost);
      await().atMost(LONG).until(() -> Members.status(sql, lost).equals("Unknown"));
      assertThatThrownBy(() -> sql.run("REMOVE DATANODE " + id)).hasMessageContaining("no quorum");
      sql.run("DELETE DATABASE root.one FORCE");
      remove(sql, id);
      assertThat(Members.replicas(sql, "root.two")).hasSize(4);
      assertThat(sql.points("SELECT s FROM root.two.d")).hasSize(1);
    }
  }

  private static Path logsOf(LocalNode node) {
    return node.home().resolve("data/datanode/data/regions");
  }

  @Test
  void theConfigNodeOfAStandaloneProcessOutlivesItsDataNode() throws Exception {
    cluster = CLUSTERS.named("moved", QUICK);
    LocalNode old = cluster.addStandalone();
    old.start();
    LocalNode fresh = cluster.addDataNode();
    fresh.start();
    try (Sql sql = Sql.at(fresh)) {
      sql.run("INSERT INTO root.a.d(time, s) VALUES (1, 1)");
      remove(sql, 1);
      await()
          .atMost(LONG)
          .until(
              () ->
                  Files.readString(old.home().resolve("logs/standalone/node.log"))
                      .contains("continues as a confignode"));
      sql.run(
          "CREATE DATABASE root.b",
          "SET CONFIGURATION 'data_replication_factor'='1'",
          "LOAD CONFIGURATION");
      old.stop();
      old.start();
      sql.run("CREATE DATABASE root.c", "LOAD CONFIGURATION");
      assertThat(sql.points("SELECT s FROM root.a.d")).hasSize(1);
    }
  }

  @Test
  void theFirstConfigNodeCreatesNoSecondCluster() throws Exception {
    cluster = CLUSTERS.named("founded").start(3, 1);
    LocalNode first = cluster.configNodes().get(0);
    first.kill9();
    DurableFiles.deleteTree(first.home().resolve("data"));

    assertThatThrownBy(first::start).hasMessageContaining("REMOVE CONFIGNODE");
    assertThatThrownBy(first::start)
        .as("at the next attempt")
        .hasMessageContaining("REMOVE CONFIGNODE");
  }

  @Test
  void nodesIgnoreAClusterThatWasCreatedWhileTheyWereDown() throws Exception {
    cluster = CLUSTERS.named("outage").start(3, 1);
    stop();
    LocalNode first = cluster.configNodes().get(0);
    DurableFiles.deleteTree(first.home().resolve("data"));
    first.start();
    List<LocalNode> others = cluster.nodes().stream().filter(node -> !node.equals(first)).toList();
    for (LocalNode node : others) {
      node.begin();
    }
    for (LocalNode node : others) {
      node.awaitReady();
    }

    try (Sql sql = Sql.at(cluster.dataNodes().get(0))) {
      sql.run("CREATE DATABASE root.a", "REMOVE CONFIGNODE 0");
      assertThat(sql.table("SHOW CLUSTER").rows()).hasSize(3);
    }
  }
}

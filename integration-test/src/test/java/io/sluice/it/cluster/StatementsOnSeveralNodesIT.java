package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.sluice.common.net.InternalClients;
import io.sluice.common.net.TestSecrets;
import io.sluice.common.rpc.CatalogResp;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.status.StatusCode;
import io.sluice.it.LiveFiles;
import io.sluice.it.Members;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Statements sent to one node and executed by others: continuous queries, LOAD, user-defined
 * functions.
 */
@Tag("queries")
class StatementsOnSeveralNodesIT {
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  /** Rows in each group of the continuous query. */
  private static final int ROWS_A_SECOND = 5;

  /** Groups to await after the leading ConfigNode and a DataNode were killed. */
  private static final int GROUPS_AFTER = 5;

  private static final int DEVICES = 20;
  private static final int ROWS = 50;

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = CLUSTERS.named("several", Map.of("data_replication_factor", "3")).start(3, 3);
  }

  /** Several rounds, because a heartbeat may bring the catalog in time by chance. */
  @Test
  void statementsSeeDatabasesThatAnotherNodeJustCreatedOrDropped() throws Exception {
    try (Sql one = Sql.at(cluster.dataNodes().get(0));
        Sql other = Sql.at(cluster.dataNodes().get(1));
        Sql third = Sql.at(cluster.dataNodes().get(2))) {
      // The first write of a cluster waits for its logs to elect their leaders.
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .untilAsserted(() -> other.run("INSERT INTO root.known.fresh(time,s) VALUES (9,1)"));
      for (int round = 0; round < 3; round++) {
        one.run("INSERT INTO root.created.fresh(time,s) VALUES (1,1),(2,1)");
        assertThat(third.table("SELECT s FROM root.*.fresh").rows()).hasSize(3);
        other.run("DELETE FROM root.*.fresh.s WHERE time <= 1");
        assertThat(one.table("SELECT s FROM root.created.fresh").rows()).hasSize(1);

        other.run("INSERT INTO root.created.fresh(time,s) VALUES (3,1)");
        one.run("DELETE DATABASE root.created");
        other.run("INSERT INTO root.created.fresh(time,s) VALUES (4,'text')");
        assertThat(third.table("SELECT s FROM root.created.fresh").rows())
            .containsExactly(List.of("4", "text"));
        one.run("DELETE DATABASE root.created");

        one.run("CREATE DATABASE root.listed");
        assertThat(other.table("SHOW DATABASES root.listed").rows()).hasSize(1);
        one.run("DELETE DATABASE root.listed");
      }
    }
  }

  /** Each node is stopped once, so that the leader of the region changes. */
  @Test
  void pointsThatArriveAtDifferentNodesDoNotReplaceEachOther() throws Exception {
    String insert = "INSERT INTO root.fine.d(time,s) VALUES (1970-01-01T00:00:0%d.000%dZ,%d)";
    List<LocalNode> nodes = cluster.dataNodes();
    for (int round = 0; round < nodes.size(); round++) {
      try (Sql one = Sql.at(nodes.get((round + 1) % nodes.size()));
          Sql other = Sql.at(nodes.get((round + 2) % nodes.size()))) {
        String first = insert.formatted(2 * round, 1, 1);
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> other.run(first));
        one.run(insert.formatted(2 * round + 1, 1, 1));
        assertThat(other.refusal(insert.formatted(2 * round + 1, 2, 100))).startsWith("690");

        nodes.get(round).stop();
        assertThat(other.refusal(insert.formatted(2 * round + 1, 2, 100))).startsWith("690");
        nodes.get(round).start();
        Members.awaitRunning(cluster, one);
      }
    }
    for (int node = 0; node < nodes.size(); node++) {
      try (Sql one = Sql.at(nodes.get(node));
          Sql other = Sql.at(nodes.get((node + 1) % nodes.size()))) {
        one.run("INSERT INTO root.fine.d(time,s) VALUES (%d,1)".formatted(1_000 * (7 + node)));
        assertThat(other.refusal(insert.formatted(7 + node, 2, 100))).startsWith("690");
      }
    }
    try (Sql sql = Sql.at(nodes.get(0))) {
      assertThat(sql.table("SELECT count(s), sum(s) FROM root.fine.d").rows())
          .containsExactly(List.of("9", "9.0"));
    }
  }

  @Test
  void aDeposedConfigNodeDoesNotAnswerWithItsOldCatalog() throws Exception {
    try (Sql sql = Sql.at(cluster.dataNodes().get(0));
        var clients =
            new InternalClients<>(
                new ConfigNodeService.Client.Factory(),
                TestSecrets.member(System.getenv("SLUICE_CLUSTER_SECRET")),
                60_000,
                60_000)) {
      LocalNode deposed = Members.leader(cluster, sql);
      Endpoint address = new Endpoint("127.0.0.1", deposed.port("cn_internal_port"));
      CatalogResp answer =
          clients.callFresh(
              address,
              client -> {
                client.getCatalog(-1, false);
                whilePaused(
                    deposed,
                    () -> {
                      sql.table("SHOW CONFIGNODES");
                      sql.run("INSERT INTO root.successor.d(time,s) VALUES (1,1)");
                      client.send_getCatalog(-1, false);
                    });
                return client.recv_getCatalog();
              });
      if (answer.getStatus().getCode() != StatusCode.NOT_LEADER) {
        assertThat(answer.getCatalog().getDatabases())
            .extracting(DatabaseInfo::getName)
            .contains("root.successor");
      }
      Members.awaitRunning(cluster, sql);
    }
  }

  /** Repeats the steps until they succeed. */
  private static void whilePaused(LocalNode node, ThrowingRunnable steps) {
    assertThatCode(node::pause).doesNotThrowAnyException();
    try {
      await().atMost(PATIENCE).ignoreExceptions().untilAsserted(steps);
    } finally {
      assertThatCode(node::resume).doesNotThrowAnyException();
    }
  }

  /**
   * Rows are written ahead of their time, so that each second's group is complete when it is
   * computed.
   */
  @Test
  void aContinuousQueryLeavesNoGroupOutWhenItsNodesAreKilled() throws Exception {
    try (Sql sql = Sql.at(cluster.dataNodes().get(0))) {
      sql.run("CREATE DATABASE root.cq");
      long second = System.currentTimeMillis() / 1_000;
      long seconds = PATIENCE.toSeconds() * 2;
      for (int s = 0; s < seconds; s++) {
        StringBuilder rows = new StringBuilder("INSERT INTO root.cq.source(time,s) VALUES ");
        for (int i = 0; i < ROWS_A_SECOND; i++) {
          long ms = (second + s) * 1_000 + i * 1_000 / ROWS_A_SECOND;
          rows.append(i == 0 ? "" : ",").append("(").append(ms).append(",1)");
        }
        sql.run(rows.toString());
      }
      sql.run(
          "CREATE CQ counts RESAMPLE EVERY 1s BEGIN SELECT count(s) INTO root.cq.made(n)"
              + " FROM root.cq.source GROUP BY(1s) END");
      awaitGroups(sql, 1);
      LocalNode leader = Members.leader(cluster, sql);
      LocalNode worker = cluster.dataNodes().get(1);
      leader.kill9();
      worker.kill9();
      int before = groups(sql).size();
      awaitGroups(sql, before + GROUPS_AFTER);
      leader.start();
      worker.start();
      Members.awaitRunning(cluster, sql);
      awaitGroups(sql, groups(sql).size() + 1);
      sql.run("DROP CQ counts");

      List<List<String>> made = groups(sql);
      long first = Long.parseLong(made.get(0).get(0));
      for (int i = 0; i < made.size(); i++) {
        long startMs = first + i * 1_000L;
        // On a slow machine, the query runs beyond the last source row.
        int rows = startMs < (second + seconds) * 1_000 ? ROWS_A_SECOND : 0;
        assertThat(made.get(i)).containsExactly(Long.toString(startMs), Integer.toString(rows));
      }
    }
  }

  private static List<List<String>> groups(Sql sql) throws Exception {
    return sql.table("SELECT n FROM root.cq.made").rows();
  }

  private static void awaitGroups(Sql sql, int count) {
    await().atMost(PATIENCE).ignoreExceptions().until(() -> groups(sql).size() >= count);
  }

  /**
   * Loads the files of all replicas, so most points three times; FLUSH only waits for the leaders.
   */
  @Test
  void loadedFilesAreReadAtEveryNode() throws Exception {
    Path files = CLUSTERS.folder().resolve("loaded");
    Files.createDirectories(files);
    try (Sql here = Sql.at(cluster.dataNodes().get(0));
        Sql there = Sql.at(cluster.dataNodes().get(2))) {
      here.run("CREATE DATABASE root.old");
      for (int device = 0; device < DEVICES; device++) {
        StringBuilder rows =
            new StringBuilder("INSERT INTO root.old.d" + device + "(time,s) VALUES ");
        for (int row = 0; row < ROWS; row++) {
          rows.append(row == 0 ? "" : ",").append("(" + row + "," + (device * ROWS + row) + ")");
        }
        here.run(rows.toString());
      }
      here.run("FLUSH root.old");
      for (LocalNode node : cluster.dataNodes()) {
        for (Path sealed : LiveFiles.sealed(node)) {
          Path region = sealed.getParent().getParent().getFileName();
          Path copy =
              files.resolve(node.home().getFileName() + "-" + region + "-" + sealed.getFileName());
          Files.copy(sealed, copy);
        }
      }
      here.run("DELETE DATABASE root.old", "LOAD '" + files + "' ONSUCCESS=delete");
      String all = "SELECT count(s), sum(s) FROM root.old.** GROUP BY LEVEL=1";
      int points = DEVICES * ROWS;
      assertThat(there.table(all).rows())
          .containsExactly(
              List.of(Integer.toString(points), Double.toString(points * (points - 1) / 2.0)));
      assertThat(Files.list(files)).isEmpty();
    }
  }

  @Test
  void aFunctionOfAUserIsThereAtEveryNodeAlsoAfterARestart() throws Exception {
    for (LocalNode node : cluster.dataNodes()) {
      pack(Files.createDirectories(node.home().resolve("ext/udf")).resolve("halves.jar"));
    }
    LocalNode other = cluster.dataNodes().get(2);
    try (Sql sql = Sql.at(cluster.dataNodes().get(0))) {
      sql.run(
          "CREATE FUNCTION halves AS '" + Halves.class.getName() + "'",
          "INSERT INTO root.fn.d(time,s) VALUES (1,5),(2,8)");
    }
    assertHalves(other);
    other.kill9();
    other.start();
    assertHalves(other);
  }

  private static void assertHalves(LocalNode node) throws Exception {
    try (Sql sql = Sql.at(node)) {
      assertThat(sql.table("SELECT halves(s) FROM root.fn.d").rows())
          .containsExactly(List.of("1", "2.5"), List.of("2", "4.0"));
    }
  }

  private static void pack(Path jar) throws IOException {
    String entry = Halves.class.getName().replace('.', '/') + ".class";
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
        InputStream in = Halves.class.getResourceAsStream("/" + entry)) {
      out.putNextEntry(new JarEntry(entry));
      in.transferTo(out);
    }
  }
}

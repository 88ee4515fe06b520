package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FlippedBit;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * An operator follows the printed remedies, while the edge has already expired its points. The
 * cases build on each other.
 */
@Tag("pipes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RemediesIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final String POINTS = "SELECT v FROM root.site.plant.d";

  private static JoinableCloud cloud;
  private static LocalNode edge;
  private static Path target;
  private static Path key;

  @BeforeAll
  static void start() throws Exception {
    target = CLUSTERS.folder().resolve("backups");
    LocalNode node =
        CLUSTERS
            .named("cloud", Map.of("backup_target", target.toString(), "backup_keep", "20 latest"))
            .addStandalone();
    edge = CLUSTERS.named("edge", Map.of("dn_clock_steady_time_in_ms", "0")).addStandalone();
    edge.begin();
    node.begin();
    node.maintain("backup", "--init");
    key = Files.copy(node.home().resolve("backup.key"), CLUSTERS.folder().resolve("saved.key"));
    node.awaitReady();
    edge.awaitReady();
    cloud = JoinableCloud.create(node, "127.0.0.1");
    edge.maintain("join", cloud.address(), cloud.token("uses=1"), "--name", "site");
    NodeStatements.run(
        edge,
        "ALTER PIPESINK cloud (heartbeat_interval_seconds=1, managed_selection='root.**')",
        "CREATE DATABASE root.plant",
        "SET TTL TO root.plant 1000ms");
  }

  @Test
  @Order(1)
  void aStaleCopyNeedsAnOptionAndLearnsWhatItLacks() throws Exception {
    deliverExpired(1_000);
    backUpUntilTheEdgeIsEmpty();
    String older = cloud.column("SHOW BACKUP", "LastBackup").get(0);
    deliverExpired(2_000);
    backUpUntilTheEdgeIsEmpty();

    restore(older);
    assertThatThrownBy(() -> cloud.node().maintain("backup", "--take-over"))
        .hasMessageContaining("This copy is older than backup");
    assertThat(cloud.node().maintain("backup", "--take-over", "--accept-loss")).contains("--unpin");
    awaitProblem("DATA_LOST", "already freed", "1970-01-01T00:00:02Z");
    assertThat(request("VERIFY SENDERS '*'"))
        .containsSubsequence("equal", "not compared", "recorded loss", "00:00:02Z")
        .doesNotContain("1970-01-01T00:00:01Z");
  }

  @Test
  @Order(2)
  void aCorruptFileIsGivenUpOnlyWithForce() throws Exception {
    cloud.run("FLUSH");
    // Without its key, the scrubber cannot take the file from a backup.
    Path nodeKey = cloud.node().home().resolve("backup.key");
    Files.delete(nodeKey);
    FlippedBit.in(cloud.node().tsFiles().get(0));
    assertThat(cloud.column("SCRUB REGIONS", "Result")).contains("DAMAGED");
    assertThat(request("REPAIR SENDERS '*'"))
        .contains("not repaired", "1970-01-01T00:00:01Z", "REPAIR REGIONS FORCE");
    assertThat(cloud.column("REPAIR REGIONS", "Result")).containsExactly("DAMAGED");
    assertThat(cloud.column("REPAIR REGIONS FORCE", "Result")).containsExactly("REPAIRED");
    assertThat(cloud.column("REPAIR REGIONS", "Result")).containsExactly("LOST");
    Files.copy(key, nodeKey);
    awaitProblem("DATA_LOST", "corrupt file", "1970-01-01T00:00:01Z");
  }

  @Test
  @Order(3)
  void aFormerSelectionCanBeFetchedAfterARestore() throws Exception {
    deliverExpired(3_000);
    backUpUntilTheEdgeIsEmpty();
    String latest = cloud.column("SHOW BACKUP", "LastBackup").get(0);
    deliverExpired(4_000);
    NodeStatements.run(edge, "ALTER PIPE to_cloud FROM (SELECT ** FROM root.summary)");
    await().during(Duration.ofSeconds(5)).until(() -> edge.tsFiles().size() == 1);
    edge.kill9();
    edge.begin();

    restore(latest);
    edge.awaitReady();
    awaitProblem("no longer selected", "1970-01-01T00:00:04Z");
    request("FETCH SENDERS '*' FROM (SELECT ** FROM root.plant WHERE time >= 0 AND time < 5000)");
    assertThat(cloud.column(POINTS, "Time")).containsExactly("3000", "4000");
  }

  @Test
  @Order(4)
  void aFetchFromTheMiddleOfAWindowLeavesItsSummaryAlone() throws Exception {
    cloud.run(
        "CREATE DATABASE root.site.raw",
        "CREATE DATABASE root.site.summary",
        "INSERT INTO root.site.raw.d(time, v) VALUES (10000, 1), (14000, 1), (16000, 1), (20000, 1), (24000, 1)",
        "INSERT INTO root.site.summary.d(time, v) VALUES (10000, 3)");
    NodeStatements.run(
        edge,
        "ALTER PIPE to_cloud FROM (SELECT ** FROM root.summary, root.raw)",
        "CREATE CONTINUOUS QUERY s RESAMPLE EVERY 1s BEGIN SELECT count(v) INTO root.summary.d(v) FROM root.raw.d GROUP BY (10s) END");
    try (Sql sql = Sql.at(edge)) {
      sql.table("FETCH PIPE to_cloud WHERE time >= 15000");
    }
    // The query also stores a count of 0 for each present window.
    cloud.awaitColumn(
        "SELECT v FROM root.site.summary.d WHERE time < now() - 1d", "Time", "10000", "20000");
    assertThat(cloud.column("SELECT v FROM root.site.summary.d WHERE v = 3", "Time"))
        .containsExactly("10000");
  }

  private static void deliverExpired(long time) throws Exception {
    try (Sql sql = Sql.at(edge)) {
      assertThat(sql.refusal("INSERT INTO root.plant.d(time, v) VALUES (" + time + ", 1)"))
          .startsWith("607");
      sql.run("FLUSH");
    }
    cloud.awaitColumn(POINTS + " WHERE time = " + time, "Time", Long.toString(time));
  }

  private static void backUpUntilTheEdgeIsEmpty() {
    eventually(
        () -> {
          cloud.run("START BACKUP");
          cloud.awaitColumn("SHOW BACKUP", "State", "OK");
          assertThat(edge.tsFiles()).isEmpty();
        });
  }

  private static void restore(String backup) throws Exception {
    cloud.node().kill9();
    DurableFiles.deleteTree(cloud.node().home());
    cloud
        .node()
        .maintain(
            "restore",
            "--from",
            target.toString(),
            "--key-file",
            key.toString(),
            "--backup",
            backup);
    cloud.node().start();
  }

  private static String request(String statement) throws Exception {
    String show = "SHOW SENDER REQUEST " + cloud.column(statement, "Id").get(0);
    eventually(
        () -> assertThat(cloud.column(show, "State")).containsAnyOf("DONE", "DIFFERENT", "FAILED"));
    return cloud.column(show, "Result").get(0);
  }

  private static void awaitProblem(String... texts) {
    eventually(
        () ->
            assertThat(cloud.table("SHOW PROBLEMS").rows())
                .anySatisfy(row -> assertThat(row.toString()).contains(texts)));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(assertion);
  }
}

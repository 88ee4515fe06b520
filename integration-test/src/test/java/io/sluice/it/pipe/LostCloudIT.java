package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.it.ExternalProgram;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalBucket;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cloud backs up to a bucket and is destroyed, while an edge sends it points that have expired
 * there. The cases build on each other.
 */
@Tag("storage")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LostCloudIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final String TARGET = LocalBucket.URL + "/cloud";
  private static final String POINTS = "SELECT v FROM root.site.plant.d";

  private static LocalBucket bucket;
  private static JoinableCloud cloud;
  private static LocalNode edge;
  private static Path key;

  @BeforeAll
  static void start() throws Exception {
    ExternalProgram.assumeInstalled(ExternalProgram.WEED);
    bucket = new LocalBucket(CLUSTERS.folder().resolve("store"));
    LocalNode node =
        CLUSTERS
            .withEnvironment("cloud", Map.of("backup_target", TARGET), bucket.environment())
            .addStandalone();
    edge = CLUSTERS.named("edge", Map.of("dn_clock_steady_time_in_ms", "0")).addStandalone();
    bucket.start();
    edge.begin();
    node.begin();
    assertThat(node.maintain("backup", "--init")).contains("Keep a copy");
    key = Files.copy(node.home().resolve("backup.key"), CLUSTERS.folder().resolve("saved.key"));
    node.awaitReady();
    edge.awaitReady();
    cloud = JoinableCloud.create(node, "127.0.0.1");
  }

  @AfterAll
  static void stopBucket() throws IOException {
    if (bucket != null) {
      bucket.close();
    }
  }

  @Test
  @Order(1)
  void aJoinStartsABackup() throws Exception {
    String token = cloud.token("uses=1");
    backUp();
    int before = lastBackup();
    edge.maintain("join", cloud.address(), token, "--name", "site");
    eventually(() -> assertThat(lastBackup()).isGreaterThan(before));
  }

  @Test
  @Order(2)
  void theEdgeKeepsExpiredPointsUntilABackupHasThem() throws Exception {
    NodeStatements.run(
        edge,
        "ALTER PIPESINK cloud (heartbeat_interval_seconds=1)",
        "CREATE DATABASE root.plant",
        "SET TTL TO root.plant 1000ms");
    writeExpired(1);
    cloud.awaitColumn(POINTS, "Time", "1");
    assertEdgeKeepsItsFile();

    cloud.run("START BACKUP");
    eventually(
        () ->
            assertThat(ProcessHandle.of(cloud.node().pid()).orElseThrow().children())
                .anyMatch(ProcessHandle::destroyForcibly));
    eventually(
        () -> assertThat(cloud.column("SHOW BACKUP", "Message").get(0)).contains("was killed"));
    eventually(() -> assertThat(edge.tsFiles()).isEmpty());
  }

  @Test
  @Order(3)
  void aRestoredCloudGetsEveryPointAfterItOpens() throws Exception {
    writeExpired(2);
    cloud.awaitColumn(POINTS, "Time", "1", "2");
    assertEdgeKeepsItsFile();
    destroyCloud();

    assertThat(restore(Map.of(), TARGET)).contains("Restoring", "sync_closed", "--take-over");
    cloud.node().start();
    eventually(
        () -> assertThat(cloud.column("SHOW BACKUP", "Message").get(0)).contains("--take-over"));
    eventually(
        () ->
            assertThat(cloud.column("SHOW PROBLEMS", "Code")).contains("CLOSED", "BACKUP_FAILED"));
    eventually(
        () ->
            assertThat(cloud.node().home().resolve("logs/standalone/sync.log"))
                .content()
                .contains("sync_closed"));
    cloud.node().maintain("backup", "--take-over");
    backUp();
    assertThat(cloud.column(POINTS, "Time")).containsExactly("1");

    cloud.run("SET CONFIGURATION 'sync_closed'='false'");
    cloud.awaitColumn(POINTS, "Time", "1", "2");
    assertEdgeKeepsItsFile();
    backUp();
    eventually(() -> assertThat(edge.tsFiles()).isEmpty());
  }

  @Test
  @Order(4)
  void theEdgeGivesUpKeptFilesForItsQuotaEvenAfterARestartOffline() throws Exception {

    byte[] noise = new byte[900_000];
    new Random(1).nextBytes(noise);
    writeExpired("(time, b) VALUES (4, X'" + HexFormat.of().formatHex(noise) + "')");
    cloud.awaitColumn("SELECT b FROM root.site.plant.d", "Time", "4");
    assertEdgeKeepsItsFile();
    destroyCloud();
    edge.kill9();
    edge.start();

    NodeStatements.run(edge, "SET SPACE QUOTA disk='1M' ON root.plant");
    eventually(() -> assertThat(edge.tsFiles()).isEmpty());
    try (Sql sql = Sql.at(edge)) {
      eventually(
          () ->
              assertThat(NodeStatements.column(sql, "SHOW PROBLEMS", "Code"))
                  .contains("NOT_BACKED_UP"));
    }
  }

  @Test
  @Order(5)
  void errorsNameTheirCauseAndNoSecret() throws Exception {

    assertThatThrownBy(() -> restore(Map.of(), "s3://absent/cloud"))
        .hasMessageContaining("the bucket absent does not exist");
    assertThatThrownBy(() -> restore(Map.of("AWS_SECRET_ACCESS_KEY", "mistyped"), TARGET))
        .hasMessageContaining("rejects the credentials")
        .hasMessageNotContaining("mistyped");
    bucket.kill();
    assertThatThrownBy(() -> restore(Map.of(), TARGET))
        .hasMessageContaining("the store cannot be reached")
        .hasMessageNotContaining(LocalBucket.SECRET);
  }

  private static void destroyCloud() throws Exception {
    cloud.node().kill9();
    assertThat(cloud.node().home().resolve("logs/standalone/node.log"))
        .content()
        .doesNotContain(LocalBucket.SECRET, Files.readString(key).strip());
    DurableFiles.deleteTree(cloud.node().home());
  }

  private static String restore(Map<String, String> environment, String from) throws Exception {
    return cloud
        .node()
        .maintain(environment, "restore", "--from", from, "--key-file", key.toString(), "--closed");
  }

  private static void writeExpired(long time) throws Exception {
    writeExpired("(time, v) VALUES (" + time + ", 1)");
  }

  private static void writeExpired(String row) throws Exception {
    try (Sql sql = Sql.at(edge)) {
      assertThat(sql.refusal("INSERT INTO root.plant.d" + row)).startsWith("607");
      sql.run("FLUSH");
    }
  }

  private static void assertEdgeKeepsItsFile() {
    await().during(Duration.ofSeconds(5)).until(() -> edge.tsFiles().size() == 1);
  }

  private static void backUp() throws Exception {
    cloud.run("START BACKUP");
    cloud.awaitColumn("SHOW BACKUP", "State", "OK");
  }

  private static int lastBackup() throws Exception {
    return Integer.parseInt(cloud.column("SHOW BACKUP", "LastBackup").get(0));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(90)).ignoreExceptions().untilAsserted(assertion);
  }
}

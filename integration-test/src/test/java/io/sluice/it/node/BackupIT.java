package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.it.Build;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Backs up, restores and clones real nodes with the launcher. The cases build on each other. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("storage")
class BackupIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  /** Large enough for the log to fill and purge segments during a backup. */
  private static final String PADDING = "x".repeat(30_000);

  private static LocalNode edge;
  private static LocalNode cloud;

  private record Outcome(int status, String output) {}

  @BeforeAll
  static void startEdgeAndCloud() throws Exception {
    edge = CLUSTERS.named("edge").addStandalone();
    cloud = CLUSTERS.named("cloud").addStandalone();
    edge.begin();
    cloud.start();
    edge.awaitReady();
    run(
        edge,
        "CREATE USER operator 'a-long-password'",
        "CREATE SCHEMA TEMPLATE oven (t DOUBLE)",
        insert("idle", 1),
        insert("kept", 1),
        "SET TTL TO root.idle 9000000000000",
        "SET TTL TO root.idle.x.** 5000ms",
        "GRANT READ_DATA ON root.idle.** TO USER operator WITH GRANT OPTION",
        "CREATE PIPESINK cloud AS IoTDB (ip='127.0.0.1', port=" + cloud.port("dn_rpc_port") + ")",
        "CREATE PIPE p TO cloud WITH SyncDelOp=true",
        "START PIPE p");
  }

  @Test
  @Order(1)
  void edgeAndCloudReturnWithEverythingAcknowledgedBeforeTheirBackups() throws Exception {
    long atEdge;
    long atCloud;
    try (NumberedStatements writes = new NumberedStatements(edge, BackupIT::largeInsert);
        NumberedStatements databases = new NumberedStatements(edge, BackupIT::createAndDelete)) {
      writes.advance(100);
      killBackupWhileItCopies();
      atCloud = await().atMost(Duration.ofMinutes(2)).until(() -> count(cloud, "busy"), n -> n > 0);
      backUp(cloud, "cloud-backups");
      databases.advance(1);
      atEdge = writes.advance(100);
      backUp(edge, "edge-backups");
      writes.advance(20);
    }
    // The cloud sees log indexes that the restored edge will use again.
    run(edge, insert("idle", 2), "DELETE FROM root.kept.d.v");
    eventually(() -> assertThat(times(cloud, "idle")).containsExactly("1", "2"));
    eventually(() -> assertThat(times(cloud, "kept")).isEmpty());
    assertThat(restore(edge, "edge-backups").output()).contains("A node is running");
    edge.kill9();
    assertThat(restore(edge, "edge-backups").output()).contains("is not empty");

    restoreAndStart(edge, "edge-backups");

    assertThat(count(edge, "busy", atEdge)).isEqualTo(atEdge);
    Sql.as("operator", "a-long-password", edge).close();
    try (Sql sql = Sql.at(edge)) {
      assertThat(sql.table("SHOW SCHEMA TEMPLATES").rows()).containsExactly(List.of("oven"));
      assertThat(sql.table("SHOW TTL ON root.idle").only("TTL")).isEqualTo("9000000000000");
      assertThat(sql.table("SHOW TTL ON root.idle.**").only("TTL")).isEqualTo("5000");
      assertThat(sql.table("LIST PRIVILEGES OF USER operator").rows())
          .anyMatch(row -> row.contains("root.idle.** : READ_DATA WITH GRANT OPTION"));
    }
    eventually(() -> assertThat(regionsOnDisk(edge)).isLessThanOrEqualTo(databases(edge)));
    awaitDelivery(edge);
    assertThat(times(cloud, "kept")).as("the deletion was lost with the edge").containsExactly("1");
    run(edge, insert("idle", 3), insert("busy", 1_000_000));
    eventually(() -> assertThat(times(cloud, "idle")).containsExactly("1", "2", "3"));

    cloud.kill9();
    run(edge, "STOP PIPE p");
    restoreAndStart(cloud, "cloud-backups");
    assertThat(count(cloud, "busy", atCloud)).isEqualTo(atCloud);
    run(edge, "START PIPE p");
    eventually(() -> assertThat(times(cloud, "idle")).containsExactly("1", "3"));
    eventually(() -> assertThat(count(cloud, "busy")).isEqualTo(count(edge, "busy")));
    awaitDelivery(edge);
    run(edge, "DELETE DATABASE root.busy");
  }

  @Test
  @Order(2)
  void restoredEdgeResumesAPipeThatWasReplacedAfterTheBackup() throws Exception {
    backUp(edge, "edge-backups");
    run(edge, "DROP PIPE p", "CREATE PIPE p TO cloud", "START PIPE p", insert("idle", 4));
    eventually(() -> assertThat(times(cloud, "idle")).contains("4"));
    awaitDelivery(edge);
    edge.kill9();

    restoreAndStart(edge, "edge-backups");
    run(edge, insert("idle", 5));

    eventually(() -> assertThat(times(cloud, "idle")).contains("5"));
    awaitDelivery(edge);
  }

  @Test
  @Order(3)
  void cloneCannotLockOutTheOriginalAndGetsItsOwnIdentity() throws Exception {
    LocalNode clone = CLUSTERS.named("clone").addStandalone();
    clone.set("cluster_name", "edge");
    backUp(edge, "edge-backups");
    assertThat(restore(clone, "edge-backups").status()).isZero();
    run(edge, insert("idle", 6), insert("kept", 6));
    awaitDelivery(edge);
    // On one machine, a copy does not start while it can reach the original's internal port.
    edge.kill9();
    clone.start();
    edge.start();
    try (NumberedStatements original = new NumberedStatements(edge, BackupIT::keepConnected)) {
      run(edge, insert("kept", 7));
      eventually(() -> assertThat(times(cloud, "kept")).contains("7"));
      eventually(() -> assertThat(times(cloud, "idle.other")).isNotEmpty());
      run(clone, insert("idle", 100), "DROP PIPE p", "CREATE PIPE p TO cloud", "START PIPE p");
      eventually(
          () -> assertThat(causes(clone)).anyMatch(text -> text.contains("./sluice new-identity")));
      original.advance(1);
    }
    run(edge, insert("idle", 7));
    eventually(() -> assertThat(times(cloud, "idle")).contains("7").doesNotContain("100"));
    assertThat(sluice("new-identity", "--home", clone.home()).output())
        .contains("A node is running");
    clone.kill9();

    Outcome renewed = sluice("new-identity", "--home", clone.home());
    assertThat(renewed.output()).contains("Its pipes are stopped: p.");
    clone.start();

    assertThat(times(clone, "idle")).contains("1", "100");
    try (Sql sql = Sql.at(clone)) {
      assertThat(sql.pipes()).containsEntry("p", "STOP");
    }
    assertThat(sluice("backup", "--home", clone.home(), "--to", folder("edge-backups")).output())
        .contains("backups of another cluster");
    run(
        clone,
        "DROP PIPE p",
        "CREATE PIPE p TO cloud FROM (SELECT ** FROM root WHERE time >= 1000000)",
        "START PIPE p",
        insert("second", 1_000_000));
    run(edge, insert("idle", 8));
    eventually(() -> assertThat(times(cloud, "second")).containsExactly("1000000"));
    eventually(() -> assertThat(times(cloud, "idle")).contains("8").doesNotContain("100"));
    awaitDelivery(edge);
    for (LocalNode node : List.of(clone, edge, cloud)) {
      node.kill9();
    }
  }

  @Test
  @Order(4)
  void clusterReturnsFromCopiesThatWereTakenAtDifferentTimes() throws Exception {
    LocalCluster cluster = CLUSTERS.named("plant", Map.of("data_replication_factor", "2"));
    LocalNode configNode = cluster.addConfigNode();
    LocalNode first = cluster.addDataNode();
    LocalNode second = cluster.addDataNode();
    for (LocalNode node : cluster.nodes()) {
      node.start();
    }
    run(first, insert("doomed", 1));
    long acknowledged;
    try (NumberedStatements writes =
        new NumberedStatements(first, n -> List.of(insert("busy", n)))) {
      acknowledged = writes.advance(20);
      assertThat(backUp(first, "plant-backups")).contains("To complete the backup");
      writes.advance(20);
      backUp(second, "plant-backups");
      run(first, "DELETE DATABASE root.doomed", insert("late", 1));
      eventually(() -> assertThat(regionsOnDisk(second)).isEqualTo(2));
      assertThat(backUp(configNode, "plant-backups")).contains("Backup 1 is complete");
    }
    assertThat(restore(first, "plant-backups").output()).contains("--node ID");

    for (int id = 0; id < 3; id++) {
      cluster.nodes().get(id).kill9();
      DurableFiles.deleteTree(cluster.nodes().get(id).home().resolve("data"));
    }
    for (int id = 0; id < 3; id++) {
      LocalNode node = cluster.nodes().get(id);
      assertThat(restore(node, "plant-backups", "--node", id).output()).contains("Restored");
      node.begin();
    }
    for (LocalNode node : cluster.nodes()) {
      node.awaitReady();
    }

    eventually(() -> assertThat(count(second, "busy", acknowledged)).isEqualTo(acknowledged));
    eventually(
        () -> assertThat(List.of(regionsOnDisk(first), regionsOnDisk(second))).containsOnly(1L));
    run(first, insert("late", 2), insert("doomed", 2));
    assertThat(times(second, "late")).containsExactly("2");
    assertThat(times(second, "doomed")).containsExactly("2");
    for (LocalNode node : cluster.nodes()) {
      node.kill9();
    }
  }

  private static void killBackupWhileItCopies() throws Exception {
    Path backups = folder("edge-backups");
    Process backup = launch("backup", "--home", edge.home(), "--to", backups);
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(2))
        .until(() -> Files.exists(backups.resolve("chunks")));
    backup.destroyForcibly().waitFor();
  }

  private static String backUp(LocalNode node, String directory) throws Exception {
    Outcome outcome = sluice("backup", "--home", node.home(), "--to", folder(directory));
    assertThat(outcome.status()).as(outcome.output()).isZero();
    return outcome.output();
  }

  private static Outcome restore(LocalNode node, String directory, Object... options)
      throws Exception {
    Stream<Object> required =
        Stream.of("restore", "--home", node.home(), "--from", folder(directory));
    return sluice(Stream.concat(required, Stream.of(options)).toArray());
  }

  private static void restoreAndStart(LocalNode node, String directory) throws Exception {
    DurableFiles.deleteTree(node.home().resolve("data"));
    Outcome outcome = restore(node, directory);
    assertThat(outcome.status()).as(outcome.output()).isZero();
    node.start();
  }

  private static Outcome sluice(Object... arguments) throws Exception {
    Process process = launch(arguments);
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Outcome(process.waitFor(), output);
  }

  private static Process launch(Object... arguments) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(Build.root().resolve("sluice").toString());
    Stream.of(arguments).map(String::valueOf).forEach(builder.command()::add);
    builder.environment().putAll(Build.environment());
    return builder.redirectErrorStream(true).start();
  }

  private static Path folder(String name) {
    return CLUSTERS.folder().resolve(name);
  }

  /** Waits until no region reports an error and the receiver lacks no row. */
  private static void awaitDelivery(LocalNode sender) {
    eventually(
        () -> {
          try (Sql sql = Sql.at(sender)) {
            assertThat(causes(sender))
                .allMatch(cause -> cause.isEmpty() || cause.contains("diverged"));
            Sql.Table differences = sql.table("VERIFY PIPE p");
            assertThat(differences.rows())
                .allMatch(
                    row -> Arrays.asList(null, "0").contains(differences.value(row, "Missing")));
          }
        });
  }

  private static List<String> causes(LocalNode sender) throws Exception {
    try (Sql sql = Sql.at(sender)) {
      Sql.Table details = sql.table("SHOW PIPE p DETAILS");
      return details.rows().stream()
          .map(row -> Objects.toString(details.value(row, "Cause"), ""))
          .toList();
    }
  }

  private static long regionsOnDisk(LocalNode node) throws IOException {
    try (Stream<Path> paths = Files.walk(node.home().resolve("data/datanode/data/regions"), 3)) {
      return paths.filter(path -> path.toString().matches(".*/regions/.*/regions/.*")).count();
    }
  }

  private static long databases(LocalNode node) throws Exception {
    try (Sql sql = Sql.at(node)) {
      return sql.table("SHOW DATABASES").rows().size();
    }
  }

  private static List<String> times(LocalNode node, String database) throws Exception {
    try (Sql sql = Sql.at(node)) {
      return sql.table("SELECT v FROM root." + database + ".d").rows().stream()
          .map(row -> row.get(0))
          .toList();
    }
  }

  private static long count(LocalNode node, String database) throws Exception {
    return count(node, database, Long.MAX_VALUE);
  }

  private static long count(LocalNode node, String database, long lastTime) throws Exception {
    return times(node, database).stream().filter(time -> Long.parseLong(time) <= lastTime).count();
  }

  private static String insert(String database, long time) {
    return "INSERT INTO root." + database + ".d(time, v) VALUES (" + time + ", 1)";
  }

  /** Only the first rows are large, so that a slow machine does not get more data to send. */
  private static List<String> largeInsert(long time) {
    String text = time <= 400 ? PADDING : "";
    return List.of(
        "INSERT INTO root.busy.d(time, v, text) VALUES (" + time + ", 1, '" + text + "')");
  }

  private static List<String> keepConnected(long time) {
    return Stream.of("idle", "kept").map(database -> insert(database + ".other", time)).toList();
  }

  private static List<String> createAndDelete(long number) {
    return List.of(insert("brief" + number, 1), "DELETE DATABASE root.brief" + number);
  }

  private static void run(LocalNode node, String... statements) throws Exception {
    try (Sql sql = Sql.at(node)) {
      sql.run(statements);
    }
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(assertion);
  }
}

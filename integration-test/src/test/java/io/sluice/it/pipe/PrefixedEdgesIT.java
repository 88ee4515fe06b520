package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.LiveFiles;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two edges with identical paths send to one cloud, each with its own prefix and user. */
@Tag("fleet")
class PrefixedEdgesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int ROWS = 1_000;
  private static final int BATCH_ROWS = 100;
  private static final int VALUE_BYTES = 1_024;
  private static final int SLOW_BYTES_PER_SECOND = 200_000;
  private static final long BYTES_BEFORE_KILL = 300_000;
  private static final String PRIVILEGES = "INSERT_TIMESERIES, DELETE_TIMESERIES, READ_TIMESERIES";

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalNode standalone(String name) throws Exception {
    LocalNode node = CLUSTERS.named(name).addStandalone();
    node.start();
    return node;
  }

  /** Returns a value that differs for each edge and row, and that cannot be compressed. */
  private static String value(int edge, int row) {
    byte[] bytes = new byte[VALUE_BYTES];
    new Random((long) edge * ROWS + row).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static void fill(Sql sql, int edge) throws Exception {
    for (int first = 0; first < ROWS; first += BATCH_ROWS) {
      StringJoiner insert = new StringJoiner(",", "INSERT INTO root.line.oven(time,t) VALUES", "");
      for (int row = first; row < first + BATCH_ROWS; row++) {
        insert.add("(" + row + ",'" + value(edge, row) + "')");
      }
      sql.run(insert.toString());
    }
    sql.run("INSERT INTO root.lab.scale(time,kg) ALIGNED VALUES (1," + edge + ".5)", "FLUSH");
  }

  private static void startPipe(Sql edge, int port, String user, String prefix) throws Exception {
    edge.run(
        "CREATE PIPESINK cloud AS IoTDB (ip='127.0.0.1', port="
            + port
            + ", user='"
            + user
            + "', password='a-long-password', rate_limit_bytes_per_second="
            + SLOW_BYTES_PER_SECOND
            + ")",
        "CREATE PIPE p TO cloud WITH prefix='" + prefix + "', SyncDelOp=true",
        "START PIPE p");
  }

  private static void soon(ThrowingRunnable check) {
    await().atMost(PATIENCE).ignoreExceptions().untilAsserted(check);
  }

  private static List<String> column(Sql sql, String query, int index) throws Exception {
    return sql.table(query).rows().stream().map(row -> row.get(index)).toList();
  }

  private static void awaitValues(Sql cloud, String prefix, int edge) {
    List<String> expected = IntStream.range(0, ROWS).mapToObj(row -> value(edge, row)).toList();
    soon(
        () -> {
          assertThat(column(cloud, "SELECT kg FROM " + prefix + ".lab.scale", 1))
              .containsExactly(edge + ".5");
          assertThat(column(cloud, "SELECT t FROM " + prefix + ".line.oven", 1).equals(expected))
              .as("the values below %s", prefix)
              .isTrue();
        });
  }

  private static boolean hasPartialFile(LocalNode receiver) throws IOException {
    return LiveFiles.below(receiver.home()).stream()
        .anyMatch(
            file ->
                file.toString().endsWith(".part") && file.toFile().length() >= BYTES_BEFORE_KILL);
  }

  private static String syncLog(LocalNode node) throws IOException {
    return Files.readString(
        LiveFiles.below(node.home()).stream()
            .filter(file -> file.endsWith("sync.log"))
            .findFirst()
            .orElseThrow());
  }

  @Test
  void everyValueArrivesBelowThePrefixOfItsEdge() throws Exception {
    LocalCluster cloudCluster = CLUSTERS.named("cloud");
    LocalNode cloudNode = cloudCluster.addStandalone();
    cloudNode.start();
    int port = cloudCluster.clientPort(0);
    LocalNode firstNode = standalone("edge1");
    LocalNode secondNode = standalone("edge2");
    try (Sql cloud = Sql.at(cloudNode);
        Sql second = Sql.at(secondNode)) {
      cloud.run("CREATE DATABASE root.fleet");
      for (String user : List.of("edge1", "edge2")) {
        cloud.run("CREATE USER " + user + " 'a-long-password'");
      }
      cloud.run(
          "GRANT USER edge1 PRIVILEGES " + PRIVILEGES + " ON root.site1.**",
          "GRANT USER edge2 PRIVILEGES " + PRIVILEGES + " ON root.fleet.site2.line.oven.rpm");

      sendWithAKillInTheMiddle(firstNode, cloudNode, port);
      awaitValues(cloud, "root.site1", 1);
      assertThat(syncLog(firstNode)).contains("goes on at byte");

      fill(second, 2);
      startPipe(second, port, "edge2", "root.fleet.site2");
      second.run("ALTER PIPESINK cloud (rate_limit_bytes_per_second=0)");
      soon(
          () ->
              assertThat(second.table("SHOW PIPE p DETAILS").rows().toString())
                  .contains("lacks privilege INSERT_TIMESERIES on root.fleet.site2.line.oven.t."));
      assertThat(column(cloud, "SHOW TIMESERIES root.fleet.**", 0)).isEmpty();
      cloud.run("GRANT USER edge2 PRIVILEGES " + PRIVILEGES + " ON root.fleet.site2.**");
      awaitValues(cloud, "root.fleet.site2", 2);
      assertThat(column(second, "VERIFY PIPE p", 7))
          .isNotEmpty()
          .allMatch(note -> note.startsWith("equal"));

      second.run("DELETE DATABASE root.line");
      soon(
          () ->
              assertThat(column(cloud, "SHOW TIMESERIES root.**", 0))
                  .containsExactlyInAnyOrder(
                      "root.site1.line.oven.t",
                      "root.site1.lab.scale.kg",
                      "root.fleet.site2.lab.scale.kg"));
      awaitValues(cloud, "root.site1", 1);
      assertThat(column(cloud, "SHOW DATABASES", 0))
          .containsExactlyInAnyOrder("root.fleet", "root.site1.lab", "root.site1.line");

      assertThat(cloud.table("SHOW PIPES").rows().toString()).contains("root.site1.line");
      try (Sql first = Sql.at(firstNode)) {
        first.run("DROP PIPE p");
      }
      soon(() -> assertThat(cloud.table("SHOW PIPES").rows().toString()).doesNotContain("site1"));
    }
  }

  private static void sendWithAKillInTheMiddle(LocalNode edge, LocalNode cloud, int port)
      throws Exception {
    try (Sql sql = Sql.at(edge)) {
      fill(sql, 1);
      startPipe(sql, port, "edge1", "root.site1");
    }
    await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20)).until(() -> hasPartialFile(cloud));
    edge.kill9();
    edge.start();
    try (Sql sql = Sql.at(edge)) {
      sql.run("ALTER PIPESINK cloud (rate_limit_bytes_per_second=0)");
    }
  }
}

package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Members;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A standalone cloud grows to four nodes while an edge streams a dozen databases to it, and nodes
 * are killed.
 */
@Tag("replicas")
class GrowthIT {
  private static final int DATABASES = 12;
  private static final Duration LONG = Duration.ofMinutes(3);
  private static final String ALL = "SELECT ** FROM root";

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private final AtomicBoolean writing = new AtomicBoolean(true);

  @Test
  void theCloudUsesEveryNodeAndLosesNothing() throws Exception {
    LocalCluster cloud =
        CLUSTERS.named(
            "cloud", Map.of("balancer_enabled", "true", "heartbeat_interval_in_ms", "300"));
    LocalNode first = cloud.addStandalone();
    LocalNode edge = CLUSTERS.named("edge").addStandalone();
    first.start();
    edge.start();
    var writer = new FutureTask<>(() -> write(edge));
    try (Sql atEdge = Sql.at(edge)) {
      atEdge.run(
          "CREATE PIPESINK cloud AS IoTDB (ip='127.0.0.1', port="
              + first.clientAddress().getPort()
              + ")",
          "CREATE PIPE p TO cloud",
          "START PIPE p");
      new Thread(writer, "sensors").start();
      awaitEven(first, List.of(12L), List.of(12L));
      writeCheckpoints(edge, atEdge);

      LocalNode second = cloud.addDataNode();
      LocalNode third = cloud.addDataNode();
      second.start();
      third.start();
      long sessionsFromStart = sessions(edge, "0").count();
      killDuring(first, "MOVE", first);
      awaitEven(first, List.of(4L, 4L, 4L), List.of(4L, 4L, 4L));

      try (Sql sql = Sql.at(first)) {
        sql.run("ALTER DATABASE root.** WITH DATA_REPLICATION_FACTOR=3");
      }
      killDuring(first, "ADD", second);
      awaitEven(first, List.of(12L, 12L, 12L), List.of(4L, 4L, 4L));

      cloud.addDataNode().start();
      killDuring(first, "SPLIT|MOVE", third);
      awaitEven(first, List.of(9L, 9L, 9L, 9L), List.of(3L, 3L, 3L, 3L));

      assertThat(sessions(edge, "0").count()).isPositive().isEqualTo(sessionsFromStart);
      writing.set(false);
      long rows = writer.get();
      List<String> written = atEdge.points(ALL);
      assertThat(written).hasSize((int) rows);
      try (Sql sql = Sql.at(third)) {
        await().atMost(LONG).ignoreExceptions().until(() -> sql.points(ALL).equals(written));
        sql.run("FLUSH");
      }
      await()
          .atMost(LONG)
          .untilAsserted(
              () -> assertThat(checksums(cloud).values()).hasSize(DATABASES).containsOnly(3L));
    } finally {
      writing.set(false);
    }
  }

  private long write(LocalNode edge) throws Exception {
    try (Sql sql = Sql.at(edge)) {
      long rows = 0;
      for (; writing.get(); rows++) {
        sql.run(
            "INSERT INTO root.site%d.d(time, s) VALUES (%d, %d)"
                .formatted(rows % DATABASES, rows, 7 * rows));
        await().pollDelay(Duration.ofMillis(25)).until(() -> true);
      }
      return rows;
    }
  }

  /**
   * Restarts the pipe until every database has resumed from a checkpoint. While rows stream, the
   * first one takes ten seconds, and an earlier kill would make the next session start at 0.
   */
  private static void writeCheckpoints(LocalNode edge, Sql sql) {
    await()
        .atMost(LONG)
        .pollInterval(Duration.ofSeconds(2))
        .until(
            () -> {
              if (sessions(edge, "[1-9]\\d*").distinct().count() == DATABASES) {
                return true;
              }
              sql.run("STOP PIPE p", "START PIPE p");
              return false;
            });
  }

  /** Returns the database of each session whose start position matches a regular expression. */
  private static Stream<String> sessions(LocalNode edge, String start) throws IOException {
    return Pattern.compile("(?m) of (\\S+): connected to .* start at " + start + "$")
        .matcher(Files.readString(edge.home().resolve("logs/standalone/sync.log")))
        .results()
        .map(line -> line.group(1));
  }

  private static void killDuring(LocalNode observer, String actions, LocalNode victim)
      throws Exception {
    try (Sql sql = Sql.at(observer)) {
      await()
          .atMost(LONG)
          .pollInterval(Duration.ofMillis(30))
          .until(
              () ->
                  sql.table("SHOW BALANCER").rows().stream()
                      .anyMatch(
                          row -> row.get(0).matches(actions) && !row.get(1).equals("Planned")));
    }
    victim.kill9();
    victim.start();
  }

  private static void awaitEven(LocalNode node, List<Long> replicas, List<Long> leaders)
      throws Exception {
    try (Sql sql = Sql.at(node)) {
      await()
          .atMost(LONG)
          .pollInterval(Duration.ofMillis(500))
          .ignoreExceptions()
          .untilAsserted(
              () -> {
                assertThat(sql.table("SHOW BALANCER").rows())
                    .singleElement()
                    .extracting(row -> row.get(1))
                    .isEqualTo("Even");
                List<Members.Replica> all = Members.replicas(sql, "root.**");
                assertThat(all).allMatch(replica -> replica.status().equals("Running"));
                assertThat(perNode(all.stream())).containsExactlyElementsOf(replicas);
                assertThat(perNode(all.stream().filter(Members.Replica::leads)))
                    .containsExactlyElementsOf(leaders);
              });
    }
  }

  private static Collection<Long> perNode(Stream<Members.Replica> replicas) {
    return replicas
        .collect(Collectors.groupingBy(Members.Replica::node, Collectors.counting()))
        .values();
  }

  /** Returns how many nodes print each line of {@code checksums}. */
  private static Map<String, Long> checksums(LocalCluster cluster) throws Exception {
    Map<String, Long> lines = new HashMap<>();
    for (LocalNode node : cluster.dataNodes()) {
      node.maintain("checksums")
          .lines()
          .filter(line -> line.contains(" points "))
          .forEach(line -> lines.merge(line, 1L, Long::sum));
    }
    return lines;
  }
}

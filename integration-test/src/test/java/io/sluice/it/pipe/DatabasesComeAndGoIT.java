package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.status.StatusCode;
import io.sluice.it.Members;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Databases are created, written and dropped at an edge while nodes of both clusters are killed and
 * suspended. Afterwards both ends have the same rows; a database that was dropped at the edge is
 * empty at the cloud, which other edges may write to.
 */
@Tag("long")
@Tag("pipes")
class DatabasesComeAndGoIT {
  private static final Duration PATIENCE = Duration.ofSeconds(240);
  private static final int WRITERS = 4;
  private static final int ROWS = 20;

  /** Duration of the faults. The seed below determines them. */
  private static final int SECONDS = Integer.getInteger("sluice.seconds", 60);

  private static final long SEED = Long.getLong("sluice.seed", 1);

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalCluster edge;
  private static LocalCluster cloud;

  private final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);

  @BeforeAll
  static void start() throws Exception {
    edge = CLUSTERS.named("edge").start(1, 1);
    cloud = CLUSTERS.named("cloud", Map.of("data_replication_factor", "3")).start(3, 3);
    try (Sql sender = Sql.at(edge.clientPort(0));
        Sql receiver = Sql.at(cloud.clientPort(0))) {
      Members.awaitRunning(cloud, receiver);
      sender.run(
          "CREATE PIPESINK s AS IoTDB (ip='127.0.0.1',port=" + cloud.clientPort(0) + ")",
          "CREATE PIPE p TO s WITH SyncDelOp=true",
          "START PIPE p");
    }
  }

  /**
   * A client that retries until it gets an answer, so that everything it wrote must be there
   * afterwards.
   */
  private final class Writer {
    private final int number;
    private final Random random;

    /** Databases that must exist. */
    private final Set<String> live = new TreeSet<>();

    Writer(int number) {
      this.number = number;
      this.random = new Random(SEED * 31 + number);
    }

    Set<String> run() {
      for (int i = 0; System.nanoTime() < endNs; i++) {
        String database = "root.w" + number + "_" + i;
        until("CREATE DATABASE " + database, StatusCode.DATABASE_ALREADY_EXISTS);
        for (int time = 0; time < ROWS; time++) {
          until(
              "insert into " + database + ".d(timestamp,s) values(" + time + "," + i + ")",
              StatusCode.SUCCESS);
        }
        live.add(database);
        if (random.nextInt(3) == 0) {
          String gone = new ArrayList<>(live).get(random.nextInt(live.size()));
          until("DELETE DATABASE " + gone, StatusCode.DATABASE_NOT_EXIST);
          live.remove(gone);
        }
      }
      return live;
    }

    /**
     * @param done the error code that shows that an earlier attempt took effect
     */
    private void until(String statement, int done) {
      await()
          .atMost(PATIENCE)
          .ignoreException(IoTDBConnectionException.class)
          .until(
              () -> {
                try (Sql sql = Sql.at(edge.clientPort(0))) {
                  sql.run(statement);
                  return true;
                } catch (StatementExecutionException e) {
                  return e.getStatusCode() == done;
                }
              });
    }
  }

  private void disturb() throws Exception {
    Random random = new Random(SEED);
    List<LocalNode> nodes = new ArrayList<>(cloud.nodes());
    nodes.addAll(edge.dataNodes());
    while (System.nanoTime() < endNs) {
      LocalNode node = nodes.get(random.nextInt(nodes.size()));
      boolean kill = random.nextBoolean();
      if (kill) {
        node.kill9();
      } else {
        node.pause();
      }
      pass(random.nextInt(6_000));
      if (kill) {
        node.start();
      } else {
        node.resume();
      }
      pass(random.nextInt(3_000));
    }
  }

  private static void pass(int ms) {
    await().pollDelay(Duration.ofMillis(ms)).until(() -> true);
  }

  private static Map<String, String> rows(LocalNode node) throws Exception {
    Map<String, String> all = new TreeMap<>();
    try (Sql sql = Sql.at(node)) {
      for (List<String> row : sql.table("SHOW DATABASES").rows()) {
        List<List<String>> rows = sql.table("select s from " + row.get(0) + ".d").rows();
        if (!rows.isEmpty()) {
          all.put(row.get(0), rows.toString());
        }
      }
    }
    return all;
  }

  @Test
  void bothEndsHaveTheSameRowsAfterwards() throws Exception {
    List<CompletableFuture<Set<String>>> writers = new ArrayList<>();
    for (int i = 0; i < WRITERS; i++) {
      writers.add(CompletableFuture.supplyAsync(new Writer(i)::run));
    }
    disturb();
    Set<String> live = new TreeSet<>();
    for (CompletableFuture<Set<String>> writer : writers) {
      live.addAll(writer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }
    Map<String, String> written = rows(edge.dataNodes().get(0));
    assertThat(written.keySet()).isEqualTo(live).isNotEmpty();
    assertThat(written.values()).allMatch(rows -> rows.split("], \\[").length == ROWS);
    for (LocalNode node : cloud.dataNodes()) {
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(rows(node)).as("seed " + SEED).isEqualTo(written));
    }
  }
}

package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Templates used by writes through several DataNodes. */
@Tag("queries")
class TemplatesIT {
  private static final int DEVICES = 100;
  private static final int ADDED = 20;

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = CLUSTERS.named("templates").start(1, 2);
  }

  private static List<List<String>> series(Sql at, String device) throws Exception {
    Sql.Table all = at.table("SHOW TIMESERIES " + device + ".*");
    return all.rows().stream()
        .map(
            row ->
                List.of(
                    all.value(row, "Timeseries"),
                    all.value(row, "DataType"),
                    all.value(row, "Encoding"),
                    all.value(row, "Compression")))
        .toList();
  }

  @Test
  void aTemplateHoldsAtEveryNodeAtOnceAndAfterARestart() throws Exception {
    try (Sql here = Sql.at(cluster.clientPort(0));
        Sql there = Sql.at(cluster.clientPort(1))) {
      here.run(
          "CREATE DATABASE root.pumps",
          "CREATE SCHEMA TEMPLATE pump (speed INT32 ENCODING=PLAIN COMPRESSOR=LZ4, state TEXT)",
          "SET SCHEMA TEMPLATE pump TO root.pumps");
      there.run("INSERT INTO root.pumps.p1(time,speed) VALUES (1,5)");
      assertThat(series(here, "root.pumps.p1"))
          .containsExactly(
              List.of("root.pumps.p1.speed", "INT32", "PLAIN", "LZ4"),
              List.of("root.pumps.p1.state", "TEXT", "PLAIN", "SNAPPY"));
      there.run("ALTER SCHEMA TEMPLATE pump ADD (load DOUBLE)");
      here.run("INSERT INTO root.pumps.p2(time,state) VALUES (1,'on')");
      assertThat(series(there, "root.pumps.p2")).hasSize(3);
      assertThat(series(here, "root.pumps.p1")).hasSize(3);
    }
    for (LocalNode node : cluster.nodes()) {
      node.kill9();
    }
    for (LocalNode node : cluster.nodes()) {
      node.begin();
    }
    for (LocalNode node : cluster.nodes()) {
      node.awaitReady();
    }
    try (Sql sql = Sql.at(cluster.clientPort(1))) {
      sql.run("INSERT INTO root.pumps.p3(time,speed) VALUES (1,5)");
      assertThat(series(sql, "root.pumps.p3")).hasSize(3);
      assertThat(sql.table("SHOW PATHS USING SCHEMA TEMPLATE pump").rows())
          .containsExactly(
              List.of("root.pumps.p1"), List.of("root.pumps.p2"), List.of("root.pumps.p3"));
    }
  }

  @Test
  void devicesThatBeginWhileTheirTemplateGrowsHaveAllItsSeries() throws Exception {
    try (Sql here = Sql.at(cluster.clientPort(0));
        Sql there = Sql.at(cluster.clientPort(1))) {
      here.run(
          "CREATE DATABASE root.fans",
          "CREATE SCHEMA TEMPLATE fan (s INT32)",
          "SET SCHEMA TEMPLATE fan TO root.fans");
      CompletableFuture<Void> begun =
          CompletableFuture.runAsync(
              () -> {
                try {
                  for (int i = 0; i < DEVICES; i++) {
                    there.run("INSERT INTO root.fans.f" + i + "(time,s) VALUES (1,1)");
                  }
                } catch (Exception e) {
                  throw new IllegalStateException(e);
                }
              });
      for (int i = 0; i < ADDED; i++) {
        here.run("ALTER SCHEMA TEMPLATE fan ADD (s" + i + " INT32)");
      }
      begun.join();
      assertThat(here.table("COUNT TIMESERIES root.fans.**").rows())
          .containsExactly(List.of(Integer.toString(DEVICES * (1 + ADDED))));
    }
  }
}

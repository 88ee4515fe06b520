package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.Patience;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node builds rollups without being asked, and answers the same from them as from the points. */
@Tag("queries")
class RollupsIT {
  private static final String CHART =
      "SELECT max_value(%1$s), sum(%1$s), counter_increase(%1$s), time_integral(%1$s, 'method'='step')"
          + " FROM root.plant.oven GROUP BY ([0, 400000000), 3h)";

  private static final String HELD_CHART =
      "SELECT min_value(%1$s), counter_increase(%1$s), time_integral(%1$s), coverage(%1$s)"
          + " FROM root.plant.oven HOLD GROUP BY ([0, 400000000), 3h)";

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @Test
  void aChartSurvivesCorrectionsAndTheDamageOfItsRollup() throws Exception {
    LocalNode node = CLUSTERS.named("rollups").start(1, 1).dataNodes().get(0);
    try (Sql sql = Sql.at(node)) {
      fill(sql);
      Patience.await().ignoreExceptions().until(() -> !rollups(node).isEmpty());
      checkChart(sql);
      sql.run("DELETE FROM root.plant.oven.s WHERE time >= 20000000 AND time < 20060000");
      sql.run("INSERT INTO root.plant.oven(time, s) VALUES (50000001, 1000000)");
      checkChart(sql);
    }
    node.kill9();
    Path damaged = rollups(node).get(0);
    Files.write(damaged, new byte[100], StandardOpenOption.WRITE);
    node.start();
    try (Sql sql = Sql.at(node)) {
      checkChart(sql);
      // Only a query that reads the rollup can find this damage.
      Patience.await()
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(rollups(node)).hasSize(1).doesNotContain(damaged));
      checkChart(sql);
    }
  }

  private static void fill(Sql sql) throws Exception {
    var random = new Random(1);
    sql.run(
        "CREATE TIMESERIES root.plant.oven.s WITH DATATYPE=INT64, ENCODING=PLAIN, COMPRESSOR=UNCOMPRESSED");
    for (long start = 0; start < 150_000; start += 10_000) {
      sql.run(
          LongStream.range(start, start + 10_000)
              .mapToObj(row -> "(" + row * 2_000 + "," + random.nextInt(1_000) + ")")
              .collect(
                  Collectors.joining(",", "INSERT INTO root.plant.oven(time, s) VALUES ", "")));
    }
    sql.run("INSERT INTO root.plant(time, @online) VALUES (70000001, false), (90000001, true)");
    sql.run("FLUSH");
  }

  private static void checkChart(Sql sql) throws Exception {
    assertThat(sql.table(CHART.formatted("s")).rows())
        .hasSize(38)
        .isEqualTo(sql.table(CHART.formatted("abs(s)")).rows());
    assertThat(sql.table(HELD_CHART.formatted("s")).rows())
        .hasSize(38)
        .isEqualTo(sql.table(HELD_CHART.formatted("abs(s)")).rows());
  }

  private static List<Path> rollups(LocalNode node) throws IOException {
    try (Stream<Path> files = Files.walk(node.home().resolve("data"))) {
      return files.filter(file -> file.toString().endsWith(".rollup")).toList();
    }
  }
}

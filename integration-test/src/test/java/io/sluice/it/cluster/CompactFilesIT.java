package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.Patience;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The layout of compact files does not show in the schema of a receiver, or after LOAD. */
@Tag("storage")
class CompactFilesIT {
  private static final int ROWS = 6_000;

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @TempDir Path rescue;

  @Test
  void aPipeAndLoadKeepThePointsAndTheSchema() throws Exception {
    LocalNode edge = standalone("compact-edge");
    LocalNode cloud = standalone("compact-cloud");
    try (Sql from = Sql.at(edge);
        Sql to = Sql.at(cloud)) {
      fill(from);
      Path file = onlyFile(edge);
      assertThat(Files.size(file)).as("with one column of timestamps").isLessThan(ROWS);
      List<?> expected = contents(from);

      from.run(
          "CREATE PIPESINK cloud AS IoTDB (ip='127.0.0.1', port=" + cloud.port("dn_rpc_port") + ")",
          "CREATE PIPE p TO cloud",
          "START PIPE p");
      Patience.await()
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(contents(to)).isEqualTo(expected));

      Files.copy(file, rescue.resolve("copy.tsfile"));
      from.run("DROP PIPE p", "DELETE DATABASE root.plant", "LOAD '" + rescue + "'");
      assertThat(contents(from)).isEqualTo(expected);
    }
  }

  private static LocalNode standalone(String name) throws Exception {
    LocalNode node = CLUSTERS.named(name).addStandalone();
    node.start();
    return node;
  }

  private static void fill(Sql sql) throws Exception {
    var random = new Random(1);
    sql.run(
        "CREATE TIMESERIES root.plant.oven.state WITH DATATYPE=INT32, ENCODING=RLE, COMPRESSOR=LZ4",
        LongStream.range(0, ROWS)
            .mapToObj(
                row ->
                    "(%s,192,%s,true)"
                        .formatted(row * 1_000 + random.nextInt(7), row == 77 ? "-0.0" : "72.5"))
            .collect(
                Collectors.joining(
                    ",", "INSERT INTO root.plant.oven(time, state, celsius, lit) VALUES ", "")),
        "FLUSH");
  }

  private static List<?> contents(Sql sql) throws Exception {
    return List.of(
        sql.table("SHOW DEVICES root.plant.**").rows(),
        sql.table("SHOW TIMESERIES root.plant.**").rows(),
        sql.table("SELECT * FROM root.plant.oven").rows());
  }

  private static Path onlyFile(LocalNode node) throws IOException {
    try (Stream<Path> files = Files.walk(node.home().resolve("data"))) {
      return files.filter(file -> file.toString().endsWith(".tsfile")).findFirst().orElseThrow();
    }
  }
}

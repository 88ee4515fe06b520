package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Build;
import io.sluice.it.ExternalProgram;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.it.pipe.JoinableCloud;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.Programs;
import io.sluice.tools.local.ScratchFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs a joined edge on each platform that the manual lists, with a cloud on this one. */
@Tag("cluster")
@Tag("long")
class PlatformsIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  /** Under qemu-user, a 32-bit program cannot list a directory of ext4. */
  private static final Path TMPFS = Path.of("/dev/shm");

  /** A chunk of 128 rows or more gets zstd, and a smaller one gets the compressor of its series. */
  private static final int LARGE_CHUNK_ROWS = 300;

  private static final int ROWS = LARGE_CHUNK_ROWS + 100;

  private static JoinableCloud cloud;

  @BeforeAll
  static void startCloud() throws Exception {
    LocalNode node = CLUSTERS.named("cloud").addStandalone();
    node.start();
    cloud = JoinableCloud.create(node, "127.0.0.1");
  }

  @ParameterizedTest
  @EnumSource(names = {"JAVA_21", "JAVA_25", "JAVA_ARM64", "JAVA_ARMHF"})
  void anEdgeWritesFlushesAndSends(ExternalProgram java) throws Exception {
    ExternalProgram.assumeInstalled(java);
    String name = java.name().toLowerCase(Locale.ROOT);
    try (var directory = new ScratchFolder(TMPFS, "sluice-" + name);
        var cluster =
            new LocalCluster(name, directory.path(), launcher(java, directory.path()), Map.of())) {
      LocalNode edge = cluster.addStandalone();
      edge.start();
      try (Sql sql = Sql.at(edge)) {
        sql.run("CREATE TIMESERIES root.plant.pump.snappy WITH DATATYPE=INT64, COMPRESSOR=SNAPPY");
        sql.run("CREATE TIMESERIES root.plant.pump.lz4 WITH DATATYPE=DOUBLE, COMPRESSOR=LZ4");
        sql.run(insert(0, LARGE_CHUNK_ROWS), "FLUSH", insert(LARGE_CHUNK_ROWS, ROWS - 20), "FLUSH");
        sql.run(insert(ROWS - 20, ROWS - 10));
      }
      assertThat(edge.tsFiles()).isNotEmpty();
      edge.kill9();
      edge.start();

      edge.maintain("join", cloud.address(), cloud.token("uses=1"), "--name", name);
      try (Sql sql = Sql.at(edge)) {
        sql.run(insert(ROWS - 10, ROWS));
        assertThat(sql.table("SELECT snappy, lz4 FROM root.plant.pump").rows())
            .isEqualTo(rows(0, ROWS));
      }
      String query = "SELECT snappy, lz4 FROM root." + name + ".plant.pump";
      await()
          .atMost(Duration.ofMinutes(3))
          .untilAsserted(() -> assertThat(cloud.table(query).rows()).isEqualTo(rows(0, ROWS)));
    }
  }

  private static LocalNode.Launcher launcher(ExternalProgram java, Path directory)
      throws Exception {
    Path home = java.path().getParent().getParent();
    Programs.run(
        "cp",
        "-a",
        Build.environment().get("SLUICE_LIBRARIES"),
        home.toString(),
        directory.toString());
    return Build.launcher()
        .with(
            Map.of(
                "JAVA_HOME", directory.resolve(home.getFileName()).toString(),
                "SLUICE_LIBRARIES", directory.resolve("lib").toString()));
  }

  private static String insert(int from, int to) {
    return rows(from, to).stream()
        .map(row -> "(" + String.join(", ", row) + ")")
        .collect(
            Collectors.joining(", ", "INSERT INTO root.plant.pump(time, snappy, lz4) VALUES ", ""));
  }

  private static List<List<String>> rows(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(
            time ->
                List.of(Integer.toString(time), Long.toString((1L << 40) + time % 7), time + ".25"))
        .toList();
  }
}

package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.core.ThrowingRunnable;

/** Data directories that released versions wrote; {@code docs/formats/README.md} describes them. */
final class ReleasedData {
  private ReleasedData() {}

  /** Starts a standalone node of this build on the data in an archive among the resources. */
  static LocalNode start(TestClusters clusters, String resource) throws Exception {
    LocalNode node = clusters.named("defaultCluster").addStandalone();
    unpack(resource, node.home());
    node.start();
    return node;
  }

  /** Extracts an archive among the resources into a directory. */
  static void unpack(String resource, Path directory) throws Exception {
    Path archive = Files.createDirectories(directory).resolve(resource);
    try (InputStream in = ReleasedData.class.getResourceAsStream(resource)) {
      Files.copy(in, archive);
    }
    Process tar =
        new ProcessBuilder("tar", "xzf", archive.toString(), "-C", directory.toString())
            .inheritIO()
            .start();
    assertThat(tar.waitFor()).isZero();
  }

  static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(90)).ignoreExceptions().untilAsserted(assertion);
  }

  /**
   * Returns all points by series, each as {@code time=value} with its time relative to an origin.
   */
  static Map<String, String> points(Sql sql, long origin) throws Exception {
    Map<String, String> series = new TreeMap<>();
    List<String[]> points =
        sql.points("SELECT ** FROM root").stream()
            .map(point -> point.split(" ", 4))
            .sorted(Comparator.comparingLong(fields -> Long.parseLong(fields[1])))
            .toList();
    for (String[] fields : points) {
      long time = Long.parseLong(fields[1]) - origin;
      series.merge(fields[0], time + "=" + fields[3], (earlier, later) -> earlier + " " + later);
    }
    return series;
  }
}

package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What the other accounts of a machine can read of a node. */
@Tag("cluster")
class PrivateFilesIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @Test
  void dataLogsAndPasswordsOfNewAndUpgradedNodesArePrivate(@TempDir Path disk) throws Exception {
    LocalNode node = CLUSTERS.named("edge").addStandalone();
    Path home = node.home();
    node.set("dn_data_dirs", "data/datanode/data," + disk.resolve("sluice"));
    node.start();
    try (Sql sql = Sql.at(node)) {
      sql.run("INSERT INTO root.plant.pump(time, flow) VALUES (1, 21.5)", "FLUSH");
    }
    node.stop();
    List<Path> trees =
        List.of(
            home.resolve("data"),
            home.resolve("run"),
            home.resolve("logs/standalone"),
            disk.resolve("sluice"));
    for (Path tree : trees) {
      assertThat(below(tree)).allSatisfy(path -> assertThat(mode(path)).endsWith("------"));
    }

    // Version 0.6.0 created its files with the usual umask.
    for (Path tree : List.of(home, disk)) {
      for (Path path : below(tree)) {
        Files.setPosixFilePermissions(
            path,
            PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwxr-xr-x" : "rw-r--r--"));
      }
    }
    node.start();
    for (Path tree : trees) {
      assertThat(readableByOthers(tree)).isEmpty();
    }
    assertThat(mode(home)).as("it can be the installation").isEqualTo("rwxr-xr-x");

    Path common = home.resolve("conf/iotdb-common.properties");
    assertThat(readableByOthers(home.resolve("conf"))).contains(common);
    node.set("mqtt_broker_password", "hush");
    try (Sql sql = Sql.at(node)) {
      sql.run("LOAD CONFIGURATION");
    }
    assertThat(readableByOthers(home.resolve("conf")))
        .contains(home.resolve("conf/iotdb-datanode.properties"))
        .doesNotContain(common);
    node.stop();
  }

  private static List<Path> below(Path tree) throws IOException {
    try (Stream<Path> paths = Files.walk(tree)) {
      return paths.toList();
    }
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  private static List<Path> readableByOthers(Path path) throws IOException {
    if (mode(path).endsWith("------")) {
      return List.of();
    } else if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    List<Path> files = new ArrayList<>();
    try (Stream<Path> entries = Files.list(path)) {
      for (Path entry : entries.toList()) {
        files.addAll(readableByOthers(entry));
      }
    }
    return List.copyOf(files);
  }
}

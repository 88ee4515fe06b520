package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Build;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The release archive runs from any folder, with the nodes' data in another one. */
@Tag("cluster")
class ReleaseIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @TempDir static Path folder;
  private static Path archive;
  private static Path unpacked;

  private static String run(Path workingFolder, String... command)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.directory(workingFolder.toFile()).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    String printed = new String(process.getInputStream().readAllBytes()).strip();
    assertThat(process.waitFor()).as(printed).isZero();
    return printed;
  }

  private static int checkedStatus(Path script, String home)
      throws IOException, InterruptedException {
    return new ProcessBuilder(script.toString(), "status", "--check", "--home", home)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  @BeforeAll
  static void unpack() throws Exception {
    try (Stream<Path> files = Files.list(Build.root().resolve("docker/target"))) {
      archive = files.filter(file -> file.toString().endsWith(".tar.gz")).findFirst().orElseThrow();
    }
    run(folder, "tar", "xzf", archive.toString());
    unpacked = folder.resolve(archive.getFileName().toString().replace(".tar.gz", ""));
  }

  @Test
  void itsChecksumIsBesideIt() throws Exception {
    byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(archive));
    assertThat(Path.of(archive + ".sha256"))
        .hasContent(HexFormat.of().formatHex(digest) + "  " + archive.getFileName());
  }

  /** Messages name them, and who repairs a machine may have no network. */
  @Test
  void itHoldsItsDocs() {
    assertThat(unpacked.resolve("README.md")).exists();
    assertThat(unpacked.resolve("docs/operate/nodes.md")).exists();
    assertThat(unpacked.resolve("docs/examples/cloud-conf/iotdb-datanode.properties")).exists();
  }

  @Test
  void itHoldsTheLicensesOfWhatItBundles() throws Exception {
    assertThat(unpacked.resolve("LICENSE")).content().contains("Apache License");
    assertThat(unpacked.resolve("NOTICE")).exists();
    for (Map.Entry<String, String> list :
        Map.of("server", "ratis-server", "cli", "jline").entrySet()) {
      assertThat(unpacked.resolve("licenses/" + list.getKey() + ".txt"))
          .content()
          .contains(list.getValue());
    }
  }

  @Test
  void itsNodesAreSeenAndStoppedHoweverTheyWereStarted() throws Exception {
    Path script = unpacked.resolve("sluice");
    LocalCluster cluster = CLUSTERS.startedBy(script, unpacked.resolve("conf")).start(1, 1);
    LocalNode dataNode = cluster.dataNodes().get(0);
    String home = dataNode.home().toString();
    try (Sql sql = Sql.at(cluster.clientPort(0))) {
      Sql.Table version = sql.table("SHOW VERSION");
      assertThat(run(folder, script.toString(), "--version"))
          .isEqualTo("Sluice " + version.only("Version") + " (" + version.only("BuildInfo") + ")");
    }
    assertThat(run(folder, script.toString(), "status", "--home", home))
        .isEqualTo("datanode runs (pid " + dataNode.pid() + ")");
    assertThat(checkedStatus(script, home)).isZero();
    assertThat(run(folder, script.toString(), "stop", "--home", home))
        .isEqualTo("datanode stopped");
    assertThat(dataNode.alive()).isFalse();
    dataNode.start();
    dataNode.stop();
    assertThat(run(folder, script.toString(), "status", "--home", home))
        .isEqualTo("no node runs below " + home + "; --home DIR looks elsewhere");
    assertThat(checkedStatus(script, home)).isEqualTo(3);
    dataNode.start();
    dataNode.kill9();
    assertThat(run(folder, script.toString(), "status", "--home", home))
        .contains("datanode is gone without having been stopped");
    assertThat(checkedStatus(script, home)).isEqualTo(1);
  }
}

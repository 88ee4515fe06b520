package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sluice.common.Patience;
import io.sluice.common.file.DurableFiles;
import io.sluice.it.Build;
import io.sluice.it.LiveFiles;
import io.sluice.it.Meters;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The procedures of {@code docs/operate/recovery.md} that concern the metadata. */
@Tag("storage")
class RecoveryIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @Test
  void olderMetadataIsRejectedUntilAcceptedAndItsPasswordCanBeReset() throws Exception {
    LocalCluster cluster = CLUSTERS.named("restored").start(1, 1);
    LocalNode configNode = cluster.configNodes().get(0);
    LocalNode dataNode = cluster.dataNodes().get(0);
    Path metadata = configNode.home().resolve("data");
    Path backup = CLUSTERS.folder().resolve("backup");
    try (Sql sql = Sql.at(dataNode)) {
      sql.run("INSERT INTO root.early.d(time,s) VALUES (1,1)", "SET TTL TO root.early 1d");
      configNode.pause();
      copy(metadata, backup);
      configNode.resume();
      sql.run("UNSET TTL TO root.early", "FLUSH");
      sql.run("INSERT INTO root.late.d(time,s) VALUES (1,1)");
    }

    configNode.stop();
    DurableFiles.deleteTree(metadata);
    copy(backup, metadata);
    configNode.start();
    Patience.await().until(() -> !dataNode.alive());
    assertThatIOException().isThrownBy(dataNode::start).withMessageContaining("is older than");

    configNode.stop();
    resetPassword(configNode, "new secret");
    Files.delete(dataNode.home().resolve("data/datanode/system/metadata-versions"));
    dataNode.set("dn_clock_steady_time_in_ms", "0");
    configNode.start();
    dataNode.start();

    try (Sql sql = Sql.as("root", "new secret", dataNode)) {
      assertThat(sql.table("SELECT s FROM root.*.d").columns()).contains("root.early.d.s");
      Patience.await().until(() -> sql.table("SHOW PROBLEMS").toString().contains("TTL_REVERTED"));
      Patience.await().during(Duration.ofSeconds(5)).until(() -> !dataNode.tsFiles().isEmpty());
      sql.run("UNSET TTL TO root.early");
      assertThat(sql.points("SELECT s FROM root.early.d")).hasSize(1);
      Patience.await().until(() -> !sql.table("SHOW PROBLEMS").toString().contains("TTL_REVERTED"));
    }
    int metricsPort = dataNode.port("dn_metric_prometheus_reporter_port");
    Patience.await().until(() -> Meters.at(metricsPort).sum("sluice_unknown_regions") == 1);
    assertThat(dataNode.home().resolve("logs/datanode/node.log"))
        .content()
        .contains("of database root.late is on disk");
  }

  @Test
  void aMissingDataDirectoryIsReportedWithItsRemedy() throws Exception {
    LocalNode node = CLUSTERS.named("unmounted").addStandalone();
    node.start();
    try (Sql sql = Sql.at(node)) {
      sql.run("INSERT INTO root.a.d(time,s) VALUES (1,1)");
    }
    node.stop();
    DurableFiles.deleteTree(node.home().resolve("data/datanode/data"));
    node.start();

    try (Sql sql = Sql.at(node)) {
      Patience.await()
          .untilAsserted(
              () -> assertThat(sql.table("SHOW REGIONS").only("Message")).contains("mounted"));
      assertThat(sql.refusal("INSERT INTO root.a.d(time,s) VALUES (2,1)")).contains("mounted");
    }
  }

  private static void resetPassword(LocalNode node, String password) throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(
            Build.root().resolve("sluice").toString(),
            "reset-password",
            "--home",
            node.home().toString());
    command.environment().putAll(Build.environment());
    Process process = command.redirectErrorStream(true).start();
    try (OutputStream input = process.getOutputStream()) {
      input.write((password + "\n").getBytes(StandardCharsets.UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  private static void copy(Path from, Path to) throws IOException {
    for (Path file : LiveFiles.below(from)) {
      Path target = to.resolve(from.relativize(file));
      Files.createDirectories(target.getParent());
      Files.copy(file, target);
    }
  }
}

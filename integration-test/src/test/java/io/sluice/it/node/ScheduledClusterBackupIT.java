package io.sluice.it.node;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Backs up a standalone node that has grown into a cluster, and restores all of it from a
 * directory.
 */
@Tag("storage")
class ScheduledClusterBackupIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @Test
  void aBackupWaitsForEveryNodeAndRestoresThemAll() throws Exception {
    String target = CLUSTERS.folder().resolve("target").toString();
    String key = CLUSTERS.folder().resolve("backup.key").toString();
    LocalCluster cluster = CLUSTERS.named("cloud", Map.of("backup_key_file", key));
    LocalNode first = cluster.addStandalone();
    first.start();
    LocalNode second = cluster.addDataNode();
    second.start();
    try (Sql sql = Sql.at(first)) {
      assertThat(sql.refusal("START BACKUP")).contains("backup_target is not set");
      sql.run(
          "CREATE DATABASE root.a WITH DATA_REPLICATION_FACTOR=2",
          "INSERT INTO root.a.d(time, v) VALUES (1, 1)",
          "SET CONFIGURATION 'backup_target'='" + target + "'");
      awaitStatus(sql, "Message", "sluice backup --init");
      first.maintain("backup", "--init");
      awaitStatus(sql, "State", "OK");
      assertThat(Long.parseLong(sql.table("SHOW BACKUP").only("MonthRequests")))
          .isGreaterThan(10)
          .isEqualTo(Long.parseLong(sql.table("SHOW BACKUP").only("Requests")));

      sql.run("INSERT INTO root.a.d(time, v) VALUES (2, 2)");
      second.kill9();
      sql.run("START BACKUP");
      awaitStatus(sql, "Message", "DataNode 2 does not answer");
      second.start();
      awaitStatus(sql, "LastBackup", "2");
    }

    List<LocalNode> nodes = List.of(first, second);
    for (LocalNode node : nodes) {
      node.kill9();
      DurableFiles.deleteTree(node.home());
      node.maintain(
          "restore", "--from", target, "--key-file", key, "--node=" + (nodes.indexOf(node) + 1));
    }
    first.maintain("backup", "--take-over");
    first.begin();
    second.start();
    first.awaitReady();
    try (Sql sql = Sql.at(second)) {
      awaitStatus(sql, "LastBackup", "3");
      assertThat(sql.points("SELECT v FROM root.a.d")).hasSize(2);

      sql.run("FLUSH");
      await().until(() -> !first.tsFiles().isEmpty() && !second.tsFiles().isEmpty());
      for (LocalNode node : nodes) {
        for (Path file : node.tsFiles()) {
          Files.write(file, new byte[(int) Files.size(file)]);
        }
      }
      sql.run("START BACKUP");
      awaitStatus(sql, "Message", "are corrupt, so the edges keep their points");

      Path inHome = first.home().resolve("acme");
      sql.run("SET CONFIGURATION 'backup_target'='" + inHome + "'");
      assertThat(sql.table("SHOW BACKUP").only("State")).isNotEqualTo("OK");
      first.maintain("backup", "--init");
      awaitStatus(sql, "Message", "inside the home directory");
      await().until(() -> sql.table("SHOW PROBLEMS").toString().contains("BACKUP_IN_HOME"));

      sql.run("SET CONFIGURATION 'backup_target'='' ON 0");
      awaitStatus(sql, "Message", "not on the leading ConfigNode");
      sql.run("SET CONFIGURATION 'backup_target'=''");
      awaitStatus(sql, "State", "OFF");
    }
  }

  private static void awaitStatus(Sql sql, String column, String text) {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(sql.table("SHOW BACKUP").only(column)).contains(text));
  }
}

package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.UuidDirectories;
import io.sluice.it.Members;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A DataNode with two data directories. */
@Tag("replicas")
class SeveralDisksIT {
  private static final Duration LONG = Duration.ofMinutes(2);
  private static final String ALL = "SELECT ** FROM root";

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static void write(Sql sql, long time) throws Exception {
    for (int device = 0; device < 8; device++) {
      sql.run("INSERT INTO root.a.d%d(time, s) VALUES (%d, %d)".formatted(device, time, device));
    }
  }

  private static List<UUID> logsIn(LocalNode node, String disk) throws IOException {
    return UuidDirectories.in(node.home().resolve(disk).resolve("regions"));
  }

  @Test
  void bothDirectoriesAreUsedAndBackedUp() throws Exception {
    LocalNode node =
        CLUSTERS.named("single", Map.of("dn_data_dirs", "data/one, data/two")).addStandalone();
    node.start();
    List<String> written;
    try (Sql sql = Sql.at(node)) {
      sql.run("CREATE DATABASE root.a WITH DATA_REGION_GROUP_NUM=4");
      write(sql, 1);
      sql.run("FLUSH");
      write(sql, 2);
      written = sql.points(ALL);
      assertThat(Members.replicas(sql, "root.a")).hasSize(4);
    }
    assertThat(logsIn(node, "data/one")).hasSize(1);
    assertThat(logsIn(node, "data/two")).hasSize(1);
    String backup = CLUSTERS.folder().resolve("backup").toString();
    node.maintain("backup", "--to", backup);
    node.kill9();
    DurableFiles.deleteTree(node.home().resolve("data"));

    node.maintain("restore", "--from", backup);
    node.start();

    try (Sql sql = Sql.at(node)) {
      assertThat(sql.points(ALL)).hasSize(16).isEqualTo(written);
    }
    node.kill9();
  }

  @Test
  void theReplicasOfAFailedDiskAreRebuiltOnTheOtherOne() throws Exception {
    LocalCluster cluster =
        CLUSTERS
            .named(
                "pair", Map.of("dn_data_dirs", "data/one,data/two", "data_replication_factor", "2"))
            .start(1, 2);
    LocalNode node = cluster.dataNodes().get(1);
    try (Sql sql = Sql.at(cluster.dataNodes().get(0))) {
      Members.awaitRunning(cluster, sql);
      sql.run("CREATE DATABASE root.a WITH DATA_REGION_GROUP_NUM=4");
      write(sql, 1);
      sql.run("FLUSH");
      assertThat(logsIn(node, "data/two")).hasSize(2);

      Files.move(node.home().resolve("data/two"), node.home().resolve("unplugged"));
      Files.writeString(node.home().resolve("data/two"), "no directory can be created here");

      await().atMost(LONG).until(() -> logsIn(node, "data/one").size() == 4);
      await().atMost(LONG).ignoreExceptions().untilAsserted(() -> write(sql, 2));
      node.kill9();
      node.start();
      await().atMost(LONG).ignoreExceptions().untilAsserted(() -> sql.run("FLUSH"));
      await()
          .atMost(LONG)
          .untilAsserted(
              () ->
                  assertThat(node.maintain("checksums"))
                      .contains(" points ")
                      .isEqualTo(cluster.dataNodes().get(0).maintain("checksums")));
      assertThat(sql.points(ALL)).hasSize(16);
    }
  }
}

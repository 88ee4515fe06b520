package io.sluice.it.node;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Backs up three ConfigNodes and three replicas while nodes fail, and restores them elsewhere. */
@Tag("storage")
class ClusterRestoreIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private final Path target = CLUSTERS.folder().resolve("target");
  private final String key = CLUSTERS.folder().resolve("backup.key").toString();

  @Test
  void aBackupOfAQuorumReturnsOnOtherAddressesAndAsOneNode() throws Exception {
    LocalCluster cluster =
        CLUSTERS
            .named("cloud", Map.of("backup_key_file", key, "data_replication_factor", "3"))
            .start(3, 3);
    backUpWhileNodesFail(cluster);
    for (LocalNode node : cluster.nodes()) {
      node.kill9();
    }
    deleteLargestChunk();

    restoreOnOtherAddresses(cluster);
    try (Sql sql = Sql.at(cluster.dataNodes().get(2))) {
      await().ignoreExceptions().until(() -> sql.points("SELECT v FROM root.a.d").size() == 2);
      sql.run("INSERT INTO root.b.d(time, v) VALUES (3, 3)");
    }

    LocalNode single = CLUSTERS.named("single", Map.of()).addStandalone();
    single.set("cluster_name", "cloud");
    restore(single, "--standalone");
    single.start();
    try (Sql sql = Sql.at(single)) {
      assertThat(sql.points("SELECT v FROM root.a.d")).hasSize(2);
      assertThat(sql.table("SHOW CLUSTER").rows()).hasSize(2);
      sql.run("INSERT INTO root.a.d(time, v) VALUES (3, 3)");
    }
  }

  private void backUpWhileNodesFail(LocalCluster cluster) throws Exception {
    LocalNode first = cluster.dataNodes().get(0);
    List<LocalNode> failing = List.of(cluster.configNodes().get(2), cluster.dataNodes().get(2));
    try (Sql sql = Sql.at(first)) {
      sql.run(
          "INSERT INTO root.a.d(time, v) VALUES (1, 1)",
          "FLUSH",
          "SET CONFIGURATION 'backup_target'='" + target + "'");
      first.maintain("backup", "--init");
      assertThat(awaitBackup(sql, 1)).isEmpty();
      kill(failing);
      sql.run("START BACKUP");
      assertThat(awaitBackup(sql, 2)).contains("DataNode 5 did not", "ConfigNode 2 did not");
      for (LocalNode node : failing) {
        node.start();
      }
      sql.run("START BACKUP");
      assertThat(awaitBackup(sql, 3)).isEmpty();
      kill(failing);
      deleteIdentityChunk(failing.get(1));
      await()
          .ignoreExceptions()
          .untilAsserted(() -> sql.run("INSERT INTO root.a.d(time, v) VALUES (2, 2)"));
      await().ignoreExceptions().untilAsserted(() -> sql.run("START BACKUP"));
      assertThat(awaitBackup(sql, 4)).contains("not all replicas");
    }
  }

  private static void kill(List<LocalNode> nodes) throws InterruptedException {
    for (LocalNode node : nodes) {
      node.kill9();
    }
  }

  /** Returns the message of a backup when it is complete. */
  private static String awaitBackup(Sql sql, int number) {
    return await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(
            () -> sql.table("SHOW BACKUP"),
            row ->
                row.only("State").equals("OK")
                    && row.only("LastBackup").equals(Integer.toString(number)))
        .only("Message");
  }

  /** The next backup must rebuild it, or it cannot restore this node. */
  private void deleteIdentityChunk(LocalNode node) throws Exception {
    byte[] content =
        Files.readAllBytes(node.home().resolve("data/datanode/system/system.properties"));
    String secret = Files.readString(Path.of(key)).strip();
    HexFormat hex = HexFormat.of();
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(hex.parseHex(secret.substring(secret.length() - 64)), "HmacSHA256"));
    String hash = hex.formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    String name =
        hex.formatHex(mac.doFinal(("chunk " + hash).getBytes(StandardCharsets.UTF_8)), 0, 16);
    try (Stream<Path> chunks = Files.walk(target.resolve("chunks"))) {
      Files.delete(chunks.filter(file -> file.toString().contains(name)).findFirst().orElseThrow());
    }
  }

  private void deleteLargestChunk() throws IOException {
    try (Stream<Path> chunks = Files.walk(target.resolve("chunks"))) {
      Files.delete(
          chunks
              .filter(Files::isRegularFile)
              .max(Comparator.comparingLong(file -> file.toFile().length()))
              .orElseThrow());
    }
  }

  /** The ConfigNodes get new ports and know only the first one. Two DataNodes exchange theirs. */
  private void restoreOnOtherAddresses(LocalCluster cluster) throws Exception {
    for (LocalNode node : cluster.configNodes()) {
      cluster.move(node);
    }
    LocalNode first = cluster.configNodes().get(0);
    String seed = first.place().name() + ":" + first.port("cn_internal_port");
    List<Integer> ids = List.of(0, 1, 2, 4, 3, 5);
    for (LocalNode node : cluster.nodes()) {
      DurableFiles.deleteTree(node.home());
      restore(node, "--node=" + ids.get(cluster.nodes().indexOf(node)));
      node.set("cn_target_config_node_list", seed);
      node.set("dn_target_config_node_list", seed);
    }
    for (LocalNode node : cluster.nodes()) {
      node.begin();
    }
    for (LocalNode node : cluster.nodes()) {
      node.awaitReady();
    }
  }

  private void restore(LocalNode node, String option) throws Exception {
    node.maintain("restore", "--from", target.toString(), "--key-file", key, option);
  }
}

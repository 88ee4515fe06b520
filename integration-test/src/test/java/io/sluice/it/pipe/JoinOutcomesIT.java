package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.file.DurableFiles;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A join ends with data flowing or changes nothing, and its result lasts. */
@Tag("fleet")
class JoinOutcomesIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static JoinableCloud cloud;
  private LocalNode box;

  @BeforeAll
  static void startCloud() throws Exception {
    LocalNode node = CLUSTERS.named("cloud", Map.of("ip_white_list", "127.0.0.1")).addStandalone();
    node.start();
    cloud = JoinableCloud.create(node, "127.0.0.1");
  }

  @AfterEach
  void stopBox() throws InterruptedException {
    box.kill9();
  }

  private void start(LocalCluster cluster) throws Exception {
    box = cluster.addStandalone();
    box.start();
  }

  private String join(String token, String options) throws Exception {
    return box.maintain(("join " + cloud.address() + " " + token + " " + options).split(" ", -1));
  }

  private void assertArrives(int time, String prefix) throws Exception {
    run(box, "INSERT INTO root.line.oven(time, t) VALUES (" + time + ", 1.5)");
    cloud.awaitColumn(
        "SELECT t FROM " + prefix + ".line.oven WHERE time = " + time,
        "Time",
        String.valueOf(time));
  }

  private void assertRejected(String token, String name, String reason) throws Exception {
    List<String> uses = cloud.column("SHOW JOIN TOKENS", "Used");
    List<String> sinks = column(box, "SHOW PIPESINKS", "Attributes");
    assertThatThrownBy(() -> join(token, "--name " + name)).hasMessageContaining(reason);
    assertThat(cloud.column("SHOW JOIN TOKENS", "Used")).isEqualTo(uses);
    assertThat(column(box, "SHOW PIPESINKS", "Attributes")).isEqualTo(sinks);
    assertThat(box.home().resolve("data/datanode/system/joined-authority.pem")).doesNotExist();
  }

  private static String backUp(LocalNode node, String name) throws Exception {
    String directory = CLUSTERS.folder().resolve(name).toString();
    node.maintain("backup", "--to", directory);
    return directory;
  }

  private static void loseAndRestore(LocalNode node, String backup) throws Exception {
    node.kill9();
    DurableFiles.deleteTree(node.home().resolve("data"));
    node.maintain("restore", "--from", backup);
    node.start();
  }

  @Test
  void aJoinThatWouldStopAPipeChangesNothing() throws Exception {
    start(CLUSTERS.named("manual"));
    String token = cloud.token("replace=true, name='manual'");
    run(
        box,
        "CREATE PIPESINK other AS IoTDB (host='localhost', port=" + cloud.port() + ")",
        "CREATE PIPE upload TO other",
        "START PIPE upload");
    assertArrives(1, "root");
    assertRejected(token, "manual", "upload already sends to this cloud");
    assertArrives(2, "root");

    run(
        box,
        "DROP PIPE upload",
        "CREATE PIPESINK cloud AS IoTDB (host='127.0.0.1', port=1, linger_ms=7)",
        "CREATE PIPE elsewhere TO cloud");
    assertRejected(token, "manual", "uses the sink cloud");
    run(
        box,
        "DROP PIPE elsewhere",
        "CREATE PIPE to_cloud TO cloud WITH prefix='root.manual', SyncDelOp=true");
    assertRejected(token, "manual", "sends deletions");

    run(box, "DROP PIPE to_cloud");
    assertThat(join(token, "--name manual --manage root.summary.**"))
        .contains("more than --manage allows");
    run(box, "ALTER PIPESINK cloud (ssl='false')", "ALTER PIPESINK cloud (ssl='true')");
    assertThat(column(box, "SHOW PIPESINK cloud", "Attributes").get(0))
        .contains("zstd", "linger_ms=7", "joined-authority.pem");
    assertArrives(3, "root.manual");
  }

  @Test
  void aFinerPrecisionLeavesTheTokenValid() throws Exception {
    start(CLUSTERS.named("fine", Map.of("timestamp_precision", "us")));
    assertRejected(cloud.token("uses=1"), "fine", "timestamp_precision=ms");
  }

  @Test
  void storedSettingsPrecedeTheFirstRowAndARepeatedJoinKeepsBackupsValid() throws Exception {
    start(CLUSTERS.named("narrow"));
    cloud.run("ALTER SENDERS 'narrow*' SET selection='root.line.**', compression='lz4'");
    run(
        box,
        "INSERT INTO root.recipe.mixer(time, dose) VALUES (1, 1)",
        "CREATE TIMESERIES root.line.oven.t WITH DATATYPE=DOUBLE ATTRIBUTES(unit='K')");
    String token = cloud.token("uses=1");
    assertThat(join(token, "--name narrow --manage root.**")).contains("sends root.line.** to");
    assertThat(column(box, "SHOW PIPESINKS", "Attributes").get(0)).contains("lz4");
    assertArrives(1, "root.narrow");
    cloud.awaitColumn("SHOW TIMESERIES root.narrow.**", "Attributes", "{\"unit\":\"K\"}");

    cloud.awaitColumn(
        "SHOW SENDERS WHERE Name = 'narrow' AND Settings IS NOT NULL", "Pending", "null");
    String backup = backUp(box, "narrow-backup");
    run(box, "ALTER PIPESINK cloud (compression='zstd')", "STOP PIPE to_cloud");
    join(token, "--name narrow");
    assertThat(column(box, "SHOW PIPESINKS", "Attributes").get(0)).contains("zstd");
    loseAndRestore(box, backup);
    assertArrives(2, "root.narrow");
    assertThat(Files.getPosixFilePermissions(cloud.node().home().resolve("data/confignode/system")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void aForgottenBoxReturnsAndOnlyItsReplacementCanWriteItsSeries() throws Exception {
    String token = cloud.token("uses=1");
    String backup = backUp(cloud.node(), "cloud-backup");
    start(
        CLUSTERS.withEnvironment(
            "late",
            Map.of(),
            Map.of("SLUICE_JOIN", cloud.address() + " " + token + " --name late")));
    assertArrives(1, "root.late");
    run(box, "ALTER PIPESINK cloud (heartbeat_interval_seconds=2)");
    loseAndRestore(cloud.node(), backup);
    assertArrives(2, "root.late");
    box.kill9();

    start(CLUSTERS.named("spare"));
    run(
        box,
        "CREATE PIPESINK cloud AS IoTDB (host='127.0.0.1', port="
            + cloud.port()
            + ", heartbeat_interval_seconds=2)",
        "CREATE PIPE to_cloud TO cloud WITH prefix='root.late'",
        "START PIPE to_cloud",
        "INSERT INTO root.line.oven(time, t) VALUES (3, 1.5)");
    eventually(
        () ->
            assertThat(column(box, "SHOW PIPE to_cloud DETAILS", "Cause").toString())
                .contains("belong to an edge"));
    cloud.awaitColumn("SELECT t FROM root.late.line.oven", "Time", "1", "2");

    String replacing = cloud.token("name='late', replace=true");
    cloud.run("REVOKE USER late PRIVILEGES INSERT_TIMESERIES ON root.late.**");
    assertRejected(replacing, "late", "Grant INSERT_TIMESERIES");
    cloud.run("GRANT USER late PRIVILEGES INSERT_TIMESERIES ON root.late.**");
    join(replacing, "--name late --manage root.**");
    assertArrives(4, "root.late");
    cloud.awaitColumn("SHOW SENDERS WHERE Name = 'late'", "State", "ONLINE");
    cloud.run("VERIFY SENDERS late");
    cloud.awaitColumn("SHOW SENDER REQUESTS late", "State", "DONE");
    assertThat(cloud.column("SHOW SENDER REQUESTS late", "Result").get(0))
        .contains("older rows of 1 devices");
  }
}

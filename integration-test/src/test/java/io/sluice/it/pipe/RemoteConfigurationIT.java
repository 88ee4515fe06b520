package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.net.FreePorts;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.mqtt.MqttPublisher;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The cloud configures and inspects an edge that has joined from an image. */
@Tag("fleet")
class RemoteConfigurationIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final String PASSWORD = "edge-password";
  private static final String RULES =
      "mqtt_rules='[plant/+/tags]\npath = root.plant.{2}.{tag}\nvalue_keys = value'";
  private static final String SUMS =
      "CREATE CQ sums BEGIN SELECT sum(v) INTO root.summary.d(v) FROM root.plant.d GROUP BY (1s) END";

  private final FreePorts ports = new FreePorts();
  private JoinableCloud cloud;
  private LocalNode edge;

  @AfterEach
  void releasePorts() throws Exception {
    ports.close();
  }

  @Test
  void theCloudActsOnlyWithinTheOptIn() throws Exception {
    join();
    eachKindNeedsItsOwnOptIn();
    anInvalidStatementChangesNothing();
    settingsSurviveAPowerCutWithoutTheCloud();
    inspectionsShowOnlyTheManagedSelection();
    aTtlSparesTheBacklogWhenSpaceRunsOut();
    aNarrowerOptInRemovesWhatItNoLongerAllows();
  }

  private void join() throws Exception {
    LocalNode node = CLUSTERS.named("cloud").addStandalone();
    node.start();
    cloud = JoinableCloud.create(node, "127.0.0.1");
    cloud.run("ALTER SENDERS '*' SET heartbeat_interval_seconds=1");
    String join =
        cloud.address()
            + " "
            + cloud.token("uses=1")
            + " --name site1 --manage root.plant.**,root.summary.** --allow mqtt_rules";
    edge =
        CLUSTERS
            .withEnvironment(
                "site1", Map.of(), Map.of("SLUICE_JOIN", join, "SLUICE_ROOT_PASSWORD", PASSWORD))
            .addStandalone();
    edge.set("enable_mqtt_service", "true");
    edge.set("mqtt_port", String.valueOf(ports.take(1).get(0)));
    edge.set("dn_clock_steady_time_in_ms", "1000");
    edge.start();
    atEdge(
        "INSERT INTO root.plant.d(time, v) VALUES (1, 1), (2, 2)",
        "INSERT INTO root.recipe.d(time, v) VALUES (1, 1)");
    awaitSender("Settings", "managed_kinds='mqtt_rules'");
  }

  private void eachKindNeedsItsOwnOptIn() throws Exception {
    String change = "ALTER SENDERS 'site*' SET " + RULES + ", continuous_queries='" + SUMS + "'";
    assertThat(cloud.column("EXPLAIN " + change, "Effect")).containsExactly("REJECTED");
    assertThat(cloud.column("EXPLAIN ALTER SENDERS '*' SET " + RULES, "Effect"))
        .containsExactly("CHANGED");
    assertThat(cloud.column("SHOW SENDER SETTINGS site1", "Attribute"))
        .containsExactly("heartbeat_interval_seconds");
    assertThatThrownBy(() -> cloud.run("INSPECT SENDERS site1 NODE_LOG"))
        .hasMessageContaining("does not allow log");

    assertThat(cloud.column(change, "NotManaged")).containsExactly("1");
    awaitSender("Failures", "does not allow continuous_queries");
    assertThat(received()).isEmpty();

    atEdge("ALTER PIPESINK cloud (managed_kinds='all')");
    cloud.awaitColumn("SELECT v FROM root.site1.summary.d", "root.site1.summary.d.v", "3.0");
    cloud.awaitColumn("EXPLAIN " + change, "Effect", "UNCHANGED");
  }

  private void anInvalidStatementChangesNothing() throws Exception {
    assertThatThrownBy(() -> cloud.run("ALTER SENDERS '*' SET mqtt_rules='[a]\ncolor = red'"))
        .hasMessageContaining("line 2: color");
    cloud.run(
        "ALTER SENDERS site1 SET mqtt_rules='', linger_ms=77, continuous_queries='"
            + SUMS.replace("root.plant", "root.recipe")
            + "'");
    awaitSender("Failures", "root.recipe.d.* is outside");
    assertThat(cloud.column("SHOW SENDERS", "Settings").get(0))
        .contains("plant/+/tags")
        .doesNotContain("'77'");
    assertThat(edgeColumn("SHOW CQS", "Query")).containsExactly(SUMS);
    assertThatThrownBy(() -> atEdge("DROP CQ sums")).hasMessageContaining("manages it");
    assertThatThrownBy(() -> cloud.run("ALTER SENDERS site1 RESET continuous_queries"))
        .hasMessageContaining("has also set linger_ms, mqtt_rules");
    cloud.run("ALTER SENDERS site1 RESET continuous_queries, linger_ms, mqtt_rules");
    cloud.run(
        "ALTER SENDERS site1 SET continuous_queries='"
            + SUMS.replace("sum(v)", "summ(absent)")
            + "'");
    awaitSender("Failures", "no function summ");
    cloud.run("ALTER SENDERS site1 SET ttl='root.plant.d.v INF'");
    awaitSender("Failures", "is a series");
    cloud.run(
        "ALTER SENDERS site1 RESET ttl",
        "ALTER SENDERS '*' SET " + RULES + ", continuous_queries='" + SUMS + "'");
    cloud.awaitColumn("SHOW SENDERS WHERE Pending IS NULL AND Failures IS NULL", "Name", "site1");
  }

  private void settingsSurviveAPowerCutWithoutTheCloud() throws Exception {
    cloud.node().pause();
    edge.kill9();
    edge.start();
    try (var sensor =
        MqttPublisher.connect(
            new InetSocketAddress(edge.place().address(), edge.port("mqtt_port")),
            "root",
            PASSWORD)) {
      sensor.send("plant/line1/tags", "{\"tag\":\"flow\",\"value\":3.5}");
      sensor.awaitAcknowledgement();
    }
    cloud.node().resume();
    cloud.awaitColumn("SELECT LAST flow FROM root.site1.plant.line1", "Value", "3.5");
  }

  private void inspectionsShowOnlyTheManagedSelection() throws Exception {
    assertThat(inspect("SERIES", "Timeseries"))
        .containsExactly("root.plant.d.v", "root.plant.line1.flow", "root.summary.d.v");
    assertThat(inspect("SERIES root.plant.line1.*", "LastValue")).containsExactly("3.5");
    assertThatThrownBy(() -> inspect("SERIES root.recipe.**", "Timeseries"))
        .hasMessageContaining("is outside");
    assertThat(cloud.column("SHOW SENDERS", "Failures")).containsExactly("null");
    assertThat(inspect("CONTINUOUS_QUERIES", "State")).containsExactly("ACTIVE");
    assertThat(inspect("PIPE_DETAILS", "Status")).containsOnly("RUNNING");
    assertThat(inspect("SYNC_LOG", "Line"))
        .anyMatch(line -> line.contains("INSPECT SERIES"))
        .noneMatch(line -> line.contains("root.recipe"));
    cloud.run(
        "FETCH SENDERS site1 FROM (SELECT ** FROM root.plant.typo WHERE time > 0 AND time < 9)");
    awaitSender("Failures", "No series matches");
  }

  private void aTtlSparesTheBacklogWhenSpaceRunsOut() throws Exception {
    atEdge("STOP PIPE to_cloud", "INSERT INTO root.plant.d(time, v) VALUES (5000, 5)", "FLUSH");
    atEdge("INSERT INTO root.summary.old(time, v) VALUES (1, 1)", "FLUSH");
    cloud.run("ALTER SENDERS '*' SET ttl='root.plant.** 1s, root.summary.** 1s'");
    awaitSender("Settings", "ttl='root.plant.** 1s");
    assertThat(edgeColumn("SHOW DATABASES", "TTL")).containsExactly("1000", "null", "1000");
    assertThat(edgeColumn("SELECT v FROM root.summary.old", "Time")).isEmpty();

    atEdge("SET CONFIGURATION 'sync_backlog_bytes_max'='1'");
    await()
        .during(Duration.ofSeconds(8))
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () -> assertThat(edgeColumn("SHOW PIPE to_cloud QUARANTINE", "State")).isEmpty());
    int files = edge.tsFiles().size();
    atEdge("SET CONFIGURATION 'sync_backlog_bytes_max'='0'", "START PIPE to_cloud");
    cloud.awaitColumn("SELECT v FROM root.site1.plant.d", "Time", "1", "2", "5000");
    cloud.awaitColumn("SELECT v FROM root.site1.summary.old", "Time", "1");
    await()
        .atMost(Duration.ofSeconds(60))
        .ignoreExceptions()
        .until(() -> edge.tsFiles().size() < files);
  }

  private void aNarrowerOptInRemovesWhatItNoLongerAllows() throws Exception {
    String narrowing = "ALTER SENDERS '*' SET selection='root.summary.**'";
    assertThat(cloud.column("EXPLAIN " + narrowing, "Effect")).containsExactly("REJECTED");
    cloud.run(narrowing);
    awaitSender("Failures", "needs another ttl");
    assertThat(received()).contains("ttl");
    atEdge("ALTER PIPE to_cloud FROM (SELECT ** FROM root.summary)");
    awaitSender("Failures", "1s': The pipe does not select");
    assertThat(edgeColumn("SHOW DATABASES", "TTL")).containsOnly("null");

    atEdge("ALTER PIPESINK cloud (managed_kinds='mqtt_rules, ttl_unselected')");
    assertThat(edgeColumn("SHOW CQS", "Query")).isEmpty();
    NodeStatements.eventually(() -> assertThat(received()).containsExactly("mqtt_rules", "ttl"));
    atEdge("DROP PIPE to_cloud");
    assertThat(received()).containsExactly("mqtt_rules");
    atEdge("ALTER PIPESINK cloud (managed_selection='root.summary.**')");
    assertThat(received()).isEmpty();
  }

  private List<String> inspect(String subject, String column) throws Exception {
    String id = cloud.column("INSPECT SENDERS site1 " + subject, "Id").get(0);
    NodeStatements.eventually(
        () ->
            assertThat(cloud.column("SHOW SENDER REQUEST " + id, "State"))
                .doesNotContain("PENDING", "RUNNING"));
    return cloud.column("SHOW SENDER ANSWER " + id, column);
  }

  private void awaitSender(String column, String part) {
    NodeStatements.eventually(
        () ->
            assertThat(cloud.column("SHOW SENDERS", column))
                .anyMatch(value -> value.contains(part)));
  }

  private List<String> received() throws Exception {
    return edgeColumn("SHOW RECEIVED SETTINGS", "Attribute");
  }

  private void atEdge(String... statements) throws Exception {
    try (Sql sql = Sql.as("root", PASSWORD, edge)) {
      sql.run(statements);
    }
  }

  private List<String> edgeColumn(String query, String column) throws Exception {
    try (Sql sql = Sql.as("root", PASSWORD, edge)) {
      return NodeStatements.column(sql, query, column);
    }
  }
}

package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The cloud undoes changes and operates a joined edge without a login there. */
@Tag("fleet")
class RemoteOperationsIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final String PASSWORD = "edge-password";
  private static final String USUAL = "[plant/debug]\nignore = true";
  private static final String EXCEPTION = "[plant/m9]\npath = root.plant.special_press";

  private JoinableCloud cloud;
  private LocalNode edge;

  @Test
  void theCloudUndoesAndOperates() throws Exception {
    LocalNode node = CLUSTERS.named("cloud").addStandalone();
    node.start();
    cloud = JoinableCloud.create(node, "127.0.0.1");
    cloud.run("ALTER SENDERS '*' SET heartbeat_interval_seconds=1");
    edge = join("first", "uses=1", "mqtt_rules,ttl");
    // An edge with SLUICE_JOIN is ready before it has joined.
    cloud.awaitColumn("SHOW SENDERS", "State", "ONLINE");

    aFleetWideChangeIsUndoneAfterAPowerCut();
    aFailedChangeIsWithdrawn();
    eachOperationNeedsItsOwnOptIn();
    startsAPipeOnlyWithinTheManagedSelection();
    releasesTheQuarantine();
    recomputesOnlyManagedSummaries();
    aReplacementWithoutAKeptExceptionIsAProblem();
  }

  private LocalNode join(String folder, String token, String kinds) throws Exception {
    String join =
        "%s %s --name site1 --manage root.plant.**,root.summary.** --allow %s"
            .formatted(cloud.address(), cloud.token(token), kinds);
    LocalNode node =
        CLUSTERS
            .withEnvironment(
                folder, Map.of(), Map.of("SLUICE_JOIN", join, "SLUICE_ROOT_PASSWORD", PASSWORD))
            .addStandalone();
    node.start();
    return node;
  }

  private void aFleetWideChangeIsUndoneAfterAPowerCut() throws Exception {
    cloud.run("ALTER SENDERS site1 SET mqtt_rules='" + EXCEPTION + "'");
    awaitRunning("mqtt_rules", EXCEPTION + " CURRENT 2");
    String change = "ALTER SENDERS 'site*' SET linger_ms=0, mqtt_rules='" + USUAL + "'";
    assertThat(cloud.column(change, "Note").get(0)).contains("site1 (mqtt_rules)", "VERSION 2");
    awaitRunning("linger_ms", "0 CURRENT 3");
    assertThat(cloud.column("SHOW SENDER SETTINGS", "EndedBy"))
        .containsExactly("null", "3", "null", "null");

    cloud.node().kill9();
    cloud.node().start();
    assertThat(cloud.column("SHOW SENDER VERSIONS site1", "Value"))
        .contains(EXCEPTION, USUAL, "1400");
    // The stored status can lack the last second before the power cut, until the next heartbeat.
    awaitRunning("linger_ms", "0 CURRENT 3");
    assertThat(cloud.column("EXPLAIN ALTER SENDERS '*' REVERT TO VERSION 2", "Effect"))
        .containsExactly("CHANGED");
    assertThat(cloud.column("EXPLAIN ALTER SENDERS '*' REVERT TO VERSION 2", "Planned"))
        .singleElement()
        .asString()
        .contains(EXCEPTION, "linger_ms='1400'");
    assertThat(cloud.column("ALTER SENDERS '*' REVERT TO VERSION 2", "Version"))
        .containsExactly("4");
    awaitRunning("mqtt_rules", EXCEPTION + " CURRENT 4");
    awaitRunning("linger_ms", "1400 CURRENT 4");
    assertThat(inspect("SETTINGS", "Text")).containsExactly(EXCEPTION.split("\n", -1));
  }

  private void aFailedChangeIsWithdrawn() throws Exception {
    cloud.run("ALTER SENDERS 'site*' SET ttl='root.plant.** INF'");
    awaitRunning("ttl", "root.plant.** INF CURRENT 5");
    assertThat(
            cloud.column("ALTER SENDERS 'site*' SET ttl='root.site1.plant.** 1d'", "Note").get(0))
        .contains("begins with the prefix", "root.plant.**");
    awaitRunning("ttl", "root.plant.** INF FAILED 5");
    cloud.run("ALTER SENDERS 'site*' RESET ttl");
    awaitRunning("ttl", "root.plant.** INF CURRENT 5");
    assertThat(cloud.column("SHOW SENDERS", "Failures")).containsExactly("null");
  }

  private void eachOperationNeedsItsOwnOptIn() throws Exception {
    for (String statement :
        List.of(
            "START SENDERS site1",
            "RETRY SENDERS site1 QUARANTINE",
            "INSPECT SENDERS site1 QUARANTINE",
            "INSPECT SENDERS site1 USAGE",
            "RECOMPUTE SENDERS site1 CQ sums WHERE time > 0")) {
      assertThatThrownBy(() -> cloud.run(statement)).hasMessageContaining("does not allow");
    }
    atEdge("ALTER PIPESINK cloud (managed_kinds='all')");
    NodeStatements.eventually(
        () -> assertThat(cloud.column("SHOW SENDERS", "Settings").get(0)).contains("usage"));
    assertThat(Long.parseLong(inspect("USAGE", "LinkBytes").get(0))).isPositive();
  }

  private void startsAPipeOnlyWithinTheManagedSelection() throws Exception {
    atEdge(
        "STOP PIPE to_cloud",
        "INSERT INTO root.plant.d(time, v) VALUES (1, 1)",
        "INSERT INTO root.recipe.d(time, v) VALUES (1, 1)");
    edge.kill9();
    edge.start();
    assertThat(request("START SENDERS site1"))
        .startsWith("FAILED The pipe sends root.**, which is outside");

    cloud.run("ALTER SENDERS site1 SET selection='root.plant.**, root.summary.**'");
    assertThat(request("START SENDERS site1")).isEqualTo("DONE The pipe has started.");
    cloud.awaitColumn("SELECT v FROM root.site1.plant.d", "Time", "1");
    assertThat(cloud.column("SHOW DEVICES root.site1.recipe.**", "Device")).isEmpty();
    assertThat(cloud.column("SHOW SENDERS", "Failures")).containsExactly("null");
  }

  private void releasesTheQuarantine() throws Exception {
    cloud.run("CREATE TIMESERIES root.site1.plant.d.state WITH DATATYPE=BOOLEAN");
    atEdge("INSERT INTO root.plant.d(time, state) VALUES (1, 'open')");
    NodeStatements.eventually(
        () -> assertThat(inspect("QUARANTINE", "Series")).containsOnly("root.plant.d.state"));

    cloud.run("DELETE TIMESERIES root.site1.plant.d.state");
    assertThat(request("RETRY SENDERS site1 QUARANTINE")).startsWith("DONE 1 series released");
    cloud.awaitColumn("SELECT state FROM root.site1.plant.d", "root.site1.plant.d.state", "open");
  }

  private void recomputesOnlyManagedSummaries() throws Exception {
    String query =
        "CREATE CQ %s BEGIN SELECT sum(v) INTO root.summary.%<s(v) FROM root.%s.d GROUP BY (1s) END";
    atEdge(query.formatted("sums", "plant"), query.formatted("secret", "recipe"));
    String sums = "SELECT v FROM root.site1.summary.sums";
    cloud.awaitColumn(sums, "root.site1.summary.sums.v", "1.0");
    atEdge("INSERT INTO root.summary.sums(time, v) VALUES (0, 99)");
    cloud.awaitColumn(sums, "root.site1.summary.sums.v", "99.0");

    String recompute =
        "RECOMPUTE SENDERS site1 CONTINUOUS QUERY %s WHERE time >= 0 AND time < 5000";
    assertThat(request(recompute.formatted("secret")))
        .startsWith("FAILED The sender has no continuous query");
    assertThat(request(recompute.formatted("sums"))).isEqualTo("DONE The results were recomputed.");
    cloud.awaitColumn(sums, "root.site1.summary.sums.v", "1.0");
  }

  private void aReplacementWithoutAKeptExceptionIsAProblem() throws Exception {
    cloud.run(
        "ALTER SENDERS 'site*' SET mqtt_rules='" + USUAL + "'",
        "ALTER SENDERS site1 SET mqtt_rules='" + EXCEPTION + "'");
    awaitRunning("mqtt_rules", EXCEPTION + " CURRENT 10");
    cloud.run("ALTER SENDERS site1 RESET mqtt_rules");
    awaitRunning("mqtt_rules", EXCEPTION + " KEPT 10");
    assertThat(cloud.column("SHOW SENDER SETTINGS site1", "Value"))
        .contains(EXCEPTION)
        .doesNotContain(USUAL);

    edge.kill9();
    edge = join("second", "name='site1', replace=true", "all");
    NodeStatements.eventually(
        () ->
            assertThat(cloud.column("SHOW PROBLEMS", "Text"))
                .anyMatch(text -> text.contains("mqtt_rules of version 10")));
    cloud.run("ALTER SENDERS site1 SET mqtt_rules='" + EXCEPTION + "'");
    NodeStatements.eventually(
        () -> assertThat(cloud.column("SHOW PROBLEMS", "Code")).doesNotContain("SETTINGS_MISSING"));
  }

  /** Waits for the value, the state and the version of an attribute. */
  private void awaitRunning(String attribute, String expected) {
    NodeStatements.eventually(
        () -> {
          Sql.Table table = cloud.table("SHOW SENDER CONFIGURATION site1");
          assertThat(table.rows())
              .filteredOn(row -> table.value(row, "Attribute").equals(attribute))
              .map(
                  row ->
                      String.join(
                          " ",
                          table.value(row, "Value"),
                          table.value(row, "State"),
                          table.value(row, "Version")))
              .containsExactly(expected);
        });
  }

  /** Makes a request, and returns its state and its result. */
  private String request(String statement) throws Exception {
    String show = "SHOW SENDER REQUEST " + awaitEnd(statement);
    return cloud.column(show, "State").get(0) + " " + cloud.column(show, "Result").get(0);
  }

  private List<String> inspect(String subject, String column) throws Exception {
    return cloud.column(
        "SHOW SENDER ANSWER " + awaitEnd("INSPECT SENDERS site1 " + subject), column);
  }

  private String awaitEnd(String statement) throws Exception {
    String id = cloud.column(statement, "Id").get(0);
    NodeStatements.eventually(
        () ->
            assertThat(cloud.column("SHOW SENDER REQUEST " + id, "State"))
                .doesNotContain("PENDING", "RUNNING"));
    return id;
  }

  private void atEdge(String... statements) throws Exception {
    try (Sql sql = Sql.as("root", PASSWORD, edge)) {
      sql.run(statements);
    }
  }
}

package io.sluice.it.pipe;

import static io.sluice.it.pipe.EdgeAndCloud.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Meters;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two edges behind one address, as their cloud sees them. */
@Tag("fleet")
class SendersIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private LocalNode cloud;

  private static LocalNode begin(String name) throws Exception {
    LocalNode node = CLUSTERS.named(name, Map.of("cluster_name", name)).addStandalone();
    node.begin();
    return node;
  }

  private static void run(LocalNode node, String... statements) throws Exception {
    try (Sql sql = Sql.at(node)) {
      sql.run(statements);
    }
  }

  private static List<String> show(LocalNode node, String query, String... columns)
      throws Exception {
    try (Sql sql = Sql.at(node)) {
      Sql.Table table = sql.table(query);
      return table.rows().stream()
          .map(
              row ->
                  String.join(
                      " ", List.of(columns).stream().map(name -> table.value(row, name)).toList()))
          .toList();
    }
  }

  private List<String> states() throws Exception {
    return show(cloud, "SHOW SENDERS", "Name", "State");
  }

  private void startPipe(LocalNode edge, String user) throws Exception {
    run(
        edge,
        "CREATE PIPESINK cloud AS IoTDB (port=%d, user='%s', password='a-password')"
            .formatted(cloud.clientAddress().getPort(), user),
        "CREATE PIPE p TO cloud",
        "START PIPE p",
        "ALTER PIPESINK cloud (heartbeat_interval_seconds=1)");
  }

  @Test
  void theCloudNamesTheRefusedEdgeAndThenTheDeadOne() throws Exception {
    cloud = begin("cloud");
    LocalNode idle = begin("idle");
    LocalNode doomed = begin("doomed");
    for (LocalNode node : List.of(cloud, idle, doomed)) {
      node.awaitReady();
    }
    run(
        cloud,
        "CREATE USER user1 'a-password'",
        "CREATE USER user2 'a-password'",
        "GRANT USER user1 PRIVILEGES INSERT_TIMESERIES ON root.plant.**");
    startPipe(idle, "user1");
    startPipe(doomed, "user2");
    soon(() -> assertThat(states()).containsExactly("doomed ONLINE", "idle ONLINE"));

    anEdgeWithoutPrivilegesIsRefused(idle, doomed);
    theOverwrittenEdgeIsTold(idle);
    theKilledEdgeIsSilentAlsoAfterARestart(doomed);
  }

  private void anEdgeWithoutPrivilegesIsRefused(LocalNode idle, LocalNode doomed) throws Exception {
    run(idle, "INSERT INTO root.plant.d(timestamp, s) VALUES (1, 1)");
    soon(
        () ->
            assertThat(show(cloud, "SHOW SENDERS WHERE LastData IS NOT NULL", "Name", "User"))
                .containsExactly("idle user1"));
    run(doomed, "INSERT INTO root.plant.d(timestamp, s) VALUES (1, 2)");
    soon(() -> assertThat(states()).containsExactly("doomed REFUSED", "idle ONLINE"));
    assertThat(show(cloud, "SHOW SENDERS LIMIT 1", "Cause").get(0)).contains("INSERT_TIMESERIES");
    assertThat(show(cloud, "SHOW PIPES", "Message")).containsExactly("NORMAL", "ERROR");
    run(cloud, "GRANT USER user2 PRIVILEGES INSERT_TIMESERIES ON root.plant.**");
    soon(() -> assertThat(states()).containsExactly("doomed ONLINE", "idle ONLINE"));
  }

  private void theOverwrittenEdgeIsTold(LocalNode idle) throws Exception {
    soon(
        () ->
            assertThat(show(idle, "SHOW PIPE p DETAILS", "Cause").get(0))
                .startsWith("SHARED: root.plant.d "));
    assertThat(show(cloud, "SHOW PIPES", "Attributes"))
        .containsExactly(
            "Database='root.plant',Sender='idle'", "Database='root.plant',Sender='doomed'");
  }

  private void theKilledEdgeIsSilentAlsoAfterARestart(LocalNode doomed) throws Exception {
    doomed.kill9();
    soon(() -> assertThat(states()).contains("doomed SILENT"));
    assertThat(states()).containsExactly("doomed SILENT", "idle ONLINE");
    assertThat(show(cloud, "SHOW PIPES", "Message")).containsExactly("NORMAL", "WARN");
    Meters meters = Meters.at(cloud.port("cn_metric_prometheus_reporter_port"));
    assertThat(meters.sum("sluice_senders", "state=\"silent\"")).isEqualTo(1);
    assertThat(meters.of("sluice_sender_problem", "name=\"doomed\"")).containsExactly(1.0);

    // This statement also waits for the earlier entries of the metadata log.
    run(cloud, "DROP USER user2");
    cloud.kill9();
    cloud.start();
    assertThat(states()).containsExactly("doomed SILENT", "idle ONLINE");
    soon(
        () ->
            assertThat(show(cloud, "SHOW SENDERS WHERE Name = 'idle'", "Cause").get(0))
                .doesNotContain("not heard yet"));
    run(cloud, "DROP SENDER doomed");
    assertThat(states()).containsExactly("idle ONLINE");
  }
}

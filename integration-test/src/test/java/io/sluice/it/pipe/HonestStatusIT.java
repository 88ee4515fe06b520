package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Meters;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * An edge or its copy that delivers nothing is never shown as healthy. The cases build on each
 * other.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("pipes")
class HonestStatusIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final String SINK =
      "CREATE PIPESINK %s AS IoTDB (ip='127.0.0.1', port=%d, user='site17', password='a-long-password', heartbeat_interval_seconds=%d)";

  private static LocalNode edge;
  private static LocalNode cloud;
  private static LocalNode otherCloudNode;

  @BeforeAll
  static void start() throws Exception {
    edge = CLUSTERS.named("edge").addStandalone();
    edge.begin();
    LocalCluster receiver = CLUSTERS.named("cloud").start(1, 2);
    cloud = receiver.dataNodes().get(0);
    otherCloudNode = receiver.dataNodes().get(1);
    edge.awaitReady();
  }

  @Test
  @Order(1)
  void anEdgeWithoutDataShowsThatItIsRefused() throws Exception {
    run(
        edge,
        SINK.formatted("cloud", cloud.port("dn_rpc_port"), 1),
        "CREATE PIPE p TO cloud",
        "START PIPE p");

    eventually(() -> assertThat(column(edge, "SHOW PIPES", "Message")).containsExactly("ERROR"));
    assertThat(causes(edge, "p"))
        .singleElement()
        .asString()
        .startsWith("REFUSED:")
        .contains("password");
    assertThat(meters(edge).of("sluice_pipe_health", "pipe=\"p\"")).containsExactly(2.0);
    try (Sql sql = Sql.at(edge)) {
      assertThat(sql.refusal("VERIFY PIPE p")).contains("wrong user name or password");
    }

    run(cloud, "CREATE USER site17 'a-long-password'", "GRANT ALL ON root.** TO USER site17");
    eventually(() -> assertThat(column(edge, "SHOW PIPES", "Message")).containsExactly("NORMAL"));
    assertThat(column(edge, "VERIFY PIPE p", "Note"))
        .singleElement()
        .asString()
        .startsWith("nothing compared");
  }

  @Test
  @Order(2)
  void aSelectionWithoutSeriesAndAFailingQueryAreVisibleAtBothEnds() throws Exception {
    run(
        edge,
        "DROP PIPE p",
        "INSERT INTO root.plant.d(time, v, w) VALUES (1, 1, 1), (2, 1, 1)",
        "FLUSH",
        "CREATE PIPE p TO cloud FROM (SELECT plnt.** FROM root)",
        "START PIPE p",
        "CREATE TIMESERIES root.local.d.v BOOLEAN",
        "CREATE TIMESERIES root.local.d.n BOOLEAN",
        "CREATE CQ counts RESAMPLE EVERY 1s RANGE 1h BEGIN SELECT last_value(v) INTO root.local.d(n) FROM root.local.d END",
        "DELETE TIMESERIES root.local.d.v",
        "INSERT INTO root.local.d(time, v) VALUES (now(), 7.5)");

    eventually(
        () ->
            assertThat(column(cloud, "SHOW SENDERS", "Cause"))
                .singleElement()
                .asString()
                .contains("SELECTION:", "CONTINUOUS_QUERY: counts fails"));
    eventually(() -> assertThat(column(edge, "SHOW PIPES", "Message")).containsExactly("WARN"));
    assertThat(causes(edge, "p")).singleElement().asString().contains("matches no series");
    assertThat(column(edge, "SHOW CQS", "LastError"))
        .singleElement()
        .asString()
        .contains("BOOLEAN");
    assertThat(meters(edge).sum("sluice_node_problem", "kind=\"continuous_query\"")).isEqualTo(1);

    // The selection is valid while a query is about to create its series, and no other one is.
    run(
        edge,
        "DROP CQ counts",
        "CREATE CQ rare RESAMPLE EVERY 1d BOUNDARY %d BEGIN SELECT avg(v) INTO root.plnt.d(v) FROM root.plant.d GROUP BY (1d) END"
            .formatted(System.currentTimeMillis() - 3_600_000));
    eventually(() -> assertThat(column(edge, "SHOW PIPES", "Message")).containsExactly("NORMAL"));
    run(edge, "ALTER PIPE p FROM (SELECT plnat.** FROM root)");
    eventually(() -> assertThat(column(edge, "SHOW PIPES", "Message")).containsExactly("WARN"));

    run(edge, "DROP CQ rare", "ALTER PIPE p FROM (SELECT plant.** FROM root)");
    // A new priority would start the transfer of this history again.
    eventually(() -> assertThat(receivedPoints()).isEqualTo(4));
    run(edge, "ALTER PIPESINK cloud (priority='root.plant.alarm.**, root.plant.d')");
    eventually(
        () ->
            assertThat(causes(edge, "p")).anyMatch(cause -> cause.contains("use root.plant.d.**")));
    run(edge, "ALTER PIPESINK cloud (priority='')");
    eventually(() -> assertThat(column(cloud, "SHOW SENDERS", "Cause")).containsExactly("null"));
  }

  @Test
  @Order(3)
  void theCloudCountsThePointsOfFilesAndOfRows() throws Exception {
    eventually(() -> assertThat(receivedPoints()).isEqualTo(4));
    run(edge, "INSERT INTO root.plant.d(time, v) VALUES (3, 1)");
    eventually(() -> assertThat(receivedPoints()).isEqualTo(5));
  }

  @Test
  @Order(4)
  void anIdleCopyIsRefusedAtEveryDataNodeBeforeItStoresAnything() throws Exception {
    // The original must answer a liveness check, because its next heartbeat comes too late.
    run(edge, "ALTER PIPESINK cloud (heartbeat_interval_seconds=600)");
    String backups = CLUSTERS.folder().resolve("backups").toString();
    edge.maintain("backup", "--to", backups);
    LocalNode copy = CLUSTERS.named("copy").addStandalone();
    copy.set("cluster_name", "edge");
    copy.maintain("restore", "--from", backups);
    // On one machine, a copy does not start while it can reach the original's internal port.
    edge.kill9();
    copy.start();
    run(copy, "STOP PIPE p");
    eventually(
        () ->
            assertThat(column(copy, "SHOW CONFIGNODES", "InternalPort"))
                .containsExactly(Integer.toString(copy.port("cn_internal_port"))));
    // A clean stop writes a snapshot, without which the copy may recall the former address.
    copy.stop();
    edge.start();
    eventually(
        () -> assertThat(column(edge, "SHOW PIPE p DETAILS", "Position")).doesNotContain("0"));
    copy.start();

    run(
        copy,
        "INSERT INTO root.plant.d(time, v) VALUES (100, 2)",
        "INSERT INTO root.other.d(time, v) VALUES (100, 2)",
        "DROP PIPE p",
        SINK.formatted("other", otherCloudNode.port("dn_rpc_port"), 1),
        "CREATE PIPE q TO other",
        "START PIPE q");
    eventually(
        () ->
            assertThat(causes(copy, "q"))
                .isNotEmpty()
                .allMatch(cause -> cause.contains("./sluice new-identity")));
    eventually(
        () ->
            assertThat(column(cloud, "SHOW SENDERS WHERE Pipe = 'q'", "State"))
                .containsExactly("REFUSED"));
    run(edge, "INSERT INTO root.plant.d(time, v) VALUES (4, 1)");

    eventually(
        () ->
            assertThat(column(cloud, "SELECT v FROM root.plant.d", "Time"))
                .containsExactly("1", "2", "3", "4"));
    assertThat(column(cloud, "SHOW DATABASES", "Database")).containsExactly("root.plant");
    assertThat(column(cloud, "SHOW SENDERS WHERE State = 'ONLINE'", "Pipe")).containsExactly("p");
  }

  private static double receivedPoints() throws Exception {
    return meters(cloud).sum("sluice_receiver_points_total")
        + meters(otherCloudNode).sum("sluice_receiver_points_total");
  }

  private static Meters meters(LocalNode node) throws Exception {
    return Meters.at(node.port("dn_metric_prometheus_reporter_port"));
  }

  private static List<String> causes(LocalNode node, String pipe) throws Exception {
    return column(node, "SHOW PIPE " + pipe + " DETAILS", "Cause");
  }
}

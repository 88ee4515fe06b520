package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Members;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Leaders that stop, or to which nobody can connect, pass on their leadership. */
@Tag("replicas")
class HandOverIT {
  private static final Duration LONG = Duration.ofMinutes(1);

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = CLUSTERS.apart("cloud", Map.of("data_replication_factor", "3")).start(3, 3);
    try (Sql sql = Sql.at(cluster.dataNodes().get(0))) {
      Members.awaitRunning(cluster, sql);
      write(sql);
    }
  }

  private static void write(Sql sql) throws Exception {
    for (int device = 0; device < 12; device++) {
      sql.run("INSERT INTO root.a.d%d(time, s) VALUES (1, 1)".formatted(device));
    }
  }

  private static void awaitLeading(Sql sql, LocalNode node) throws Exception {
    int id = Members.id(sql, node);
    await()
        .atMost(LONG)
        .until(
            () ->
                Members.replicas(sql, "root.a").stream()
                    .anyMatch(replica -> replica.leads() && replica.node() == id));
  }

  private static void awaitReadiness(LocalNode node, int status) {
    var uri =
        URI.create(
            "http://%s:%d/ready"
                .formatted(
                    node.place().address(), node.port("dn_metric_prometheus_reporter_port")));
    HttpClient client = HttpClient.newHttpClient();
    await()
        .atMost(LONG)
        .until(
            () ->
                client
                        .send(
                            HttpRequest.newBuilder(uri).build(),
                            HttpResponse.BodyHandlers.discarding())
                        .statusCode()
                    == status);
  }

  private static void closeFirewall(LocalNode node) throws IOException {
    for (LocalNode caller : cluster.nodes()) {
      if (!caller.equals(node)) {
        CLUSTERS.network().cut(caller, node);
      }
    }
  }

  @Test
  void aDataNodeHandsOverBeforeItStops() throws Exception {
    LocalNode node = cluster.dataNodes().get(1);
    try (Sql sql = Sql.at(cluster.dataNodes().get(0))) {
      for (LocalNode each : cluster.dataNodes()) {
        awaitReadiness(each, 200);
      }
      awaitLeading(sql, node);
      node.stop();
      write(sql);
      node.start();
      awaitReadiness(node, 200);
      assertThat(node.home().resolve("logs/datanode/node.log"))
          .content()
          .contains("because this one is stopping");
    }
  }

  @Test
  void serviceContinuesBesideLeadersThatAcceptNoConnections() throws Exception {
    LocalNode node = cluster.dataNodes().get(2);
    try (Sql sql = Sql.at(cluster.dataNodes().get(0))) {
      awaitLeading(sql, node);
      LocalNode configNode = Members.leader(cluster, sql);
      closeFirewall(node);
      closeFirewall(configNode);
      await().atMost(LONG).ignoreExceptions().untilAsserted(() -> write(sql));
      await()
          .atMost(LONG)
          .ignoreExceptions()
          .until(() -> !Members.leader(cluster, sql).equals(configNode));
      awaitReadiness(node, 503);
    } finally {
      CLUSTERS.network().heal();
    }
    awaitReadiness(node, 200);
  }
}

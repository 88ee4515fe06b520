package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.common.net.FreePorts;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.it.ExternalProgram;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.bench.SimulatedSender;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The problems of an edge reach the cloud's list, its metric and its webhooks. */
@Tag("fleet")
class ProblemsIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final String OF_EDGE = "SHOW PROBLEMS WHERE Subject = 'site1'";

  private LocalNode cloud;
  private LocalNode edge;

  @Test
  void theOperatorIsToldOnceThroughAFailingWebhookAndACrashOfTheCloud() throws Exception {
    ExternalProgram.assumeInstalled(ExternalProgram.PROMETHEUS_ALERTMANAGER);
    try (var hooks = new WebhookServer();
        var ports = new FreePorts()) {
      int port = ports.take(1).get(0);
      Process alertmanager = startAlertmanager(port, hooks.url("relayed"));
      try {
        startFleet();
        createWebhooks(hooks, port);
        notifies(hooks);
        listsStoppedPointsAndAFullDisk();
        logsWhoHasDoneWhat();
      } finally {
        alertmanager.destroyForcibly().waitFor();
      }
    }
  }

  private static Process startAlertmanager(int port, String target) throws IOException {
    Path directory = Files.createDirectories(CLUSTERS.folder().resolve("alertmanager"));
    Files.writeString(
        directory.resolve("config.yml"),
        "{route: {receiver: r, group_by: [...], group_wait: 0s, group_interval: 1s}, receivers: [{name: r, webhook_configs: [{url: '%s'}]}]}"
            .formatted(target));
    return new ProcessBuilder(
            ExternalProgram.PROMETHEUS_ALERTMANAGER.path().toString(),
            "--config.file=config.yml",
            "--storage.path=.",
            "--cluster.listen-address=",
            "--web.listen-address=127.0.0.1:" + port)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("out.log").toFile())
        .start();
  }

  private void startFleet() throws Exception {
    cloud = CLUSTERS.named("cloud", Map.of("sender_pause_max_in_ms", "5000")).addStandalone();
    edge = CLUSTERS.named("site1").addStandalone();
    edge.begin();
    cloud.start();
    edge.awaitReady();
    run(
        edge,
        "CREATE PIPESINK cloud AS IoTDB (port=%d, heartbeat_interval_seconds=1)"
            .formatted(cloud.port("dn_rpc_port")),
        "CREATE PIPE p TO cloud",
        "START PIPE p");
    eventually(
        () ->
            assertThat(column(cloud, "SHOW PROBLEMS WHERE Kind = 'cluster'", "Code"))
                .containsExactly("DEFAULT_PASSWORD"));
  }

  private void createWebhooks(WebhookServer hooks, int alertmanagerPort) throws Exception {
    String create =
        "CREATE WEBHOOK %1$s WITH format='%1$s', url='%2$s', interval='1s', severity='critical'";
    for (String format : List.of("json", "slack", "ping")) {
      run(cloud, create.formatted(format, hooks.url(format)));
    }
    run(
        cloud,
        create.formatted("alertmanager", "http://127.0.0.1:" + alertmanagerPort),
        "VERIFY WEBHOOK alertmanager",
        "VERIFY WEBHOOK json");
    assertThat(hooks.received("json")).singleElement().asString().contains("\"test\":true");
    assertThat(column(cloud, "SHOW WEBHOOKS", "Server"))
        .allMatch(server -> server.matches("http://127.0.0.1:\\d+"));
    eventually(
        () -> assertThat(hooks.received("relayed")).anyMatch(body -> body.contains("SluiceTest")));
    eventually(() -> assertThat(hooks.received("ping")).hasSizeGreaterThan(1));
  }

  private void notifies(WebhookServer hooks) throws Exception {
    hooks.status = 503;
    var noisy = new SimulatedSender(2);
    noisy.report(new Finding(ProblemCode.DATA_LOST, "<!channel>\n\"x\""));
    noisy.heartbeat(cloud.port("dn_rpc_port"));
    eventually(
        () ->
            assertThat(column(cloud, "SHOW WEBHOOKS", "Failure"))
                .filteredOn(failure -> failure.contains("503"))
                .hasSize(3));
    hooks.status = 200;
    eventually(() -> assertThat(column(cloud, "SHOW WEBHOOKS", "Pending")).containsOnly("0"));
    assertThat(hooks.received("slack"))
        .singleElement()
        .asString()
        .contains("DATA_LOST: site2", "&lt;!channel&gt;?");
    eventually(
        () ->
            assertThat(hooks.received("relayed"))
                .anyMatch(body -> body.contains("DATA_LOST") && body.contains("firing")));
    List<String> since = column(cloud, "SHOW PROBLEMS WHERE Code = 'DATA_LOST'", "Since");
    run(cloud, "CREATE SILENCE quiet WITH subject='site1'");

    cloud.kill9();
    cloud.start();
    assertThat(column(cloud, "SHOW PROBLEMS WHERE Code = 'DATA_LOST'", "Since"))
        .hasSize(1)
        .isEqualTo(since);
    run(cloud, "DROP SENDER site2");
    eventually(
        () -> {
          run(edge, "INSERT INTO root.plant.d(time, v) VALUES (now(), 1)");
          assertThat(changes(hooks)).containsExactly("began DATA_LOST", "ended DATA_LOST");
        });
    eventually(
        () ->
            assertThat(hooks.received("relayed"))
                .anyMatch(body -> body.contains("DATA_LOST") && body.contains("resolved")));
  }

  private static List<String> changes(WebhookServer hooks) throws IOException {
    List<String> changes = new ArrayList<>();
    for (String body : hooks.received("json")) {
      new ObjectMapper()
          .readTree(body)
          .get("problems")
          .forEach(
              problem ->
                  changes.add(problem.get("status").asText() + " " + problem.get("code").asText()));
    }
    return changes;
  }

  private void listsStoppedPointsAndAFullDisk() throws Exception {
    try (Sql sql = Sql.at(edge)) {
      assertThat(sql.refusal("INSERT INTO root.plant.d(time, v) VALUES (1, 'text')")).isNotEmpty();
      sql.run("INSERT INTO root.plant.d(time, v) VALUES (1800000000, 1)");
    }
    eventually(
        () ->
            assertThat(column(cloud, OF_EDGE, "Code"))
                .contains("DATA_STOPPED", "WRITES_REJECTED", "TIMESTAMPS"));

    edge.kill9();
    edge.set("disk_space_warning_threshold", "0.99999");
    Files.writeString(edge.home().resolve("last-backup"), "2020-01-01T00:00:00Z");
    edge.start();
    eventually(
        () ->
            assertThat(column(cloud, OF_EDGE, "Code"))
                .containsExactly(
                    "DATA_STOPPED", "DEVICE_STOPPED", "READ_ONLY", "DISK_LOW", "BACKUP_OVERDUE"));
    try (InputStream metrics =
        URI.create(
                "http://127.0.0.1:%d/metrics"
                    .formatted(cloud.port("cn_metric_prometheus_reporter_port")))
            .toURL()
            .openStream()) {
      assertThat(new String(metrics.readAllBytes(), UTF_8))
          .contains(
              "sluice_problem{code=\"READ_ONLY\",kind=\"edge\",name=\"site1\",severity=\"critical\",silenced=\"true\"} 1");
    }
  }

  private void logsWhoHasDoneWhat() throws Exception {
    run(
        cloud,
        "CREATE USER anna 'a-long-password'",
        "DELETE\nFROM root.plant.d.v",
        "REVOKE SENDER site1");
    try (Sql sql = Sql.as("anna", "a-long-password", cloud)) {
      assertThat(sql.refusal("DELETE DATABASE root.plant")).contains("803");
      assertThat(
              sql.refusal(
                  "CREATE WEBHOOK w WITH authorization='%s', url 'SECRET'"
                      .formatted("x".repeat(300))))
          .doesNotContain("SECRET");
    }
    assertThat(cloud.home().resolve("logs/standalone/audit.log"))
        .content()
        .contains(
            "User root from 127.0.0.1 runs: REVOKE SENDER site1",
            "runs: CREATE USER anna",
            "runs: DELETE FROM root.plant.d.v",
            "runs: CREATE WEBHOOK slack",
            "User anna from 127.0.0.1 failed with status 803: DELETE DATABASE root.plant")
        .doesNotContain("a-long-password", "http:");
    assertThat(column(cloud, OF_EDGE, "Code")).isEmpty();
  }

  private static void eventually(ThrowingRunnable check) {
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(check);
  }
}

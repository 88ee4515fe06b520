package io.sluice.it.pipe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.common.net.FreePorts;
import io.sluice.it.Build;
import io.sluice.it.ExternalProgram;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the shipped dashboards and alert rules against a Prometheus that scrapes an edge and a
 * cloud. The edge has a working pipe and one whose receiver is unreachable.
 */
@Tag("fleet")
class MonitoringIT {
  private static final Duration ARRIVAL_MAX = Duration.ofSeconds(90);
  private static final Path SHIPPED = Build.root().resolve("monitoring");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final FreePorts PORTS = new FreePorts();

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static Process prometheus;
  private static int port;

  @BeforeAll
  static void start() throws Exception {
    ExternalProgram.assumeInstalled(ExternalProgram.PROMETHEUS);
    LocalNode edge = CLUSTERS.named("edge").addStandalone();
    LocalNode cloud = CLUSTERS.named("cloud").addStandalone();
    edge.begin();
    cloud.start();
    edge.awaitReady();
    List<Integer> ports = PORTS.take(2);
    port = ports.get(0);
    startPrometheus(edge, cloud);
    try (Sql sql = Sql.at(edge)) {
      String sink = "CREATE PIPESINK %s AS IoTDB (ip='127.0.0.1', port=%s, %s)";
      String heartbeat = "heartbeat_interval_seconds=1";
      sql.run(
          sink.formatted("cloud", cloud.clientAddress().getPort(), heartbeat),
          sink.formatted("nowhere", ports.get(1), heartbeat),
          "CREATE PIPE working TO cloud",
          "CREATE PIPE failing TO nowhere",
          "INSERT INTO root.plant.pump(time, flow) VALUES (1, 1.5)",
          "FLUSH",
          "START PIPE working",
          "START PIPE failing");
      assertThat(sql.refusal("INSERT INTO root.plant.pump(time, flow) VALUES (2, 'text')"))
          .isNotEmpty();
      awaitData(List.of("sluice_pipe_position{pipe='working'} > 0", "sluice_pipe_health == 0"));
      sql.run("STOP PIPE working");
    }
  }

  private static void startPrometheus(LocalNode edge, LocalNode cloud) throws IOException {
    Path configuration = CLUSTERS.folder().resolve("prometheus.yml");
    Files.writeString(
        configuration,
        """
        global: {scrape_interval: 1s, evaluation_interval: 1s}
        rule_files: ['%s']
        scrape_configs:
          - job_name: sluice
            static_configs:
              - {labels: {cluster: edge}, targets: %s}
              - {labels: {cluster: cloud}, targets: %s}
        """
            .formatted(SHIPPED.resolve("alerts.yml"), targets(edge), targets(cloud)));
    prometheus =
        new ProcessBuilder(
                "prometheus",
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + CLUSTERS.folder().resolve("prometheus"),
                "--web.listen-address=127.0.0.1:" + port)
            .redirectErrorStream(true)
            .redirectOutput(CLUSTERS.folder().resolve("prometheus.log").toFile())
            .start();
  }

  private static List<String> targets(LocalNode node) {
    return Stream.of("cn", "dn")
        .map(role -> "'127.0.0.1:" + node.port(role + "_metric_prometheus_reporter_port") + "'")
        .toList();
  }

  @AfterAll
  static void stop() throws Exception {
    if (prometheus != null) {
      prometheus.destroyForcibly().waitFor();
    }
    PORTS.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"fleet", "pipes", "nodes"})
  void everyQueryOfADashboardFindsData(String name) throws IOException {
    JsonNode dashboard = JSON.readTree(SHIPPED.resolve("grafana/" + name + ".json").toFile());
    List<String> queries = new ArrayList<>(dashboard.findValuesAsText("expr"));
    assertThat(queries).hasSizeGreaterThanOrEqualTo(dashboard.get("panels").size());
    for (JsonNode variable : dashboard.at("/templating/list")) {
      if (variable.get("type").asText().equals("query")) {
        String query = variable.get("query").asText();
        queries.add(query.replaceFirst("label_values\\((.*)\\}, (\\w+)\\)", "$1, $2!=''}"));
      }
    }

    awaitData(
        queries.stream()
            .map(query -> query.replace("$__rate_interval", "1m").replaceAll("\\$\\w+", ".+"))
            .toList());
  }

  @Test
  void everyMetricOfTheAlertsExists() throws IOException {
    String rules = Files.readString(SHIPPED.resolve("alerts.yml"));
    List<String> selectors =
        Pattern.compile(
                "\\{__name__[^}]*\\}|sluice_\\w+(\\{state=\"refused\"\\}|\\{status[^}]*\\})?")
            .matcher(rules)
            .results()
            .map(MatchResult::group)
            .toList();

    assertThat(selectors).isNotEmpty();
    awaitData(selectors);
  }

  @Test
  void theProblemsOfTheEdgeRaiseAlerts() {
    awaitData(
        List.of(
            "ALERTS{alertname='SluicePipeError', pipe='failing'}",
            "ALERTS{alertname='SluicePipeStopped', cluster='edge'}",
            "ALERTS{alertname='SluiceEdgeBehind', cluster='cloud', name='edge'}",
            "ALERTS{alertname='SluiceWritesRejected', alertstate='firing'}",
            "sluice_pipe_backlog_seconds{pipe='failing'} > 0",
            "0 < sluice_disk_free_bytes <= sluice_disk_total_bytes"));
  }

  @Test
  void theRulesPassTheirUnitTests() throws Exception {
    Process promtool =
        new ProcessBuilder("promtool", "test", "rules", "alerts-test.yml")
            .directory(SHIPPED.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(promtool.getInputStream().readAllBytes(), UTF_8);

    assertThat(promtool.waitFor()).as(output).isZero();
  }

  /** Waits until each query has had a result at some time since Prometheus started. */
  private static void awaitData(List<String> queries) {
    List<String> withoutData = new ArrayList<>(queries);
    await()
        .atMost(ARRIVAL_MAX)
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(
            () -> {
              for (String query : List.copyOf(withoutData)) {
                if (hasData(query)) {
                  withoutData.remove(query);
                }
              }
              assertThat(withoutData).isEmpty();
            });
  }

  private static boolean hasData(String query) throws IOException, InterruptedException {
    String history = URLEncoder.encode("(" + query + ")[10m:1s]", UTF_8);
    URI uri = URI.create("http://127.0.0.1:" + port + "/api/v1/query?query=" + history);
    HttpResponse<String> response =
        HTTP.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as("%s: %s", query, response.body()).isEqualTo(200);
    return !JSON.readTree(response.body()).at("/data/result").isEmpty();
  }
}

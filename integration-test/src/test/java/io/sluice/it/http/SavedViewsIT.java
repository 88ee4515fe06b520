package io.sluice.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.common.Patience;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.net.FreePorts;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Saved views in a real cluster: who sees what, and what they survive. */
@Timeout(300)
@Tag("fleet")
class SavedViewsIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PASSWORD = "a-long-password";

  private final HttpClient client = HttpClient.newHttpClient();
  private final FreePorts ports = new FreePorts();
  private int port;

  @AfterEach
  void releasePorts() throws IOException {
    ports.close();
  }

  private void startWithHttp(LocalNode node) throws Exception {
    port = ports.take(1).get(0);
    node.set("enable_rest_service", "true");
    node.set("rest_service_port", Integer.toString(port));
    node.start();
  }

  private HttpResponse<String> send(String user, String route, Map<String, ?> body)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/" + route))
            .header(
                "Authorization", "Token " + user + ":" + (user.equals("root") ? user : PASSWORD));
    if (body != null) {
      request.POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)));
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private int save(String user, String name, boolean shared, String... series) throws Exception {
    Map<String, ?> view =
        Map.of("name", name, "shared", shared, "series", series, "settings", Map.of("range", "7d"));
    return send(user, "views", view).statusCode();
  }

  private int delete(String user, String name) throws Exception {
    return send(user, "views/delete", Map.of("name", name, "shared", true)).statusCode();
  }

  private List<String> views(String user) throws Exception {
    HttpResponse<String> response = send(user, "views", null);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    List<String> views = new ArrayList<>();
    for (JsonNode view : JSON.readTree(response.body()).get("views")) {
      assertThat(view.at("/settings/range").asText()).isEqualTo("7d");
      views.add(view.get("name").asText() + view.get("series").toString().replace("\"", ""));
    }
    return views;
  }

  @Test
  void aViewRevealsOnlyReadableSeriesAndReturnsWithABackup() throws Exception {
    LocalNode node = CLUSTERS.named("alone").addStandalone();
    startWithHttp(node);
    try (Sql sql = Sql.at(node)) {
      sql.run(
          "INSERT INTO root.a.d(time, temp) VALUES (1, 1)",
          "INSERT INTO root.b.d(time, temp, recipe) VALUES (1, 1, 1)",
          "CREATE USER ann '" + PASSWORD + "'",
          "GRANT USER ann PRIVILEGES READ_TIMESERIES ON root.a.**");
      assertThat(
              List.of(
                  save("root", "all", true, "root.*.d.temp", "root.*.d.recipe", "root.b.d.temp"),
                  save("root", "secret", true, "root.b.d.recipe"),
                  save("root", "mine", false, "root.a.d.temp"),
                  save("ann", "hers", false, "root.a.d.temp"),
                  save("ann", "team", true, "root.*.d.temp")))
          .containsOnly(200);

      assertThat(views("ann"))
          .containsExactly("all[root.*.d.temp]", "team[root.*.d.temp]", "hers[root.a.d.temp]");
      assertThat(save("ann", "spy", false, "root.*.d.recipe")).isEqualTo(403);
      assertThat(save("ann", "wide", false, "root.a.**")).isEqualTo(400);
      assertThat(save("ann", "all", true, "root.a.d.temp")).isEqualTo(400);
      assertThat(delete("ann", "all")).isEqualTo(403);
      assertThat(delete("root", "team")).isEqualTo(200);
    }
    List<String> saved = views("root");
    assertThat(saved).hasSize(3);
    String backups = CLUSTERS.folder().resolve("backups").toString();
    node.maintain("backup", "--to", backups);
    node.kill9();
    DurableFiles.deleteTree(node.home().resolve("data"));
    node.maintain("restore", "--from", backups);
    node.start();

    assertThat(views("root")).isEqualTo(saved);
    assertThat(views("ann")).containsExactly("all[root.*.d.temp]", "hers[root.a.d.temp]");
    node.kill9();
  }

  @Test
  void aViewSurvivesTheConfigNodeThatStoredIt() throws Exception {
    LocalCluster cluster = CLUSTERS.named("three");
    for (int i = 0; i < 3; i++) {
      cluster.addConfigNode().start();
    }
    startWithHttp(cluster.addDataNode());
    assertThat(save("root", "ovens", true, "root.*.d.temp")).isEqualTo(200);

    cluster.configNodes().get(0).kill9();

    Patience.await()
        .untilAsserted(() -> assertThat(views("root")).containsExactly("ovens[root.*.d.temp]"));
  }
}

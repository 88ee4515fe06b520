package io.sluice.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.Patience;
import io.sluice.common.net.FreePorts;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The links of a cluster whose regions have one replica each, on two DataNodes. */
@Timeout(300)
@Tag("input")
class DataLinksClusterIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final int DEVICES = 60;
  private static final String RANGE = "?series=root.**&from=1970-01-01&to=1970-01-02";

  private final HttpClient client = HttpClient.newHttpClient();

  private HttpResponse<String> get(String url) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url)).header("Authorization", "Token root:root").build();
    return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
  }

  @Test
  void aTableIsCompleteOrAnErrorWhileADataNodeDies() throws Exception {
    ExecutorService reader = Executors.newSingleThreadExecutor();
    try (var ports = new FreePorts()) {
      int port = ports.take(1).get(0);
      LocalCluster cluster = CLUSTERS.named("cloud");
      cluster.addConfigNode().start();
      LocalNode serving = cluster.addDataNode();
      serving.set("enable_rest_service", "true");
      serving.set("rest_service_port", Integer.toString(port));
      serving.start();
      LocalNode dying = cluster.addDataNode();
      dying.start();
      try (Sql sql = Sql.at(serving)) {
        for (int device = 0; device < DEVICES; device++) {
          sql.run("INSERT INTO root.plant.d%d(time, s) VALUES (1, %1$d)".formatted(device));
        }
      }
      String data = "http://127.0.0.1:" + port + "/data/";
      // Held readings take one query for each series, so the node probably dies between two.
      String link = data + "readings.csv" + RANGE + "&hold=true";
      String whole = get(link).body();
      assertThat(whole.lines()).hasSize(1 + 2 * DEVICES);

      Future<HttpResponse<String>> firstOther =
          reader.submit(
              () ->
                  Stream.generate(() -> get(link))
                      .dropWhile(response -> response.body().equals(whole))
                      .findFirst()
                      .orElseThrow());
      dying.kill9();
      assertThat(firstOther.get().statusCode()).as(firstOther.get().body()).isEqualTo(503);
      assertThat(firstOther.get().body()).contains("Request it again later");
      assertThat(get(data + "latest.csv?series=root.**").statusCode()).isEqualTo(503);

      dying.start();
      Patience.await().untilAsserted(() -> assertThat(get(link).body()).isEqualTo(whole));
    } finally {
      reader.shutdownNow();
    }
  }
}

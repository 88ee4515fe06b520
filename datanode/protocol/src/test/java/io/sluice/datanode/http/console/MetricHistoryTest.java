package io.sluice.datanode.http.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rights.Privilege;
import io.sluice.datanode.http.HttpFixture;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MetricHistoryTest extends HttpFixture {
  private final AtomicLong nowMs = new AtomicLong();
  private final MetricHistory history = new MetricHistory(7, nowMs::get, () -> 1_000 + nowMs.get());

  @BeforeEach
  void addRoute() {
    extraRoutes.add(history.route());
  }

  private void add(long value, String... pipes) {
    nowMs.incrementAndGet();
    Map<String, Map<String, Long>> byPipe = new HashMap<>();
    for (String pipe : pipes) {
      byPipe.put(pipe, Map.of("rate", value));
    }
    history.add(Map.of("heap", value), byPipe);
  }

  private HttpResponse<String> get(String query, String authorization) throws Exception {
    return send("GET", "/api/v1/history" + query, new byte[0], "Authorization", authorization);
  }

  @Test
  void aPipeIsUnknownWhileItIsNotMeasured() throws Exception {
    add(10);
    add(20, "p");
    add(30);

    assertThat(get("?pipe=p", ROOT).body())
        .isEqualTo(
            "{\"dataNodeId\":7,\"times\":[1001,1002,1003],\"metrics\":{\"rate\":[null,20,null]}}");
    assertThat(get("", ROOT).body()).contains("{\"heap\":[10,20,30]}");
  }

  @Test
  void keepsTheNewestSamplesAndForgetsPipesThatAreGone() throws Exception {
    add(0, "gone");
    for (int value = 1; value <= MetricHistory.SAMPLES + 1; value++) {
      add(value);
    }

    assertThat(get("", ROOT).body())
        .contains("\"times\":[1003,1004,", "\"heap\":[2,3,", (MetricHistory.SAMPLES + 1) + "]}");
    assertThat(get("?pipe=gone", ROOT).body()).endsWith("\"metrics\":{}}");
  }

  @Test
  void requiresThePrivilegesOfTheCorrespondingStatements() throws Exception {
    nonQuery("create user ann 'a-password'");
    cluster.grant("ann", "root.a.**", Privilege.READ_TIMESERIES);
    String ann = basic("ann", "a-password");
    assertThat(get("?pipe=p", ann).statusCode()).isEqualTo(403);

    cluster.grant("ann", "root.**", Privilege.SHOW_PIPES);

    assertThat(get("?pipe=p", ann).statusCode()).isEqualTo(200);
    assertThat(get("", ann).statusCode()).isEqualTo(403);
  }
}

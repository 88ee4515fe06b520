package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.metrics.Readiness;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.http.OpenApi;
import io.sluice.datanode.http.Route;
import io.sluice.datanode.http.console.CookieLogins;
import io.sluice.datanode.http.console.MetricHistory;
import io.sluice.datanode.http.console.NodeStatus;
import io.sluice.datanode.http.console.UserAccess;
import io.sluice.datanode.lineprotocol.LineWriter;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class OpenApiTest {
  private static JsonNode description;

  private record Operation(String method, String path, boolean authenticated) {}

  @BeforeAll
  static void read() throws IOException {
    try (InputStream in = OpenApi.class.getResourceAsStream("openapi.json")) {
      description = new ObjectMapper().readTree(in);
    }
  }

  private static List<Route> routes() {
    LineWriter lines =
        new LineWriter(
            TimePrecision.MILLISECOND,
            new SimpleMeterRegistry(),
            WallClock.SYSTEM,
            MonotonicClock.SYSTEM);
    return HttpService.routes(
        0,
        lines,
        new CookieLogins(/* sessions= */ null, MonotonicClock.SYSTEM),
        new MetricHistory(1, MonotonicClock.SYSTEM, WallClock.SYSTEM),
        new UserAccess(() -> false),
        new NodeStatus(
            1,
            Catalog::new,
            new SimpleMeterRegistry(),
            new NodeProblems(),
            Optional::empty,
            WallClock.SYSTEM),
        new Readiness());
  }

  private static boolean servesPages(Route route) {
    return route.path().startsWith("/console")
        || route.path().equals("/data/*")
        || route.path().startsWith("/api/v1/data/")
        || route.path().equals("/");
  }

  @Test
  void describesExactlyTheRoutesAndWhichOfThemNeedALogin() {
    List<Operation> described = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : description.get("paths").properties()) {
      for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
        JsonNode security = operation.getValue().get("security");
        described.add(
            new Operation(
                operation.getKey().toUpperCase(Locale.ROOT),
                path.getKey(),
                security == null || !security.isEmpty()));
      }
    }

    assertThat(routes().stream().filter(route -> !servesPages(route)))
        .map(route -> new Operation(route.method().name(), route.path(), route.authenticated()))
        .containsExactlyInAnyOrderElementsOf(described);
  }

  @Test
  void referencesResolveAndOperationIdsAreUnique() {
    assertThat(description.findValuesAsText("$ref"))
        .isNotEmpty()
        .allMatch(reference -> description.at(reference.substring(1)).isObject());
    assertThat(description.findValuesAsText("operationId")).doesNotHaveDuplicates();
  }
}

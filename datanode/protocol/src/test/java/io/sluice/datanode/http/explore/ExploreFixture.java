package io.sluice.datanode.http.explore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.http.HttpFixture;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.rpc.LoopbackServer;
import io.sluice.datanode.session.Session;
import java.net.http.HttpResponse;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;

/** The endpoints of the Explore page on a fake cluster. */
abstract class ExploreFixture extends HttpFixture {
  static final long NOW_MS = 100_000_000_000L;

  @BeforeEach
  void addRoutes() {
    extraRoutes.add(SearchApi.route());
    extraRoutes.add(new TrendApi(() -> NOW_MS, MonotonicClock.SYSTEM).route());
  }

  void run(String... statements) throws StatusException {
    try (Session session = sessions.logIn("root", "root", "127.0.0.1", ZoneOffset.UTC)) {
      for (String statement : statements) {
        session.execute(statement, Session.NO_TIMEOUT);
      }
    }
  }

  /** Call this before the first request. */
  void logInAs(String user) {
    authenticator =
        head ->
            cluster.sessions(LoopbackServer.ANYBODY).logIn(user, "", head.address(), head.zone());
  }

  JsonNode call(String route, int status, Map<String, ?> body) throws Exception {
    HttpResponse<String> response =
        send("POST", "/api/v1/" + route, Json.bytes(body), "Authorization", ROOT);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    return new ObjectMapper().readTree(response.body());
  }
}

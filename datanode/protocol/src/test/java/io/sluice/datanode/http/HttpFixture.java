package io.sluice.datanode.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.rpc.UserInfo;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.access.Users;
import io.sluice.datanode.http.influx.InfluxApi;
import io.sluice.datanode.http.rest.RestApi;
import io.sluice.datanode.lineprotocol.LineWriter;
import io.sluice.datanode.rights.CatalogRights;
import io.sluice.datanode.rpc.PortSecurity;
import io.sluice.datanode.session.Sessions;
import io.sluice.datanode.statement.FakeCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;

/** A fake cluster with real password checks behind a real HTTP port, which opens on first use. */
public abstract class HttpFixture {
  protected static final int ROW_LIMIT = 1_000;
  protected static final int BODY_BYTES_MAX = 1 << 20;
  protected static final String ROOT = basic("root", "root");

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  protected final FakeCluster cluster = new FakeCluster();
  protected final Sessions sessions =
      cluster.sessions(new Users(new FakeUsers(), MonotonicClock.SYSTEM));

  /** These three may be changed before the first request. */
  protected final List<Route> extraRoutes = new ArrayList<>();

  protected HttpOptions options = HttpOptions.defaults("127.0.0.1", 0, BODY_BYTES_MAX);
  protected Authenticator authenticator = new PasswordAuthenticator(sessions);

  protected volatile PortSecurity security = PortSecurity.NONE;

  /** Advances the clock of the server. */
  protected volatile long skippedMs;

  private HttpServer server;

  private final class FakeUsers implements Users.Source {
    @Override
    public Optional<UserInfo> user(String name) {
      return CatalogRights.user(cluster.catalog(), name);
    }

    @Override
    public String initialRootPassword() {
      return "root";
    }

    @Override
    public long confirmedMsAgo() {
      return 0;
    }

    @Override
    public void refresh() {}
  }

  @AfterEach
  protected void closeServer() {
    if (server != null) {
      server.close();
    }
  }

  protected int port() throws IOException {
    if (server == null) {
      List<Route> routes = new ArrayList<>(extraRoutes);
      routes.addAll(new RestApi(ROW_LIMIT).routes());
      LineWriter lines =
          new LineWriter(
              sessions.precision(),
              cluster.meters,
              () -> FakeCluster.NOW_MS,
              MonotonicClock.SYSTEM);
      routes.addAll(new InfluxApi(lines).routes());
      server =
          new HttpServer(
              options,
              routes,
              authenticator,
              () -> security,
              cluster.meters,
              () -> MonotonicClock.SYSTEM.nowMs() + skippedMs);
    }
    return server.port();
  }

  protected static String basic(String user, String password) {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
  }

  /** Sends a request with exactly the given pairs of header name and value. */
  protected HttpResponse<String> send(String method, String uri, byte[] body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + uri))
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString(UTF_8));
  }

  /** Posts as root. */
  protected HttpResponse<String> post(String uri, String body)
      throws IOException, InterruptedException {
    return send("POST", uri, body.getBytes(UTF_8), "Authorization", ROOT);
  }

  protected static byte[] sql(String statement) {
    return Json.bytes(Map.of("sql", statement));
  }

  protected String query(String statement) throws IOException, InterruptedException {
    return send("POST", "/rest/v2/query", sql(statement), "Authorization", ROOT).body();
  }

  protected String nonQuery(String statement) throws IOException, InterruptedException {
    return send("POST", "/rest/v2/nonQuery", sql(statement), "Authorization", ROOT).body();
  }
}

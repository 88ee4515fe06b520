package io.sluice.datanode;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.RestParameters;
import io.sluice.common.config.Settings;
import io.sluice.common.metrics.Readiness;
import io.sluice.common.node.LastBackup;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.http.HttpOptions;
import io.sluice.datanode.http.HttpServer;
import io.sluice.datanode.http.OpenApi;
import io.sluice.datanode.http.ReadyRoute;
import io.sluice.datanode.http.Route;
import io.sluice.datanode.http.console.ConsoleFiles;
import io.sluice.datanode.http.console.CookieLogins;
import io.sluice.datanode.http.console.MetricHistory;
import io.sluice.datanode.http.console.NodeStatus;
import io.sluice.datanode.http.console.UserAccess;
import io.sluice.datanode.http.data.DataLinks;
import io.sluice.datanode.http.explore.SavedViewApi;
import io.sluice.datanode.http.explore.SearchApi;
import io.sluice.datanode.http.explore.TrendApi;
import io.sluice.datanode.http.influx.InfluxApi;
import io.sluice.datanode.http.rest.RestApi;
import io.sluice.datanode.http.rest.SqlApi;
import io.sluice.datanode.lineprotocol.LineWriter;
import io.sluice.datanode.session.Sessions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assembles the routes of the HTTP port and opens it, if the configuration enables it. */
final class HttpService {
  private static final Logger LOG = LoggerFactory.getLogger(HttpService.class);

  private HttpService() {}

  static void start(
      NodeEnvironment node,
      ClusterServices cluster,
      NodeProblems problems,
      Sessions sessions,
      LineWriter lines,
      HistorySampler sampler,
      Resources resources)
      throws IOException {
    Settings settings = node.settings;
    if (!settings.get(RestParameters.ENABLED)) {
      return;
    }
    CookieLogins logins = new CookieLogins(sessions, node.clock);
    MetricHistory history = sampler.start(resources);
    UserAccess access = new UserAccess(cluster.rootPassword::isWellKnown);
    NodeStatus status =
        new NodeStatus(
            cluster.nodeId(),
            cluster.catalog::catalog,
            node.metrics.registry(),
            problems,
            new LastBackup(settings)::read,
            WallClock.SYSTEM);
    HttpServer server =
        resources.add(
            new HttpServer(
                HttpOptions.defaults(
                    settings.get(Parameters.DN_RPC_ADDRESS),
                    settings.get(RestParameters.PORT),
                    settings.get(RestParameters.BODY_BYTES_MAX)),
                routes(
                    settings.get(RestParameters.ROW_LIMIT),
                    lines,
                    logins,
                    history,
                    access,
                    status,
                    node.metrics.readiness()),
                logins,
                node.certificates::httpPort,
                node.metrics.registry(),
                node.clock));
    LOG.info("Serving HTTP on port {}", server.port());
  }

  static List<Route> routes(
      int rowLimit,
      LineWriter lines,
      CookieLogins logins,
      MetricHistory history,
      UserAccess access,
      NodeStatus status,
      Readiness readiness) {
    List<Route> routes = new ArrayList<>();
    routes.addAll(new RestApi(rowLimit).routes());
    routes.addAll(new InfluxApi(lines).routes());
    routes.add(SqlApi.route(WallClock.SYSTEM));
    routes.addAll(new DataLinks(WallClock.SYSTEM, MonotonicClock.SYSTEM).routes());
    routes.add(SearchApi.route());
    routes.add(new TrendApi(WallClock.SYSTEM, MonotonicClock.SYSTEM).route());
    routes.addAll(SavedViewApi.routes());
    routes.addAll(logins.routes());
    routes.add(history.route());
    routes.add(access.route());
    routes.add(status.route());
    routes.add(ReadyRoute.of(readiness));
    routes.addAll(ConsoleFiles.routes());
    routes.add(OpenApi.route());
    return routes;
  }
}

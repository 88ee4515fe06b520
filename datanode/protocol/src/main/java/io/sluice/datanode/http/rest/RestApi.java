package io.sluice.datanode.http.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.JsonFields;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import io.sluice.datanode.http.Workload;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Result;
import io.sluice.datanode.write.WriteOutcome;
import java.util.ArrayList;
import java.util.List;

/** The routes of IoTDB's REST API. */
public final class RestApi {
  private final int defaultRowLimit;

  /** Creates the API; {@code defaultRowLimit} applies to queries whose request sets no limit. */
  public RestApi(int defaultRowLimit) {
    this.defaultRowLimit = defaultRowLimit;
  }

  /** Returns the routes of both versions. */
  public List<Route> routes() {
    List<Route> routes = new ArrayList<>();
    for (ApiVersion version : ApiVersion.values()) {
      String rest = "/rest/" + version.segment();
      routes.add(post(rest + "/query", request -> query(request, version)));
      routes.add(post(rest + "/nonQuery", RestApi::nonQuery).withWorkload(Workload.COMMAND));
      routes.add(
          post(rest + "/insertTablet", request -> written(Inserts.tablet(request, version)))
              .withWorkload(Workload.WRITE));
      routes.add(
          post(rest + "/insertRecords", request -> written(Inserts.records(request, version)))
              .withWorkload(Workload.WRITE));
      String grafana = "/grafana/" + version.segment();
      routes.add(Route.authenticated(HttpMethod.GET, grafana + "/login", request -> success("")));
      routes.add(
          post(grafana + "/query/expression", request -> Grafana.expression(request, version)));
      routes.add(post(grafana + "/variable", Grafana::variable));
      routes.add(post(grafana + "/node", Grafana::node));
    }
    routes.add(post("/rest/v2/fastLastQuery", this::lastPoints));
    return routes;
  }

  /** As in IoTDB, an error of the database has HTTP status 200, unless it is about access. */
  private static Route post(String path, Route.Handler handler) {
    return Route.authenticated(
        HttpMethod.POST,
        path,
        request -> {
          try {
            return handler.handle(request);
          } catch (StatusException e) {
            if (e.code() == StatusCode.NOT_LOGGED_IN) {
              throw e;
            }
            return Response.status(HttpResponseStatus.OK, e.code(), e.getMessage());
          }
        });
  }

  private Response query(Request request, ApiVersion version)
      throws HttpException, StatusException {
    JsonNode body = Json.parse(request);
    String sql = JsonFields.text(body.path("sql"), "sql");
    JsonNode limit = body.path(version.field("row_limit"));
    if (!JsonFields.absent(limit) && !(limit.isInt() && limit.intValue() > 0)) {
      throw JsonFields.invalid(version.field("row_limit"), "a positive integer");
    }
    Result result = Statements.query(request.session(), sql);
    return result instanceof Cursor cursor
        ? QueryResult.read(request, cursor, limit.asInt(defaultRowLimit))
            .toResponse(version, Statements.isSelect(sql))
        : success(((Result.Done) result).note());
  }

  /** Returns the last point of each series below a path, which is given as an array of nodes. */
  private Response lastPoints(Request request) throws HttpException, StatusException {
    List<String> nodes = JsonFields.texts(Json.parse(request).path("prefix_paths"), "prefix_paths");
    if (nodes.isEmpty()) {
      throw JsonFields.invalid("prefix_paths", "an array of the nodes of a path");
    }
    Cursor cursor = Statements.lastPoints(request.session(), String.join(".", nodes) + ".**");
    return QueryResult.read(request, cursor, defaultRowLimit).toResponse(ApiVersion.V2, true);
  }

  private static Response nonQuery(Request request) throws HttpException, StatusException {
    String sql = JsonFields.text(Json.parse(request).path("sql"), "sql");
    return success(Statements.nonQuery(request.session(), sql).note());
  }

  private static Response written(WriteOutcome outcome) throws StatusException {
    outcome.orThrow();
    return success("");
  }

  private static Response success(String note) {
    return Response.status(
        HttpResponseStatus.OK, StatusCode.SUCCESS, note.isEmpty() ? "SUCCESS_STATUS" : note);
  }
}

package io.sluice.datanode.http.influx;

import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.POST;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import io.sluice.datanode.http.Workload;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.lineprotocol.LineReport;
import io.sluice.datanode.lineprotocol.LineWriter;
import io.sluice.datanode.lineprotocol.Precision;
import io.sluice.datanode.session.SessionWriter;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The routes through which InfluxDB's clients write. */
public final class InfluxApi {
  /**
   * The version of InfluxDB that also has the endpoints of both APIs. Clients require a version.
   */
  private static final String VERSION = "1.8.10-sluice";

  private final LineWriter lines;

  /** Creates the API. */
  public InfluxApi(LineWriter lines) {
    this.lines = lines;
  }

  /** Returns the routes. */
  public List<Route> routes() {
    return List.of(
        Route.anonymous(GET, "/ping", InfluxApi::ping),
        Route.anonymous(GET, "/health", request -> health()),
        Route.authenticated(
                POST, "/write", request -> write(request, request.head().parameter("db")))
            .withWorkload(Workload.WRITE)
            .withErrors(InfluxApi::errorOfVersion1),
        Route.authenticated(
                POST, "/api/v2/write", request -> write(request, databaseOfBucket(request)))
            .withWorkload(Workload.WRITE)
            .withErrors(InfluxApi::errorOfVersion2),
        Route.authenticated(POST, "/query", InfluxQl::execute)
            .withWorkload(Workload.COMMAND)
            .withErrors(InfluxApi::errorOfVersion1),
        Route.authenticated(GET, "/query", InfluxQl::execute)
            .withErrors(InfluxApi::errorOfVersion1));
  }

  /** IoTDB and InfluxDB share this path. The body is IoTDB's, and the headers are InfluxDB's. */
  private static Response ping(Request request) {
    if (!Set.of("", "0", "false").contains(request.head().parameter("verbose"))) {
      return withVersion(
          Response.json(
              HttpResponseStatus.OK,
              Json.object()
                  .put("version", VERSION)
                  .put("code", StatusCode.SUCCESS)
                  .put("message", "SUCCESS_STATUS")));
    }
    Response response =
        expectsNoContent(request)
            ? Response.empty(HttpResponseStatus.NO_CONTENT)
            : Response.status(HttpResponseStatus.OK, StatusCode.SUCCESS, "SUCCESS_STATUS");
    return withVersion(response);
  }

  /** Some libraries of InfluxDB 1 accept only status 204. They name InfluxDB in a header. */
  private static boolean expectsNoContent(Request request) {
    var headers = request.head().headers();
    return !request.head().parameter("wait_for_leader").isEmpty()
        || headers.get("User-Agent", "").toLowerCase(Locale.ROOT).contains("influx")
        || headers.get("Accept", "").equals("application/x-msgpack");
  }

  private static Response health() {
    var body =
        Json.object()
            .put("name", "sluice")
            .put("message", "ready for queries and writes")
            .put("status", "pass")
            .put("version", VERSION);
    body.putArray("checks");
    return withVersion(Response.json(HttpResponseStatus.OK, body));
  }

  /**
   * Earlier versions created a database for the bucket {@code plant/autogen}. It keeps its series.
   */
  private static String databaseOfBucket(Request request) throws StatusException {
    String bucket = request.head().parameter("bucket");
    String database = LinePaths.withoutDefaultPolicy(bucket);
    return database.equals(bucket)
            || request.session().hasDatabase("root." + LinePaths.node(bucket))
        ? bucket
        : database;
  }

  private Response write(Request request, String name) throws HttpException, StatusException {
    SessionWriter writer = request.session().writer();
    String prefix;
    String sharedPolicy;
    Precision precision;
    try {
      String database = LinePaths.prefix(name);
      precision = Precision.named(request.head().parameter("precision"));
      String policy = LinePaths.policy(database, request.head().parameter("rp"));
      prefix = request.session().policyPath(database, policy);
      sharedPolicy = prefix.equals(policy) ? null : policy;
    } catch (StatusException e) {
      writer.reportMalformed(e);
      throw e;
    }
    LineReport report =
        lines.write(writer, prefix, sharedPolicy, precision, request.body(), request.bodyLength());
    if (!report.outcome().done()) {
      throw HttpException.of(report.outcome());
    }
    return withVersion(Response.empty(HttpResponseStatus.NO_CONTENT));
  }

  private static Response withVersion(Response response) {
    return response.with("X-Influxdb-Version", VERSION).with("X-Influxdb-Build", "Sluice");
  }

  /** Telegraf's output for InfluxDB 1 discards its batch after every status from 400 to 499. */
  private static Response errorOfVersion1(HttpException error) {
    boolean delayed = error.status().equals(HttpResponseStatus.TOO_MANY_REQUESTS);
    return withVersion(
        Response.json(
            delayed ? HttpResponseStatus.SERVICE_UNAVAILABLE : statusOf(error),
            Json.object().put("error", error.getMessage())));
  }

  private static Response errorOfVersion2(HttpException error) {
    HttpResponseStatus status = statusOf(error);
    String code =
        switch (status.code()) {
          case 401 -> "unauthorized";
          case 403 -> "forbidden";
          case 413 -> "request too large";
          case 415 -> "unsupported media type";
          case 429 -> "too many requests";
          case 500 -> "internal error";
          case 503 -> "unavailable";
          default -> "invalid";
        };
    return withVersion(
        Response.json(status, Json.object().put("code", code).put("message", error.getMessage())));
  }

  /** Clients discard a batch after status 408, although it may arrive on the next attempt. */
  private static HttpResponseStatus statusOf(HttpException error) {
    return error.status().equals(HttpResponseStatus.REQUEST_TIMEOUT)
        ? HttpResponseStatus.SERVICE_UNAVAILABLE
        : error.status();
  }
}

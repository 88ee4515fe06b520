package io.sluice.datanode.http.explore;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.JsonFields;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import io.sluice.datanode.http.SeriesQueries;
import io.sluice.datanode.query.held.Reporting;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.sql.statement.Hold;
import io.sluice.sql.time.DurationText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** Returns the lines of a chart. Thread-safe. */
public final class TrendApi {
  private static final int SERIES_MAX = 64;
  private static final int WINDOWS_MIN = 10;
  private static final int WINDOWS_MAX = 1_000;

  /** The console waits for 30 seconds. */
  private static final int TIMEOUT_SECONDS = 25;

  private final WallClock wallClock;
  private final MonotonicClock clock;

  /** Creates the endpoint, for which no value is known after the time of {@code wallClock}. */
  public TrendApi(WallClock wallClock, MonotonicClock clock) {
    this.wallClock = wallClock;
    this.clock = clock;
  }

  /** Returns the route. */
  public Route route() {
    return Route.authenticated(HttpMethod.POST, "/api/v1/trends", this::answer);
  }

  private Response answer(Request request) throws HttpException, StatusException {
    JsonNode body = Json.parse(request);
    TimePrecision precision = request.session().precision();
    List<PathPattern> paths = paths(body.path("series"));
    Resolution resolution = resolution(body, precision);
    ToLongFunction<Reporting> ticksMax = holding(body.path("hold"), precision);
    long now = precision.fromMs(wallClock.nowMs());
    var queries =
        new SeriesQueries(
            request.session(),
            "chart of " + paths.get(0),
            Backoff.deadline(clock, TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS)));
    Map<String, Trend> trends = new TreeMap<>();
    try {
      queries
          .reporting(paths, /* forTable= */ false)
          .forEach(
              (path, reporting) -> {
                Hold hold = reporting.hold(ticksMax.applyAsLong(reporting), now);
                trends.put(path, new Trend(reporting, hold, resolution.step(), request));
              });
      new TrendReader(queries, resolution).read(List.copyOf(trends.values()));
    } catch (StatusException e) {
      throw withAdvice(e);
    }
    Map<String, Object> series = new TreeMap<>();
    trends.forEach((path, trend) -> series.put(path, trend.toJson(precision)));
    return Response.json(HttpResponseStatus.OK, Map.of("series", series));
  }

  private static StatusException withAdvice(StatusException cause) {
    String problem =
        switch (cause.code()) {
          case StatusCode.QUERY_TIMEOUT ->
              "The chart was not complete after %d seconds.".formatted(TIMEOUT_SECONDS);
          case StatusCode.RESULT_TOO_LARGE ->
              "The chart exceeds this node's memory for a response.";
          default -> null;
        };
    return problem == null
        ? cause
        : new StatusException(
            cause.code(), problem + " Choose fewer series or a shorter range.", cause);
  }

  private static List<PathPattern> paths(JsonNode field) throws StatusException {
    List<String> texts = JsonFields.texts(field, "series");
    if (texts.isEmpty() || texts.size() > SERIES_MAX) {
      throw JsonFields.invalid("series", "an array of 1 to " + SERIES_MAX + " paths");
    }
    Set<PathPattern> paths = new LinkedHashSet<>();
    for (String text : texts) {
      paths.add(PathPattern.parse(LegalPath.of(text)));
    }
    return List.copyOf(paths);
  }

  private static Resolution resolution(JsonNode body, TimePrecision precision)
      throws StatusException {
    long fromMs = JsonFields.integer(body.path("from"), "from");
    long toMs = JsonFields.integer(body.path("to"), "to");
    long windows = JsonFields.integer(body.path("windows"), "windows");
    if (fromMs > toMs) {
      throw JsonFields.invalid("to", "at least as large as from");
    }
    if (windows < WINDOWS_MIN || windows > WINDOWS_MAX) {
      throw JsonFields.invalid("windows", "from " + WINDOWS_MIN + " to " + WINDOWS_MAX);
    }
    // Half of all timestamps in nanoseconds reach from 1823 to 2116, and lengths cannot overflow.
    long limitMs = precision.toMs(Long.MAX_VALUE / 2) - 1;
    long first = precision.fromMs(Math.max(-limitMs, Math.min(limitMs, fromMs)));
    long end = precision.fromMs(Math.max(-limitMs, Math.min(limitMs, toMs)) + 1);
    return Resolution.of(new TimeRange(first, end - 1), (int) windows, precision);
  }

  /** Returns for how many ticks the values of a series hold. */
  private static ToLongFunction<Reporting> holding(JsonNode field, TimePrecision precision)
      throws StatusException {
    String text = JsonFields.text(field, "hold");
    if (text.equals("auto")) {
      return reporting -> reporting.series().sampling().ticksMax(precision);
    }
    if (text.equals("true")) {
      return reporting -> Hold.UNLIMITED;
    }
    long ticks =
        DurationText.fixedTicks(text, precision)
            .orElseThrow(() -> JsonFields.invalid("hold", "auto, true, or a duration such as 10m"));
    return reporting -> ticks;
  }
}

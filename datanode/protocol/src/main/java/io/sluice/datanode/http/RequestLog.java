package io.sluice.datanode.http;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.net.LogText;
import io.sluice.common.net.RefusalLog;
import io.sluice.common.time.MonotonicClock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts requests, and logs failed ones once a minute for each address and cause. Thread-safe. */
final class RequestLog {
  private static final Logger LOG = LoggerFactory.getLogger(RequestLog.class);
  private static final int LOGGED_CHARS_MAX = 400;

  private final MeterRegistry registry;
  private final RefusalLog logged;
  private final Map<Labels, Counter> counters = new ConcurrentHashMap<>();
  private final Counter aborted;

  private record Labels(String route, int status) {}

  RequestLog(MeterRegistry registry, MonotonicClock clock) {
    this.registry = registry;
    this.logged = new RefusalLog(clock);
    this.aborted =
        Counter.builder("sluice.http.connections.aborted")
            .description("HTTP connections closed at the limit, after a TLS error or a stall")
            .register(registry);
  }

  /** Counts a response; {@code route} is null if the request has none. */
  void answered(Route route, int status) {
    counters.computeIfAbsent(new Labels(name(route), status), this::register).increment();
  }

  /** Logs the route and not the URI, which may contain a password. */
  void failed(Route route, String address, HttpException error) {
    if (logged.isNews(address + " " + error.status().code())) {
      LOG.warn(
          "Answered an HTTP request from {} (route {}) with status {}: {} (logged at most once a"
              + " minute; sluice_http_requests_total counts every response)",
          address,
          name(route),
          error.status().code(),
          LogText.sanitize(error.getMessage(), LOGGED_CHARS_MAX));
    }
  }

  void aborted(String address, String cause) {
    aborted.increment();
    if (logged.isNews(address + " aborted")) {
      LOG.warn(
          "Closed an HTTP connection from {}: {}",
          address,
          LogText.sanitize(cause, LOGGED_CHARS_MAX));
    }
  }

  private static String name(Route route) {
    return route == null ? "none" : route.path();
  }

  private Counter register(Labels labels) {
    return Counter.builder("sluice.http.requests")
        .description("HTTP requests that were answered")
        .tag("route", labels.route())
        .tag("status", Integer.toString(labels.status()))
        .register(registry);
  }
}

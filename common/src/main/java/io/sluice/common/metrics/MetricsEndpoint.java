package io.sluice.common.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.common.thread.Lane;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * A node's meters, served to Prometheus at {@code http://host:port/metrics}, and its readiness at
 * {@code /ready}. Thread-safe.
 */
public final class MetricsEndpoint implements AutoCloseable {
  private static final int BACKLOG = 16;
  private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";
  private static final String PLAIN_TEXT = "text/plain; charset=utf-8";
  private static final String REFUSAL =
      "Other hosts need a token to read the metrics. Set metrics_token_file at this node, and send"
          + " the file's content in the header Authorization: Bearer TOKEN.\n";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final List<Runnable> refreshes = new CopyOnWriteArrayList<>();
  private final JvmGcMetrics gc = new JvmGcMetrics();
  private final Readiness readiness = new Readiness();
  private final HttpServer server;
  private final Lane scrapes = Lane.serial("metrics");

  /**
   * @param port 0: meters are kept, nothing is served
   * @throws IOException naming the address when it is taken
   */
  public MetricsEndpoint(String host, int port, MetricsAccess access) throws IOException {
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    gc.bindTo(registry);
    if (port == 0) {
      server = null;

      return;
    }
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getByName(host), port), BACKLOG);
    } catch (IOException e) {
      throw new IOException(
          "cannot serve metrics on " + host + ":" + port + ": " + e.getMessage(), e);
    }

    server.setExecutor(new ExchangeThreads());
    server.createContext("/metrics", exchange -> serveMetrics(exchange, access));
    server.createContext(
        "/ready",
        exchange -> {
          Readiness.Answer answer = readiness.answer();
          send(
              exchange,
              answer.status(),
              PLAIN_TEXT,
              answer.text().getBytes(StandardCharsets.UTF_8));
        });
    server.start();
  }

  private void serveMetrics(HttpExchange exchange, MetricsAccess access) throws IOException {
    if (access.admits(
        exchange.getRemoteAddress().getAddress(),
        exchange.getRequestHeaders().getFirst("Authorization"))) {
      send(exchange, 200, CONTENT_TYPE, scrape());
    } else {
      exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer");
      send(exchange, 401, PLAIN_TEXT, REFUSAL.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static void send(HttpExchange exchange, int status, String type, byte[] page)
      throws IOException {
    try (exchange) {
      boolean head = exchange.getRequestMethod().equals("HEAD");
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(status, head ? -1 : page.length);
      if (!head) {
        exchange.getResponseBody().write(page);
      }
    }
  }

  public Readiness readiness() {
    return readiness;
  }

  /** Reads the meters on a thread that is not interrupted when an exchange is aborted. */
  private byte[] scrape() throws IOException {
    Future<String> page =
        scrapes.submit(
            () -> {
              refreshes.forEach(Runnable::run);
              return registry.scrape();
            });
    try {
      return page.get().getBytes(StandardCharsets.UTF_8);
    } catch (InterruptedException e) {
      page.cancel(false);
      Thread.currentThread().interrupt();
      throw new IOException("the request was aborted to make room for a newer one", e);
    } catch (ExecutionException e) {
      throw new IOException("cannot read the meters", e.getCause());
    }
  }

  /** Where components register their meters. */
  public MeterRegistry registry() {
    return registry;
  }

  /**
   * Updates meters that come and go only when they are scraped.
   *
   * @param refresh run on one thread before each page; throws nothing
   */
  public void beforeScrape(Runnable refresh) {
    refreshes.add(refresh);
  }

  @Override
  public void close() {
    if (server != null) {
      server.stop(0);
      scrapes.shutdownNow();
    }
    gc.close();
    registry.close();
  }
}

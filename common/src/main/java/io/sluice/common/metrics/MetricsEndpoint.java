package io.sluice.common.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.common.rpc.AuthorityInfo;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.WallClock;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * A node's meters, served to Prometheus at {@code /metrics}, and its readiness at {@code /ready}.
 * Thread-safe.
 */
public final class MetricsEndpoint implements AutoCloseable {
  private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final List<Runnable> refreshes = new CopyOnWriteArrayList<>();
  private final JvmGcMetrics gc = new JvmGcMetrics();
  private final Readiness readiness = new Readiness();
  private final MetricsCertificate certificate;
  private final MetricsServer server;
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
    certificate = new MetricsCertificate(host, WallClock.SYSTEM);
    server =
        port == 0
            ? null
            : new MetricsServer(host, port, certificate, request -> answer(request, access));
  }

  /** Offers TLS from now on, whenever the cluster has an authority. */
  public void certifyBy(Supplier<Optional<AuthorityInfo>> authority) {
    certificate.issueBy(authority);
  }

  private MetricsResponse answer(MetricsRequest request, MetricsAccess access) throws IOException {
    if (request.target().startsWith("/ready")) {
      Readiness.Answer answer = readiness.answer();
      return new MetricsResponse(answer.status(), answer.text());
    } else if (!request.target().startsWith("/metrics")) {
      return new MetricsResponse(404, "This port serves /metrics and /ready.\n");
    }
    Optional<MetricsResponse> refusal = access.refusal(request);
    return refusal.isPresent() ? refusal.get() : new MetricsResponse(200, CONTENT_TYPE, scrape());
  }

  public Readiness readiness() {
    return readiness;
  }

  /** Reads the meters on a thread that is not interrupted when an exchange is aborted. */
  private String scrape() throws IOException {
    Future<String> page =
        scrapes.submit(
            () -> {
              refreshes.forEach(Runnable::run);
              return registry.scrape();
            });
    try {
      return page.get();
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
      server.close();
      scrapes.shutdownNow();
    }
    gc.close();
    registry.close();
  }
}

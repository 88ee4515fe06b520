package io.sluice.confignode.controller;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Publishes the progress of continuous queries while this ConfigNode leads. Not thread-safe. */
final class ContinuousQueryMeters implements AutoCloseable {
  private final MultiGauge lag;
  private final MultiGauge failing;
  private final MultiGauge leftOut;

  ContinuousQueryMeters(MeterRegistry registry) {
    lag =
        MultiGauge.builder("sluice.continuous.query.lag.seconds")
            .description("how long the next run is overdue")
            .register(registry);
    failing =
        MultiGauge.builder("sluice.continuous.query.failing")
            .description("1 if the latest run has failed")
            .register(registry);
    leftOut =
        MultiGauge.builder("sluice.continuous.query.left.out.series")
            .description("series that the query cannot process")
            .register(registry);
  }

  /** Lists these queries. The functions are called when the metrics are read. */
  void list(
      Set<String> names,
      ToLongFunction<String> lagMs,
      Predicate<String> fails,
      ToLongFunction<String> leftOutSeries) {
    list(lag, names, name -> lagMs.applyAsLong(name) / 1_000);
    list(failing, names, name -> fails.test(name) ? 1 : 0);
    list(leftOut, names, leftOutSeries);
  }

  private static void list(MultiGauge gauge, Set<String> names, ToLongFunction<String> value) {
    gauge.register(
        names.stream()
            .<MultiGauge.Row<?>>map(
                name -> MultiGauge.Row.of(Tags.of("query", name), () -> value.applyAsLong(name)))
            .toList());
  }

  @Override
  public void close() {
    List.of(lag, failing, leftOut).forEach(gauge -> gauge.register(List.of()));
  }
}

package io.sluice.confignode.problems;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.ProblemInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Publishes the rows of SHOW PROBLEMS as one metric, whose sum is their number. Not thread-safe.
 */
final class ProblemMeters {
  private static final int NAMED_MAX = 1_000;

  private final MultiGauge gauge;
  private volatile Map<Tags, Integer> published = Map.of();

  ProblemMeters(MeterRegistry registry) {
    gauge =
        MultiGauge.builder("sluice.problem")
            .description("the rows of SHOW PROBLEMS")
            .register(registry);
  }

  void update(List<ProblemInfo> rows) {
    Map<Tags, Integer> counts = new HashMap<>();
    for (ProblemInfo row : rows) {
      ProblemCode code = ProblemCode.valueOf(row.getFinding().getCode());
      counts.merge(
          Tags.of(
              "code",
              code.name(),
              "severity",
              code.severity().name().toLowerCase(Locale.ROOT),
              "kind",
              row.getKind().toLowerCase(Locale.ROOT),
              "name",
              counts.size() < NAMED_MAX ? row.getSubject() : "other",
              "silenced",
              Boolean.toString(row.isSetSilencedUntilMs())),
          1,
          Integer::sum);
    }
    if (!counts.equals(published)) {
      published = counts;
      gauge.register(
          counts.keySet().stream()
              .<MultiGauge.Row<?>>map(
                  tags -> MultiGauge.Row.of(tags, () -> published.getOrDefault(tags, 0)))
              .toList());
    }
  }
}

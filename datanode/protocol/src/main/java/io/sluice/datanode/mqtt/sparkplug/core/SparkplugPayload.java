package io.sluice.datanode.mqtt.sparkplug.core;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeScale;
import java.util.ArrayList;
import java.util.List;

/**
 * A decoded payload.
 *
 * @param timeMs {@link Metric#NO_TIME} if it has none
 * @param seq from 0 to 255; -1 if it has none
 * @param problem why a metric was left out; or null
 */
public record SparkplugPayload(long timeMs, int seq, List<Metric> metrics, String problem) {
  /**
   * Converts the times of the metrics from milliseconds, and rejects the values of those that do
   * not fit.
   */
  public SparkplugPayload in(TimePrecision precision) {
    TimeScale scale = TimeScale.fromMs(precision);
    if (scale.isIdentity()) {
      return this;
    }
    List<Metric> converted = new ArrayList<>(metrics.size());
    String cause = problem;
    for (Metric metric : metrics) {
      try {
        converted.add(
            metric.time() == Metric.NO_TIME || !metric.stored()
                ? metric
                : metric.at(scale.toFine(metric.time())));
      } catch (ArithmeticException e) {
        converted.add(metric.unstored());
        cause =
            "the timestamp %d of a metric is outside the range of %s. Sparkplug's timestamps must be milliseconds"
                .formatted(metric.time(), precision.plural());
      }
    }
    return new SparkplugPayload(timeMs, seq, converted, cause);
  }

  /** Returns the number that ties a death to its birth, or -1. */
  long bdSeq() {
    for (Metric metric : metrics) {
      if ("bdSeq".equals(metric.name()) && metric.value() instanceof Number number) {
        return number.longValue();
      }
    }
    return -1;
  }
}

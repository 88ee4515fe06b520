package io.sluice.datanode.mqtt.sparkplug.core;

import java.util.List;

/**
 * A decoded payload.
 *
 * @param timeMs {@link Metric#NO_TIME} if it has none
 * @param seq from 0 to 255; -1 if it has none
 * @param problem why a metric was left out; or null
 */
public record SparkplugPayload(long timeMs, int seq, List<Metric> metrics, String problem) {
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

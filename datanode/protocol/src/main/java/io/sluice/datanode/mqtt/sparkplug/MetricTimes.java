package io.sluice.datanode.mqtt.sparkplug;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.datanode.mqtt.rule.Rule;
import io.sluice.datanode.mqtt.sparkplug.core.Metric;
import io.sluice.datanode.mqtt.sparkplug.core.SparkplugPayload;
import io.sluice.datanode.mqtt.sparkplug.core.SparkplugTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Chooses between the timestamp of a metric and that of its message. Some publishers give every
 * value of a metric the same timestamp, so that each would replace the previous one. Thread-safe.
 */
final class MetricTimes {
  private static final String NOTICE =
      "a value has changed while its timestamp stood still, so it has the timestamp of its message. Set timestamps = message in a rule";

  private static final int ENTRY_BYTES = 400;

  private final Cache<Key, First> firsts;

  /** A metric, which {@code id} identifies by its name or its alias. */
  private record Key(String edgeNode, String device, Object id, String member) {}

  /**
   * The first value that had the latest timestamp of a metric.
   *
   * @param changedMs the timestamp of the first message that had another value; {@link
   *     Long#MAX_VALUE} if none had
   */
  private record First(long timeMs, long valueHash, long sentMs, long changedMs) {
    First followedBy(First next) {
      if (next.timeMs != timeMs) {
        return next;
      }
      return next.valueHash != valueHash && next.sentMs > sentMs
          ? new First(timeMs, valueHash, sentMs, Math.min(changedMs, next.sentMs))
          : this;
    }
  }

  MetricTimes(long heapBytesMax) {
    firsts =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(heapBytesMax / ENTRY_BYTES)
            .build();
  }

  /** Returns a payload with the timestamps under which its values are stored. */
  SparkplugPayload apply(
      SparkplugTopic topic,
      SparkplugPayload payload,
      Rule.Timestamps source,
      Consumer<String> notices) {
    String edgeNode = topic.edgeNode();
    List<Metric> metrics = new ArrayList<>(payload.metrics().size());
    for (Metric metric : payload.metrics()) {
      boolean live = metric.stored() && !metric.historical();
      boolean stuck =
          live
              && source == Rule.Timestamps.AUTO
              && standsStill(edgeNode, topic.device(), metric, payload.timeMs());
      if (stuck) {
        notices.accept(NOTICE);
      }
      metrics.add(
          stuck || (live && source == Rule.Timestamps.MESSAGE)
              ? metric.at(payload.timeMs())
              : metric);
    }
    return new SparkplugPayload(payload.timeMs(), payload.seq(), metrics, payload.problem());
  }

  private boolean standsStill(String edgeNode, String device, Metric metric, long sentMs) {
    if (metric.value() == null || sentMs == Metric.NO_TIME) {
      return false;
    }
    var key =
        new Key(
            edgeNode,
            device,
            metric.name() == null ? metric.alias() : metric.name(),
            metric.member());
    long hash =
        metric.value() instanceof Double number
            ? Double.doubleToLongBits(number)
            : metric.value().toString().hashCode();
    First first =
        firsts
            .asMap()
            .merge(key, new First(metric.time(), hash, sentMs, Long.MAX_VALUE), First::followedBy);
    if (metric.name() != null && metric.alias() != null) {
      firsts.put(new Key(edgeNode, device, metric.alias(), metric.member()), first);
    }
    return sentMs >= first.changedMs() && sentMs != metric.time();
  }
}

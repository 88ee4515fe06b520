package io.sluice.datanode.mqtt.sparkplug;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.common.value.Quality;
import io.sluice.datanode.mqtt.rule.Rule;
import io.sluice.datanode.mqtt.sparkplug.core.Metric;
import io.sluice.datanode.mqtt.sparkplug.core.SparkplugPayload;
import io.sluice.datanode.mqtt.sparkplug.core.SparkplugTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Chooses between the timestamp of a metric and that of its message. Some publishers give every
 * value of a metric the same timestamp, so that each would replace the previous one. Thread-safe.
 */
final class MetricTimes {
  private static final String NOTICE =
      "a value has changed while its timestamp stood still, so it has the timestamp of its message. Set timestamps = message in a rule";

  private static final int ENTRY_BYTES = 400;
  private static final long TICK_MS = 1_000;

  private final Cache<Key, First> firsts;

  /** A metric, which {@code id} identifies by its name or its alias. */
  private record Key(String edgeNode, String device, Object id, String member) {}

  /**
   * The first value and quality that had the latest timestamp of a metric.
   *
   * @param changedMs the timestamp of the first message that had another value; {@link
   *     Long#MAX_VALUE} if none had
   * @param ticks whether the metric has had another timestamp before
   * @param known whether that quality lets the value be known
   */
  private record First(
      long timeMs, long valueHash, long sentMs, long changedMs, boolean ticks, boolean known) {
    First followedBy(First next) {
      if (next.timeMs < timeMs && next.known != known && next.sentMs > sentMs) {
        // At its own time, it would neither begin nor end the gap.
        return new First(
            next.timeMs, next.valueHash, next.sentMs, next.sentMs, /* ticks= */ false, next.known);
      }
      if (next.timeMs != timeMs) {
        return new First(
            next.timeMs,
            next.valueHash,
            next.sentMs,
            Long.MAX_VALUE,
            /* ticks= */ true,
            next.known);
      }
      return next.valueHash != valueHash && next.sentMs > sentMs
          ? new First(timeMs, valueHash, sentMs, Math.min(changedMs, next.sentMs), ticks, known)
          : this;
    }

    /**
     * Returns the timestamp for a value of a later message. A clock that is only coarse keeps its
     * offset.
     */
    long timeOf(long messageMs) {
      if (messageMs < changedMs) {
        return timeMs;
      }
      return ticks && messageMs - sentMs < TICK_MS ? timeMs + (messageMs - sentMs) : messageMs;
    }
  }

  MetricTimes(long heapBytesMax) {
    firsts =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(heapBytesMax / ENTRY_BYTES)
            .build();
  }

  Draft draft() {
    return new Draft();
  }

  /** Reads consecutive messages, which are read again if their write fails. Not thread-safe. */
  final class Draft {
    private final Map<Key, First> pending = new HashMap<>();
    private final List<Map.Entry<Key, First>> changes = new ArrayList<>();

    /**
     * Returns a payload with the timestamps under which its values are stored.
     *
     * @param chosen gets the timestamps that may belong to another value of their metric
     */
    SparkplugPayload apply(
        SparkplugTopic topic,
        SparkplugPayload payload,
        Rule.Timestamps source,
        LongConsumer chosen,
        Consumer<String> notices) {
      String edgeNode = topic.edgeNode();
      List<Metric> metrics = new ArrayList<>(payload.metrics().size());
      for (Metric metric : payload.metrics()) {
        long time =
            switch (metric.stored() && !metric.historical() ? source : Rule.Timestamps.METRIC) {
              case METRIC -> metric.time();
              case MESSAGE -> payload.timeMs();
              case AUTO -> choose(edgeNode, topic.device(), metric, payload.timeMs(), chosen);
            };
        if (time != metric.time()) {
          chosen.accept(time);
          if (source == Rule.Timestamps.AUTO) {
            notices.accept(NOTICE);
          }
        }
        metrics.add(metric.at(time));
      }
      return new SparkplugPayload(payload.timeMs(), payload.seq(), metrics, payload.problem());
    }

    private long choose(
        String edgeNode, String device, Metric metric, long sentMs, LongConsumer chosen) {
      if (sentMs == Metric.NO_TIME) {
        return metric.time();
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
              : String.valueOf(metric.value()).hashCode();
      var own =
          new First(
              metric.time(),
              31 * hash + metric.quality(),
              sentMs,
              Long.MAX_VALUE,
              /* ticks= */ false,
              !Quality.isUnknown(metric.quality()));
      First known = pending.getOrDefault(key, firsts.getIfPresent(key));
      First first = known == null ? own : known.followedBy(own);
      if (!first.ticks() && sentMs != metric.time()) {
        // Only the stored point can tell whether this timestamp stood still before it was first
        // seen.
        chosen.accept(metric.time());
      }
      put(key, first);
      if (metric.name() != null && metric.alias() != null) {
        put(new Key(edgeNode, device, metric.alias(), metric.member()), first);
      }
      return sentMs == metric.time() ? sentMs : first.timeOf(sentMs);
    }

    private void put(Key key, First first) {
      pending.put(key, first);
      changes.add(Map.entry(key, first));
    }

    /** Returns the position after the messages so far. */
    int position() {
      return changes.size();
    }

    /** Lets later drafts continue from a position. */
    void commit(int position) {
      changes
          .subList(0, position)
          .forEach(change -> firsts.put(change.getKey(), change.getValue()));
    }
  }
}

package io.sluice.datanode.mqtt.sparkplug;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeScale;
import io.sluice.common.value.Quality;
import io.sluice.datanode.mqtt.payload.Limits;
import io.sluice.datanode.mqtt.payload.MalformedPayloadException;
import io.sluice.datanode.mqtt.payload.Payload;
import io.sluice.datanode.mqtt.payload.PayloadParser;
import io.sluice.datanode.mqtt.rule.Rule;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.mqtt.sparkplug.core.Absence;
import io.sluice.datanode.mqtt.sparkplug.core.EdgeNode;
import io.sluice.datanode.mqtt.sparkplug.core.Metric;
import io.sluice.datanode.mqtt.sparkplug.core.Reordering;
import io.sluice.datanode.mqtt.sparkplug.core.SparkplugPayload;
import io.sluice.datanode.mqtt.sparkplug.core.SparkplugTopic;
import io.sluice.datanode.mqtt.sparkplug.core.Transition;
import io.sluice.datanode.write.collision.Origin;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** Turns a Sparkplug message into rows and the next state of its edge node. Changes nothing. */
public final class SparkplugReader {

  /** The points and the row of a metric take this many times its own heap. */
  private static final int HEAP_FACTOR = 3;

  private final PayloadParser paths;
  private final int messageBytesMax;

  /**
   * A received message.
   *
   * @param payload null if no message has arrived, but a wait for one has ended
   * @param unreadable why the payload is not available, or null
   * @param queued whether it has QoS 1
   * @param arrival returns a timestamp that increases for each edge node
   */
  public record Delivery(
      String topic,
      ByteBuffer payload,
      String unreadable,
      boolean queued,
      ToLongFunction<String> arrival) {}

  /**
   * What a message leads to.
   *
   * @param edgeNode null, like {@code next}, if it concerns no edge node
   * @param payload null if the message is ignored
   * @param notice what the operator should know although nothing was rejected; or null
   */
  public record Effect(
      String edgeNode, EdgeNode next, Payload payload, String notice, int unresolved) {
    static final Effect IGNORED = of(null);

    static Effect of(Payload payload) {
      return new Effect(null, null, payload, null, 0);
    }
  }

  /** Reserves heap for a message. */
  @FunctionalInterface
  public interface Memory {
    /**
     * Returns null, or why the message can never get the memory.
     *
     * @throws StatusException if it may get the memory later
     */
    String reserve(long bytes) throws StatusException;
  }

  /**
   * The state in which a message is read.
   *
   * @param justConnected whether the broker may still be delivering the messages that it has kept
   */
  record Known(
      Function<String, EdgeNode> nodes,
      MetricTimes.Draft times,
      boolean full,
      long nowMs,
      boolean justConnected) {}

  /**
   * Creates a reader that takes the prefix of its paths and the unit of timestamps from a parser.
   */
  public SparkplugReader(PayloadParser paths, int messageBytesMax) {
    this.paths = paths;
    this.messageBytesMax = messageBytesMax;
  }

  /**
   * Returns the rows of a message without any earlier one; null if it is ignored. A value that has
   * only an alias appears as unresolved.
   */
  public Payload preview(Delivery delivery, Rules rules) {
    boolean holdNothing =
        SparkplugTopic.parse(delivery.topic())
            .filter(topic -> topic.kind() == SparkplugTopic.Kind.DATA)
            .isPresent();
    try {
      return read(
              delivery,
              rules,
              new Known(
                  id -> EdgeNode.UNKNOWN,
                  new MetricTimes(0).draft(),
                  holdNothing,
                  0,
                  /* justConnected= */ false),
              bytes -> null)
          .payload();
    } catch (StatusException e) {
      throw new IllegalStateException("a preview reserves no memory", e);
    }
  }

  /** Returns the rule for an edge node as a whole. */
  static Rule ruleOf(String edgeNode, Rules rules) {
    return rules.match(birthTopic(edgeNode));
  }

  private static String birthTopic(String edgeNode) {
    return SparkplugTopic.of(edgeNode, "NBIRTH");
  }

  Effect read(Delivery delivery, Rules rules, Known known, Memory memory) throws StatusException {
    boolean ignored = rules.match(delivery.topic()).ignored();
    SparkplugTopic topic = SparkplugTopic.parse(delivery.topic()).orElse(null);
    if (topic == null || delivery.topic().length() > Limits.PATH_CHARS_MAX) {
      return ignored || SparkplugTopic.isFromHost(delivery.topic())
          ? Effect.IGNORED
          : Effect.of(
              Payload.malformed(
                  "the topic is not spBv1.0/GROUP/TYPE/NODE, with /DEVICE for DBIRTH, DDATA and"
                      + " DDEATH, in at most 512 characters"));
    }
    String id = topic.edgeNode();
    EdgeNode node = known.nodes().apply(id);
    Rule rule = ruleOf(id, rules);
    if (ignored && rule.ignored()) {
      EdgeNode next = node.unconfirmed();
      return next.equals(node) ? Effect.IGNORED : new Effect(id, next, null, null, 0);
    }
    ToLongFunction<String> arrival = delivery.arrival();
    Transition.Circumstances circumstances =
        new Transition.Circumstances(
            delivery.queued(),
            rule.fixedAliases(),
            known.full(),
            known.nowMs(),
            () -> arrival.applyAsLong(id),
            paths.precision());
    var absence = new Absence(paths.precision(), known.justConnected(), circumstances.arrival());
    if (delivery.payload() == null) {
      Transition.Result result =
          absence.apply(node, null, Transition.ofSilence(node, circumstances));
      return new Effect(
          id, result.node(), rows(id, rule, result, Map.of(), Set.of()), result.notice(), 0);
    }
    Set<String> notices = new HashSet<>();
    Map<Long, Origin.Place> places = Map.of();
    Transition.Result result;
    try {
      Set<Long> chosenMs = new HashSet<>();
      SparkplugPayload timed =
          known
              .times()
              .apply(
                  topic, decode(delivery, memory), rule.timestamps(), chosenMs::add, notices::add);
      SparkplugPayload payload = convertTimes(timed, paths.precision());
      // An ignored message still has a sequence number.
      if (ignored) {
        payload = new SparkplugPayload(payload.timeMs(), payload.seq(), List.of(), null);
      }
      places = places(payload, timed, chosenMs, circumstances.arrival());
      var message = new Reordering.Received(topic, payload, circumstances);
      result = absence.apply(node, message, Reordering.apply(node, message));
    } catch (MalformedPayloadException e) {
      result = Transition.ofUnreadable(node, topic, e.getMessage(), circumstances);
    }
    // An ignored message can release the values of others.
    boolean storesNothing =
        ignored && result.points().stream().allMatch(point -> point.name().equals(Quality.ONLINE));
    Payload rows = storesNothing ? null : rows(id, rule, result, places, notices);
    return new Effect(id, result.node(), rows, result.notice(), result.unresolved());
  }

  /**
   * Returns the timestamps of a payload that its sender has not clearly named.
   *
   * @param inMs the same metrics before their times were converted
   */
  private static Map<Long, Origin.Place> places(
      SparkplugPayload payload, SparkplugPayload inMs, Set<Long> chosenMs, LongSupplier arrival) {
    Map<Long, Origin.Place> places = new HashMap<>();
    for (int i = 0; i < payload.metrics().size(); i++) {
      Metric metric = payload.metrics().get(i);
      if (metric.stored() && metric.time() == Metric.NO_TIME) {
        places.put(arrival.getAsLong(), Origin.Place.ARRIVAL);
      } else if (chosenMs.contains(inMs.metrics().get(i).time())) {
        places.putIfAbsent(metric.time(), Origin.Place.CHOSEN);
      }
    }
    return places;
  }

  private SparkplugPayload decode(Delivery delivery, Memory memory)
      throws MalformedPayloadException, StatusException {
    if (delivery.unreadable() != null) {
      throw new MalformedPayloadException(delivery.unreadable());
    }
    SparkplugPayload payload = SparkplugCodec.decode(delivery.payload(), messageBytesMax);
    String refusal =
        memory.reserve(HEAP_FACTOR * payload.metrics().stream().mapToLong(Metric::heapBytes).sum());
    if (refusal != null) {
      throw new MalformedPayloadException(refusal);
    }
    return payload;
  }

  private Payload rows(
      String edgeNode,
      Rule rule,
      Transition.Result result,
      Map<Long, Origin.Place> places,
      Set<String> notices) {
    try {
      String path = paths.path(rule.edgeNodePath(), birthTopic(edgeNode));
      return SparkplugRows.of(
              edgeNode, path, result.points(), places, paths.precision(), result.problem())
          .with(notices);
    } catch (MalformedPayloadException e) {
      return Payload.malformed(e.getMessage());
    }
  }

  /**
   * Converts the times of the metrics from milliseconds, and rejects the values of those that do
   * not fit.
   */
  private static SparkplugPayload convertTimes(SparkplugPayload payload, TimePrecision precision) {
    TimeScale scale = TimeScale.fromMs(precision);
    if (scale.isIdentity()) {
      return payload;
    }
    List<Metric> converted = new ArrayList<>(payload.metrics().size());
    String cause = payload.problem();
    for (Metric metric : payload.metrics()) {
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
    return new SparkplugPayload(payload.timeMs(), payload.seq(), converted, cause);
  }
}

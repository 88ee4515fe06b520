package io.sluice.datanode.mqtt.payload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.lineprotocol.Precision;
import io.sluice.datanode.mqtt.rule.JsonKey;
import io.sluice.datanode.mqtt.rule.Mapping;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads JSON as a rule describes it. It finds the readings of a message and the path, timestamp and
 * values of each one, and leaves the values to {@link PlainJson}.
 */
final class MappedJson {
  private static final Pattern INDEX = Pattern.compile("\\d{1,9}");

  private final JsonNode message;
  private final Mapping mapping;
  private final List<JsonKey> pathKeys;
  private final TopicPaths paths;
  private final String topic;
  private final TimeBase base;
  private final LongSupplier arrival;
  private final PlainJson values;
  private final DeviceClocks.Readings clocks;

  /** The time of the last reading, which alone can be live. */
  private JsonNode lastTime;

  MappedJson(
      JsonNode message,
      Mapping mapping,
      TopicPaths paths,
      String topic,
      TimeBase ofNode,
      LongSupplier arrival,
      DeviceClocks.Readings clocks) {
    this.clocks = clocks;
    this.message = message;
    this.mapping = mapping;
    this.pathKeys = mapping.path() == null ? List.of() : mapping.path().keys();
    this.paths = paths;
    this.topic = topic;
    this.base =
        new TimeBase(
            Objects.requireNonNullElse(mapping.time().zone(), ofNode.zone()), ofNode.precision());
    this.arrival = arrival;
    this.values = new PlainJson(mapping);
  }

  Payload read() throws MalformedPayloadException {
    List<JsonNode> readings = readings();
    if (!readings.isEmpty()) {
      lastTime = timeOf(readings.get(readings.size() - 1));
    }
    for (JsonNode reading : readings) {
      try {
        read(reading);
      } catch (MalformedPayloadException e) {
        values.leaveOut(e);
      }
    }
    return values.payload();
  }

  private List<JsonNode> readings() throws MalformedPayloadException {
    if (mapping.arrayKey() != null) {
      JsonNode array = find(message, mapping.arrayKey());
      if (!array.isArray()) {
        throw new MalformedPayloadException(
            "the message has no array \"%s\", which the rule's array_key names"
                .formatted(mapping.arrayKey()));
      }
      return array.valueStream().toList();
    }
    boolean ofReadings =
        message.isArray()
            && (!pathKeys.isEmpty()
                || !mapping.valueKeys().isEmpty()
                || message
                    .valueStream()
                    .allMatch(element -> timeKey(element, /* anyNumber= */ true) != null));
    return ofReadings ? message.valueStream().toList() : List.of(message);
  }

  private void read(JsonNode reading) throws MalformedPayloadException {
    List<String> path =
        mapping.path() == null
            ? paths.nodes(topic)
            : paths.nodes(mapping.path(), topic, key -> nodeName(reading, key));
    JsonKey timeKey = timeKey(reading);
    ReadingTime time = time(timeOf(reading), path);
    pathKeys.forEach(key -> remove(reading, key));
    if (timeKey != null) {
      remove(reading, timeKey);
    }
    values.begin(topic, reading);
    List<JsonKey> keys = mapping.valueKeys();
    if (keys.isEmpty() || (keys.size() == 1 && message.isValueNode() && mapping.type() != null)) {
      values.readAt(reading, path, time);
    } else if (keys.stream().allMatch(key -> find(reading, key).isMissingNode())) {
      throw new MalformedPayloadException(
          "a reading has none of the keys %s, which the rule's value_keys names".formatted(keys));
    } else if (keys.size() == 1) {
      values.readAt(find(reading, keys.get(0)), path, time);
    } else {
      for (JsonKey key : keys) {
        JsonNode value = find(reading, key);
        values.readAt(value, value.isValueNode() ? below(path, key) : path, time);
      }
    }
  }

  private static List<String> below(List<String> path, JsonKey key) {
    return Stream.concat(path.stream(), Stream.of(LinePaths.node(key.last()))).toList();
  }

  private String nodeName(JsonNode reading, JsonKey key) throws MalformedPayloadException {
    JsonNode name = find(reading, key);
    if (name.isMissingNode()) {
      name = find(message, key);
    }
    if (!name.isValueNode() || name.isNull() || name.asText().isEmpty()) {
      throw new MalformedPayloadException(
          "a reading has no text or number \"%s\", which the rule's path needs".formatted(key));
    }
    return name.asText();
  }

  /** Returns the key that holds the timestamp, or null if there is none. */
  private JsonKey timeKey(JsonNode json) {
    // A rule that has a unit or an earliest date expects small timestamps.
    Mapping.Time time = mapping.time();
    return timeKey(json, time.unit() != Precision.GUESSED || time.notBeforeMs() != Long.MIN_VALUE);
  }

  private JsonKey timeKey(JsonNode json, boolean anyNumber) {
    JsonKey key = mapping.time().key();
    if (key != null) {
      JsonNode time = find(json, key);
      return time.isMissingNode() || time.isNull() ? null : key;
    }
    String customary = mapping.time().none() ? null : JsonTimestamps.key(json, anyNumber);
    return customary == null ? null : new JsonKey(List.of(customary));
  }

  /** Returns the timestamp of a reading or else of its message, or null. */
  private JsonNode timeOf(JsonNode reading) {
    for (JsonNode owner : List.of(reading, message)) {
      JsonKey key = timeKey(owner);
      if (key != null) {
        return find(owner, key);
      }
    }
    return null;
  }

  private ReadingTime time(JsonNode value, List<String> path) throws MalformedPayloadException {
    if (value != null) {
      ReadingTime time =
          JsonTimestamps.read(
              value,
              mapping.time().unit(),
              base.precision(),
              local -> localTime(local, path, value.equals(lastTime)));
      if (base.precision().toMs(time.timestamp().getAsLong()) >= mapping.time().notBeforeMs()) {
        return time;
      }
    }
    return ReadingTime.ofArrival(arrival);
  }

  private ReadingTime localTime(LocalDateTime local, List<String> path, boolean newest) {
    ReadingTime time =
        ReadingTime.of(clocks.resolve(topic + path, local, base.zone(), newest), base.precision());
    return base.zone().getRules().getValidOffsets(local).isEmpty() ? time.skipped() : time;
  }

  private static JsonNode find(JsonNode json, JsonKey key) {
    return find(json, key.names());
  }

  private static JsonNode find(JsonNode json, List<String> names) {
    JsonNode found = json;
    for (String name : names) {
      found =
          found.isArray() && INDEX.matcher(name).matches()
              ? found.path(Integer.parseInt(name))
              : found.path(name);
    }
    return found;
  }

  private static void remove(JsonNode json, JsonKey key) {
    if (find(json, key.names().subList(0, key.names().size() - 1)) instanceof ObjectNode parent) {
      parent.remove(key.last());
    }
  }
}

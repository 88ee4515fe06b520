package io.sluice.datanode.mqtt.payload;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.value.Conversions;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.mqtt.rule.Mapping;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.collision.Origin;
import io.sluice.datanode.write.collision.SentRow;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/**
 * Reads the values of JSON of any shape. The path of a value consists of its reading's path and the
 * keys and array indexes that lead to the value.
 */
final class PlainJson {
  /** The measurement of a value that has no name. */
  private static final String UNNAMED = "value";

  private final Mapping mapping;
  private final List<TypedRow> rows = new ArrayList<>();
  private final List<SentRow> sent = new ArrayList<>();

  /** Why a value was left out, or null. */
  private String problem;

  /** The {@link Origin#topic} of the current reading. */
  private long topic;

  /** The place of the current reading if it has a timestamp. */
  private Origin.Place place;

  /** Lets the rows of consecutive readings share one string. */
  private String lastDevice;

  PlainJson(Mapping mapping) {
    this.mapping = mapping;
  }

  /**
   * Begins a reading. If it has the key "value", its texts say whose value that is, as in {@code
   * {"tag":"flow","value":3.5}}. They then tell it from other readings, just as its topic does.
   */
  void begin(String topicName, JsonNode reading) {
    topic = Origin.hash(topicName);
    place = Origin.Place.NAMED;
    if (reading.has(UNNAMED) || reading.has("Value")) {
      for (Map.Entry<String, JsonNode> member : reading.properties()) {
        if (member.getValue().isTextual() && !member.getKey().equalsIgnoreCase(UNNAMED)) {
          // An even number keeps the sum from becoming 0.
          topic += 2 * Origin.hash(member.getKey() + "=" + member.getValue().textValue());
          place = Origin.Place.SHARED;
        }
      }
    }
  }

  /** Reads the values of a container below a path, or a single value as the series at the path. */
  void readAt(JsonNode json, List<String> path, ReadingTime time) throws MalformedPayloadException {
    if (json.isValueNode()) {
      // A series needs a device below root.
      int deviceNodes = Math.max(2, path.size() - 1);
      Row row = new Row();
      row.add(path.size() > 2 ? path.get(deviceNodes) : UNNAMED, json);
      add(row, String.join(".", path.subList(0, deviceNodes)), time);
    } else {
      String device = String.join(".", path);
      lastDevice = device.equals(lastDevice) ? lastDevice : device;
      readContainer(json, lastDevice, time);
    }
  }

  /** Returns all that has been read. */
  Payload payload() {
    return new Payload(rows, List.of(), sent, problem);
  }

  private void readContainer(JsonNode json, String device, ReadingTime time)
      throws MalformedPayloadException {
    Row row = new Row();
    Iterator<Map.Entry<String, JsonNode>> members = json.properties().iterator();
    for (int i = 0; i < json.size(); i++) {
      Map.Entry<String, JsonNode> member =
          json.isArray() ? Map.entry(Integer.toString(i), json.get(i)) : members.next();
      try {
        readMember(member.getKey(), member.getValue(), row, device, time);
      } catch (MalformedPayloadException e) {
        leaveOut(e);
      }
    }
    add(row, device, time);
  }

  /** Continues after a part that cannot be read, unless the whole message is too large. */
  void leaveOut(MalformedPayloadException cause) throws MalformedPayloadException {
    Limits.checkRows(rows.size());
    problem = cause.getMessage();
  }

  /** An empty key adds no level, like an empty level of a topic. */
  private void readMember(String key, JsonNode value, Row row, String device, ReadingTime time)
      throws MalformedPayloadException {
    if (mapping.omitted().contains(key)) {
      return;
    }
    String node = key.isEmpty() ? "" : Limits.checkPath(LinePaths.node(key));
    if (value.isContainerNode()) {
      readContainer(value, key.isEmpty() ? device : Limits.checkPath(device + "." + node), time);
    } else if (key.isEmpty()) {
      Row own = new Row();
      own.add(UNNAMED, value);
      add(own, device, time);
    } else {
      row.add(node, value);
    }
  }

  private void add(Row row, String device, ReadingTime time) throws MalformedPayloadException {
    if (!row.names.isEmpty()) {
      long timestamp = time.timestamp().getAsLong();
      var origin =
          new Origin(time.arrival() ? Origin.Place.ARRIVAL : place, 0, topic, /* distinct= */ true);
      rows.add(new TypedRow(device, false, timestamp, row.names, row.types, row.values));
      sent.add(SentRow.of(device, timestamp, time.droppedNanos(), row.names, row.values, origin));
      Limits.checkRows(rows.size());
    }
  }

  /** The values of one device. */
  private final class Row {
    final List<String> names = new ArrayList<>();
    final List<TSDataType> types = new ArrayList<>();
    final List<Object> values = new ArrayList<>();

    /** Integers are DOUBLE too, because a sensor that sends 21 may send 21.5 next. */
    void add(String name, JsonNode value) {
      TSDataType declared = mapping.typeOf(name);
      if (declared != null && !value.isNull()) {
        addDeclared(name, declared, value);
      } else if (value.isBoolean()) {
        add(name, TSDataType.BOOLEAN, value.booleanValue());
      } else if (value.isTextual()) {
        addText(name, value.textValue());
      } else if (value.isLong()
          && (value.longValue() > Conversions.DOUBLE_EXACT_MAX
              || value.longValue() < -Conversions.DOUBLE_EXACT_MAX)) {
        add(name, TSDataType.INT64, value.longValue());
      } else if (value.isBigInteger()) {
        problem =
            "the integer of "
                + name
                + " is outside the range of INT64. Send it as a string, or with a decimal point to have it rounded";
      } else if (value.isNumber()) {
        add(name, TSDataType.DOUBLE, value.doubleValue());
      }
    }

    private void addDeclared(String name, TSDataType type, JsonNode value) {
      try {
        add(name, type, DeclaredValues.convert(value, type));
      } catch (IllegalArgumentException e) {
        problem =
            new MalformedPayloadException(
                    value,
                    "a value of type %s, which the rule sets for %s".formatted(type, name),
                    e)
                .getMessage();
      }
    }

    private void addText(String name, String text) {
      try {
        add(name, TSDataType.TEXT, new Binary(Conversions.toBytes(text)));
      } catch (IllegalArgumentException e) {
        problem = "the text of " + name + " is not valid Unicode";
      }
    }

    private void add(String name, TSDataType type, Object value) {
      names.add(name);
      types.add(type);
      values.add(value);
    }
  }
}

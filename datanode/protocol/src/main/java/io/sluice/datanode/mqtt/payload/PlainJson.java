package io.sluice.datanode.mqtt.payload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.common.value.Conversions;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.session.TypedRow;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/**
 * Reads JSON of any shape. The path of a value consists of the topic's path and the keys and array
 * indexes that lead to the value.
 */
final class PlainJson {
  /** The measurement of a value that has no name. */
  private static final String UNNAMED = "value";

  private final List<TypedRow> rows = new ArrayList<>();

  /** Why a value was left out, or null. */
  private String problem;

  private PlainJson() {}

  /**
   * Reads a message.
   *
   * @param topic the nodes of the topic's path
   */
  static Payload read(JsonNode json, List<String> topic, ZoneId zone, LongSupplier arrivalMs)
      throws MalformedPayloadException {
    PlainJson reader = new PlainJson();
    String path = String.join(".", topic);
    if (json.isValueNode()) {
      // A series needs a device below root.
      int last = topic.size() - 1;
      Row row = reader.new Row();
      row.add(last > 1 ? topic.get(last) : UNNAMED, json);
      reader.add(row, last > 1 ? String.join(".", topic.subList(0, last)) : path, arrivalMs);
    } else if (json.isArray() && allHaveTimestamps(json)) {
      for (JsonNode element : json) {
        try {
          reader.readReading(element, path, zone, arrivalMs);
        } catch (MalformedPayloadException e) {
          reader.leaveOut(e);
        }
      }
    } else {
      reader.readReading(json, path, zone, arrivalMs);
    }
    return new Payload(reader.rows, List.of(), reader.problem);
  }

  private static boolean allHaveTimestamps(JsonNode array) {
    return array.valueStream().allMatch(element -> JsonTimestamps.key(element) != null);
  }

  private void readReading(JsonNode json, String device, ZoneId zone, LongSupplier arrivalMs)
      throws MalformedPayloadException {
    String key = JsonTimestamps.key(json);
    if (key == null) {
      readContainer(json, device, arrivalMs);
    } else {
      long timeMs = JsonTimestamps.toMillis(((ObjectNode) json).remove(key), zone);
      readContainer(json, device, () -> timeMs);
    }
  }

  private void readContainer(JsonNode json, String device, LongSupplier timeMs)
      throws MalformedPayloadException {
    Row row = new Row();
    Iterator<Map.Entry<String, JsonNode>> members = json.properties().iterator();
    for (int i = 0; i < json.size(); i++) {
      Map.Entry<String, JsonNode> member =
          json.isArray() ? Map.entry(Integer.toString(i), json.get(i)) : members.next();
      try {
        readMember(member.getKey(), member.getValue(), row, device, timeMs);
      } catch (MalformedPayloadException e) {
        leaveOut(e);
      }
    }
    add(row, device, timeMs);
  }

  /** Continues after a part that cannot be read, unless the whole message is too large. */
  private void leaveOut(MalformedPayloadException cause) throws MalformedPayloadException {
    Limits.checkRows(rows.size());
    problem = cause.getMessage();
  }

  /** An empty key adds no level, like an empty level of a topic. */
  private void readMember(String key, JsonNode value, Row row, String device, LongSupplier timeMs)
      throws MalformedPayloadException {
    String node = key.isEmpty() ? "" : Limits.checkPath(LinePaths.node(key));
    if (value.isContainerNode()) {
      readContainer(value, key.isEmpty() ? device : Limits.checkPath(device + "." + node), timeMs);
    } else if (key.isEmpty()) {
      Row own = new Row();
      own.add(UNNAMED, value);
      add(own, device, timeMs);
    } else {
      row.add(node, value);
    }
  }

  private void add(Row row, String device, LongSupplier timeMs) throws MalformedPayloadException {
    if (!row.names.isEmpty()) {
      rows.add(new TypedRow(device, false, timeMs.getAsLong(), row.names, row.types, row.values));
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
      if (value.isBoolean()) {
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

package io.sluice.datanode.mqtt.payload;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.value.Conversions;
import io.sluice.datanode.lineprotocol.FailedReadings;
import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.write.BlobText;
import io.sluice.datanode.write.collision.Origin;
import io.sluice.datanode.write.collision.SentRow;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.utils.DateUtils;

/**
 * Reads IoTDB's JSON payload: an object with one row ({@code timestamp}) or several rows ({@code
 * timestamps}) of one device, or an array of such objects.
 */
final class IotdbJson {
  private final List<TypedRow> typed = new ArrayList<>();
  private final List<TextRow> texts = new ArrayList<>();
  private final List<SentRow> sent = new ArrayList<>();
  private final List<String> confinement;
  private final TimePrecision precision;

  /** What the rows of one object share. The types are empty if the object declares none. */
  private record Columns(String device, List<String> names, List<TSDataType> types) {}

  private IotdbJson(List<String> confinement, TimePrecision precision) {
    this.precision = precision;
    this.confinement = confinement;
  }

  static boolean matches(JsonNode json) {
    JsonNode first = json.isArray() ? json.path(0) : json;
    return first.has("device") && first.path("measurements").path(0).isTextual();
  }

  /**
   * Reads a message.
   *
   * @param confinement the nodes with which every device must begin
   */
  static Payload read(
      JsonNode json, List<String> confinement, TimePrecision precision, LongSupplier arrival)
      throws MalformedPayloadException {
    IotdbJson reader = new IotdbJson(confinement, precision);
    if (json.isArray()) {
      for (JsonNode element : json) {
        // Without timestamps, two elements for one series would overwrite each other.
        reader.readObject(element, null);
      }
    } else {
      reader.readObject(json, arrival);
    }
    if (!reader.typed.isEmpty() && !reader.texts.isEmpty()) {
      throw new MalformedPayloadException(
          "only some elements of the array have \"datatypes\". Add them to all elements");
    }
    return new Payload(
        reader.typed, reader.texts, reader.sent, null, List.of(), /* iotdbJson= */ true);
  }

  private void readObject(JsonNode object, LongSupplier arrival) throws MalformedPayloadException {
    Columns columns = columns(object);
    checkConfined(columns.device());
    if (object.hasNonNull("timestamp")) {
      addRow(columns, time(object.get("timestamp")), object.path("values"));
    } else if (object.hasNonNull("timestamps")) {
      JsonNode times = array(object.get("timestamps"), "timestamps");
      JsonNode rows = array(object.path("values"), "values", times.size(), "timestamps");
      for (int i = 0; i < times.size(); i++) {
        addRow(columns, time(times.get(i)), rows.get(i));
      }
    } else if (arrival != null) {
      addRow(columns, ReadingTime.ofArrival(arrival), object.path("values"));
    } else {
      throw new MalformedPayloadException(
          "each element of the array needs \"timestamp\" or \"timestamps\"");
    }
  }

  private void checkConfined(String device) throws MalformedPayloadException {
    try {
      if (!confinement.isEmpty()
          && Collections.indexOfSubList(PathPattern.split(LegalPath.of(device)), confinement)
              != 0) {
        throw new MalformedPayloadException(
            device,
            "at or below "
                + String.join(".", confinement)
                + ", to which its topic confines it (see mqtt_confine_to_prefix)",
            null);
      }
    } catch (StatusException e) {
      throw new MalformedPayloadException(device, "a legal path", e);
    }
  }

  private static Columns columns(JsonNode object) throws MalformedPayloadException {
    if (!object.path("device").isTextual()) {
      throw new MalformedPayloadException("\"device\" must be a path such as \"root.plant.pump\"");
    }
    List<String> names = new ArrayList<>();
    for (JsonNode name : array(object.path("measurements"), "measurements")) {
      names.add(Limits.checkPath(text(name)));
    }
    List<TSDataType> types = new ArrayList<>();
    if (object.hasNonNull("datatypes")) {
      for (JsonNode type :
          array(object.get("datatypes"), "datatypes", names.size(), "measurements")) {
        try {
          types.add(TSDataType.valueOf(type.asText().toUpperCase(Locale.ROOT)));
        } catch (IllegalArgumentException e) {
          throw new MalformedPayloadException(type, "a data type", e);
        }
      }
    }
    return new Columns(Limits.checkPath(object.get("device").textValue()), names, types);
  }

  private void addRow(Columns columns, ReadingTime when, JsonNode row)
      throws MalformedPayloadException {
    array(row, "values", columns.names().size(), "measurements");
    long time = when.timestamp().getAsLong();
    Origin origin = when.arrival() ? Origin.UNTIMED : Origin.NAMED;
    Limits.checkRows(typed.size() + texts.size() + 1);
    if (columns.types().isEmpty()) {
      List<String> names = new ArrayList<>();
      List<String> values = new ArrayList<>();
      for (int i = 0; i < row.size(); i++) {
        // A null is omitted, because no type can be inferred from it.
        if (!row.get(i).isNull()) {
          names.add(columns.names().get(i));
          values.add(text(row.get(i)));
        }
      }
      texts.add(new TextRow(columns.device(), false, time, names, values));
      sent.add(SentRow.of(columns.device(), time, when.droppedNanos(), names, values, origin));
    } else {
      List<Object> values = new ArrayList<>();
      for (int i = 0; i < row.size(); i++) {
        values.add(row.get(i).isNull() ? null : value(columns.types().get(i), row.get(i)));
      }
      typed.add(
          new TypedRow(columns.device(), false, time, columns.names(), columns.types(), values));
      sent.add(
          SentRow.of(columns.device(), time, when.droppedNanos(), columns.names(), values, origin));
    }
  }

  private static Object value(TSDataType type, JsonNode json) throws MalformedPayloadException {
    String text = text(json);
    if (type.isNumeric()
        && FailedReadings.WORD.matcher(text).matches()
        && !Conversions.isNumber(text)) {
      return null;
    }
    try {
      return switch (type) {
        case BOOLEAN -> Conversions.toBoolean(text);
        case INT32 -> Conversions.toInt(text);
        case INT64, TIMESTAMP -> Conversions.toLong(text);
        case FLOAT -> Conversions.toFloat(text);
        case DOUBLE -> Conversions.toDouble(text);
        case DATE -> DateUtils.parseDateExpressionToInt(LocalDate.parse(text));
        case TEXT, STRING -> new Binary(Conversions.toBytes(text));
        case BLOB -> BlobText.ofJson(text);
        default -> throw new MalformedPayloadException(type, "a supported data type", null);
      };
    } catch (IllegalArgumentException | DateTimeException e) {
      throw new MalformedPayloadException(json, "a value of type " + type, e);
    }
  }

  /** As in IoTDB, a timestamp is in the unit of the cluster. */
  private ReadingTime time(JsonNode json) throws MalformedPayloadException {
    try {
      // Python's time.time() * 1000 has a fraction.
      boolean decimal = json.isFloatingPointNumber() && json.canConvertToLong();
      long time = decimal ? json.longValue() : Long.parseLong(json.asText());
      double fraction = decimal ? json.doubleValue() - (double) time : 0;
      int droppedNanos = (int) (fraction * 1e9 / (double) precision.perSecond());
      return new ReadingTime(() -> time, droppedNanos, /* arrival= */ false);
    } catch (NumberFormatException e) {
      throw new MalformedPayloadException(json, "a timestamp in " + precision.plural(), e);
    }
  }

  private static String text(JsonNode json) throws MalformedPayloadException {
    if (json.isContainerNode()) {
      throw new MalformedPayloadException(json, "a number, string or boolean", null);
    }
    return json.asText();
  }

  private static JsonNode array(JsonNode json, String key) throws MalformedPayloadException {
    if (!json.isArray()) {
      throw new MalformedPayloadException("\"" + key + "\" must be an array");
    }
    return json;
  }

  private static JsonNode array(JsonNode json, String key, int size, String other)
      throws MalformedPayloadException {
    if (array(json, key).size() != size) {
      throw new MalformedPayloadException(
          "\"%s\" has %d elements, but \"%s\" has %d".formatted(key, json.size(), other, size));
    }
    return json;
  }
}

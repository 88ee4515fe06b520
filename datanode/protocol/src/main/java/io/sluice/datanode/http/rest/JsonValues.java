package io.sluice.datanode.http.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.net.LogText;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.value.Conversions;
import io.sluice.datanode.http.JsonFields;
import io.sluice.datanode.write.BlobText;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Converts JSON values to the types that a request declares. It never truncates a number. */
final class JsonValues {
  private static final int SHOWN_CHARS_MAX = 40;

  private JsonValues() {}

  static List<TSDataType> types(JsonNode names, String field, int count) throws StatusException {
    List<TSDataType> types = new ArrayList<>(count);
    for (String name : JsonFields.texts(JsonFields.array(names, field, count), field)) {
      types.add(
          switch (name.toUpperCase(Locale.ROOT)) {
            case "BOOLEAN",
                "INT32",
                "INT64",
                "FLOAT",
                "DOUBLE",
                "TEXT",
                "STRING",
                "BLOB",
                "DATE",
                "TIMESTAMP" ->
                TSDataType.valueOf(name.toUpperCase(Locale.ROOT));
            default ->
                throw JsonFields.invalid(
                    field, "an array of data types, which '" + brief(name) + "' is not");
          });
    }
    return types;
  }

  static long timestamp(JsonNode value) throws StatusException {
    if (!isLong(value)) {
      throw JsonFields.invalid("timestamps", "an array of integers");
    }
    return value.longValue();
  }

  /** Returns the value in the Java class that a row uses for the type; null for a JSON null. */
  static Object convert(JsonNode value, TSDataType type, String measurement)
      throws StatusException {
    if (value.isNull()) {
      return null;
    }
    Object converted;
    try {
      converted = value.isValueNode() && !overflowed(value) ? convertOrNull(value, type) : null;
    } catch (IllegalArgumentException | DateTimeException e) {
      converted = null;
    }
    if (converted == null) {
      throw new StatusException(
          StatusCode.METADATA_ERROR,
          "The value %s of measurement %s is not of the declared type %s."
              .formatted(brief(value.toString()), brief(measurement), type));
    }
    return converted;
  }

  private static Object convertOrNull(JsonNode value, TSDataType type) {
    return switch (type) {
      case BOOLEAN -> Conversions.toBoolean(value.asText());
      case INT32 -> Conversions.toInt(integer(value));
      case INT64, TIMESTAMP -> Conversions.toLong(integer(value));
      case FLOAT -> Conversions.toFloat(value.asText());
      case DOUBLE -> value.isDouble() ? value.doubleValue() : Conversions.toDouble(value.asText());
      case DATE -> date(value);
      case BLOB -> BlobText.ofJson(value.asText());
      default -> new Binary(Conversions.toBytes(value.asText()));
    };
  }

  /** The parser turns a number such as 1e999 into infinity. */
  private static boolean overflowed(JsonNode value) {
    return value.isDouble() && Double.isInfinite(value.doubleValue());
  }

  /** JSON does not distinguish 21.0 from 21. */
  private static String integer(JsonNode value) {
    return isLong(value) ? Long.toString(value.longValue()) : value.asText();
  }

  /** A number such as 5.0 counts, as long as a double has represented it exactly. */
  private static boolean isLong(JsonNode value) {
    return value.isIntegralNumber()
        ? value.canConvertToLong()
        : value.canConvertToExactIntegral() && Math.abs(value.doubleValue()) < 0x1p53;
  }

  /** Accepts 20260301, as IoTDB does, and "2026-03-01", which a query returns. */
  private static Integer date(JsonNode value) {
    int digits = value.intValue();
    LocalDate date =
        value.isInt()
            ? LocalDate.of(digits / 10_000, digits / 100 % 100, digits % 100)
            : LocalDate.parse(value.asText());
    return date.getYear() < 0 || date.getYear() > 9_999
        ? null
        : date.getYear() * 10_000 + date.getMonthValue() * 100 + date.getDayOfMonth();
  }

  private static String brief(String text) {
    return LogText.sanitize(text, SHOWN_CHARS_MAX);
  }
}

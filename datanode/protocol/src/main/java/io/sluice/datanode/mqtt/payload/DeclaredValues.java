package io.sluice.datanode.mqtt.payload;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.value.Conversions;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Converts a JSON value to the type that a rule declares for it. */
final class DeclaredValues {
  private DeclaredValues() {}

  /**
   * Returns the value as a row holds it.
   *
   * @throws IllegalArgumentException if the type cannot represent the value
   */
  static Object convert(JsonNode json, TSDataType type) {
    return switch (type) {
      case BOOLEAN -> toBoolean(digits(json));
      case INT32 -> Conversions.toInt(digits(json));
      case INT64 -> Conversions.toLong(digits(json));
      case FLOAT -> Conversions.toFloat(json.asText());
      case DOUBLE -> Conversions.toDouble(json.asText());
      default -> new Binary(Conversions.toBytes(json.asText()));
    };
  }

  private static boolean toBoolean(String text) {
    return text.equalsIgnoreCase("on")
        || (!text.equalsIgnoreCase("off") && Conversions.toBoolean(text));
  }

  /** Writes 21.0 as 21. From 2^53 on, such a number may have been rounded. */
  private static String digits(JsonNode json) {
    boolean whole =
        json.isFloatingPointNumber()
            && json.canConvertToExactIntegral()
            && Math.abs(json.doubleValue()) < 0x1p53;
    return whole ? Long.toString(json.longValue()) : json.asText();
  }
}

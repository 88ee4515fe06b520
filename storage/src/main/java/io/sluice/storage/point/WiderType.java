package io.sluice.storage.point;

import io.sluice.common.value.Conversions;
import org.apache.tsfile.enums.TSDataType;

/**
 * Conversions of typed values to a series' type: whole numbers in wider numeric types, FLOAT in
 * DOUBLE, texts in each other's types, INT64 and TIMESTAMP in each other. Stateless.
 */
public final class WiderType {
  private WiderType() {}

  /** Whether a series of type {@code to} takes values of type {@code from}. */
  public static boolean takes(TSDataType to, TSDataType from) {
    return from == to
        || switch (to) {
          case INT64 -> from == TSDataType.INT32 || from == TSDataType.TIMESTAMP;
          case TIMESTAMP -> from == TSDataType.INT32 || from == TSDataType.INT64;
          case FLOAT -> from == TSDataType.INT32;
          case DOUBLE ->
              from == TSDataType.INT32 || from == TSDataType.INT64 || from == TSDataType.FLOAT;
          case TEXT -> from == TSDataType.STRING;
          case STRING -> from == TSDataType.TEXT;
          case BLOB -> from == TSDataType.TEXT || from == TSDataType.STRING;
          default -> false;
        };
  }

  /**
   * A value in the class that {@code to} has, see {@link PointBatch}. A FLOAT becomes the DOUBLE
   * with its digits, so that 21.3 stays 21.3.
   *
   * @param value of a type that {@code to} takes
   * @throws IllegalArgumentException for an integer that would be rounded
   */
  public static Object value(TSDataType to, Object value) {
    return switch (to) {
      case INT64, TIMESTAMP -> ((Number) value).longValue();
      case FLOAT ->
          value instanceof Float same ? same : Conversions.toFloat(((Number) value).longValue());
      case DOUBLE ->
          value instanceof Float number
              ? (Object) ExactConversion.toDouble(number)
              : value instanceof Double
                  ? value
                  : (Object) Conversions.toDouble(((Number) value).longValue());
      default -> value;
    };
  }
}

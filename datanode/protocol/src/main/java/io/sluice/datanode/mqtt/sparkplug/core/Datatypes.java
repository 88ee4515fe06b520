package io.sluice.datanode.mqtt.sparkplug.core;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Maps the datatypes of Sparkplug 3.0, section 6.4.16, to those of series. */
public final class Datatypes {
  public static final int BOOLEAN = 11;

  private static final int INT8 = 1;
  private static final int INT16 = 2;
  private static final int INT32 = 3;
  private static final int INT64 = 4;
  private static final int UINT8 = 5;
  private static final int UINT16 = 6;
  private static final int UINT32 = 7;
  private static final int UINT64 = 8;
  private static final int FLOAT = 9;
  private static final int DOUBLE = 10;
  private static final int STRING = 12;
  private static final int DATE_TIME = 13;
  private static final int TEXT = 14;
  private static final int UUID = 15;

  /** A value as a row holds it. */
  record Typed(TSDataType type, Object value) {}

  private Datatypes() {}

  /** The wire does not tell the width and sign of an integer. */
  static boolean needsDatatype(Object value) {
    return value instanceof Integer || value instanceof Long;
  }

  /** Converts a value from the wire; null if it does not fit the datatype. */
  static Typed convert(int datatype, Object value) {
    if (value instanceof Integer || value instanceof Long) {
      return integer(datatype, (Number) value);
    } else if (value instanceof Float number && datatype == DOUBLE) {
      return new Typed(TSDataType.DOUBLE, number.doubleValue());
    } else if (value instanceof Float && isAmong(datatype, FLOAT)) {
      return new Typed(TSDataType.FLOAT, value);
    } else if (value instanceof Double && isAmong(datatype, FLOAT, DOUBLE)) {
      return new Typed(TSDataType.DOUBLE, value);
    } else if (value instanceof Boolean && isAmong(datatype, BOOLEAN)) {
      return new Typed(TSDataType.BOOLEAN, value);
    } else if (value instanceof String && isAmong(datatype, STRING, TEXT, UUID)) {
      return asText(value);
    } else if (value instanceof Binary && (datatype == 0 || datatype > UUID)) {
      return new Typed(TSDataType.BLOB, value);
    }
    return null;
  }

  /** Converts a value whose datatype is unknown. */
  static Typed asText(Object value) {
    String text =
        value instanceof Binary bytes
            ? "0x" + HexFormat.of().formatHex(bytes.getValues())
            : value.toString();
    return new Typed(TSDataType.TEXT, new Binary(text, StandardCharsets.UTF_8));
  }

  /** Publishers differ in whether they extend the sign, and in the field that holds a UInt32. */
  private static Typed integer(int datatype, Number value) {
    return switch (datatype) {
      case INT8 -> new Typed(TSDataType.INT32, (int) value.byteValue());
      case INT16 -> new Typed(TSDataType.INT32, (int) value.shortValue());
      case INT32 -> new Typed(TSDataType.INT32, value.intValue());
      case UINT8 -> new Typed(TSDataType.INT32, Byte.toUnsignedInt(value.byteValue()));
      case UINT16 -> new Typed(TSDataType.INT32, Short.toUnsignedInt(value.shortValue()));
      case UINT32 -> new Typed(TSDataType.INT64, Integer.toUnsignedLong(value.intValue()));
      case INT64 -> new Typed(TSDataType.INT64, value.longValue());
      case UINT64 -> value.longValue() < 0 ? null : new Typed(TSDataType.INT64, value.longValue());
      case DATE_TIME -> new Typed(TSDataType.TIMESTAMP, value.longValue());
      default -> null;
    };
  }

  private static boolean isAmong(int datatype, int... accepted) {
    return datatype == 0 || Arrays.stream(accepted).anyMatch(one -> one == datatype);
  }
}

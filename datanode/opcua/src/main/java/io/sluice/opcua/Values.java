package io.sluice.opcua;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Ticks;
import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.eclipse.milo.opcua.stack.core.OpcUaDataType;
import org.eclipse.milo.opcua.stack.core.StatusCodes;
import org.eclipse.milo.opcua.stack.core.types.UaResponseMessageType;
import org.eclipse.milo.opcua.stack.core.types.builtin.ByteString;
import org.eclipse.milo.opcua.stack.core.types.builtin.DataValue;
import org.eclipse.milo.opcua.stack.core.types.builtin.DateTime;
import org.eclipse.milo.opcua.stack.core.types.builtin.LocalizedText;
import org.eclipse.milo.opcua.stack.core.types.builtin.Matrix;
import org.eclipse.milo.opcua.stack.core.types.builtin.StatusCode;
import org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.ULong;

/** Converts the values, qualities and times of OPC UA. */
final class Values {
  /** OPC UA counts from 1601. */
  private static final long TICKS_BEFORE_1970 = 11_644_473_600L * Ticks.SECOND;

  private static final long TICKS_BEFORE_10000 = 253_402_300_800L * Ticks.SECOND;
  private static final long CODE_BITS = 0xFFFF_0000L;
  private static final long OVERFLOW_BITS = 0x480;
  private static final Map<Long, Reading.Defect> DEFECTS =
      Map.of(
          StatusCodes.Bad_NodeIdUnknown,
          Reading.Defect.REMOVED,
          StatusCodes.Bad_NodeIdInvalid,
          Reading.Defect.REMOVED,
          StatusCodes.Bad_NotReadable,
          Reading.Defect.FORBIDDEN,
          StatusCodes.Bad_UserAccessDenied,
          Reading.Defect.FORBIDDEN,
          StatusCodes.Bad_ResponseTooLarge,
          Reading.Defect.TOO_LARGE,
          StatusCodes.Bad_EncodingLimitsExceeded,
          Reading.Defect.TOO_LARGE);

  private Values() {}

  /** OPC UA distinguishes a missing array from an empty one. */
  static <T> List<T> list(T[] array) {
    return array == null ? List.of() : Arrays.asList(array);
  }

  /** Returns NONE for a missing time. */
  static long ticks(DateTime time) {
    return time == null || time.utcTime() <= 0 ? Ticks.NONE : bounded(time);
  }

  /**
   * Returns when a response was sent. For a server without a clock, that is the time of this node.
   */
  static long timeOf(UaResponseMessageType response) {
    long time = ticks(response.getResponseHeader().getTimestamp());
    return time == Ticks.NONE ? ticks(DateTime.now()) : time;
  }

  private static long bounded(DateTime time) {
    return Math.min(TICKS_BEFORE_10000 - 1, Math.max(0, time.utcTime()) - TICKS_BEFORE_1970);
  }

  /** Returns the type of a series, or null if there is none. */
  static TSDataType seriesType(OpcUaDataType type) {
    return switch (type) {
      case Boolean -> TSDataType.BOOLEAN;
      case SByte, Byte, Int16, UInt16, Int32 -> TSDataType.INT32;
      case UInt32, Int64, UInt64, StatusCode -> TSDataType.INT64;
      case Float -> TSDataType.FLOAT;
      case Double -> TSDataType.DOUBLE;
      case String, Guid, LocalizedText -> TSDataType.TEXT;
      case DateTime -> TSDataType.TIMESTAMP;
      case ByteString -> TSDataType.BLOB;
      default -> null;
    };
  }

  static Reading reading(int handle, DataValue data) {
    Object raw = data.value().value();
    StatusCode status = data.statusCode();
    if (raw == null || !isUsable(status)) {
      return bad(handle, data, DEFECTS.get(status.value() & CODE_BITS));
    }
    if (raw instanceof Matrix
        || (raw.getClass().isArray() && Array.getLength(raw) > Reading.ELEMENTS_MAX)) {
      return bad(handle, data, Reading.Defect.ARRAY);
    }
    TSDataType type = data.value().getDataType().map(Values::seriesType).orElse(null);
    if (type == null) {
      return bad(handle, data, Reading.Defect.UNSUPPORTED);
    }
    boolean isArray = raw.getClass().isArray();
    Object[] values = new Object[isArray ? Array.getLength(raw) : 1];
    Reading.Defect defect = null;
    for (int i = 0; i < values.length; i++) {
      Object element = isArray ? Array.get(raw, i) : raw;
      Object value = element == null ? null : convert(element, type);
      if (element instanceof ULong number && number.longValue() < 0) {
        defect = Reading.Defect.OUT_OF_RANGE;
      } else if (value instanceof Binary bytes && bytes.getLength() > Reading.VALUE_BYTES_MAX) {
        defect = Reading.Defect.TOO_LARGE;
      } else {
        values[i] = value;
      }
    }
    if (!isArray && defect != null) {
      return bad(handle, data, defect);
    }
    return new Reading(
        handle,
        type,
        isArray ? Arrays.asList(values) : values[0],
        status.isGood() ? Quality.GOOD : Quality.UNCERTAIN,
        overflowed(data),
        ticks(data.sourceTime()),
        ticks(data.serverTime()),
        defect);
  }

  /** An uncertain status can also say that the source is lost, and the value only its last one. */
  private static boolean isUsable(StatusCode status) {
    return status.isGood() || !Quality.isUnknown((double) status.value());
  }

  private static Reading bad(int handle, DataValue data, Reading.Defect defect) {
    return new Reading(
        handle,
        null,
        null,
        Quality.BAD,
        overflowed(data),
        ticks(data.sourceTime()),
        ticks(data.serverTime()),
        defect);
  }

  private static boolean overflowed(DataValue data) {
    return (data.statusCode().value() & OVERFLOW_BITS) == OVERFLOW_BITS;
  }

  private static Object convert(Object raw, TSDataType type) {
    return switch (type) {
      case INT32 -> ((Number) raw).intValue();
      case INT64 -> raw instanceof StatusCode code ? code.value() : ((Number) raw).longValue();
      case TEXT ->
          new Binary(
              raw instanceof LocalizedText text
                  ? Objects.toString(text.text(), "")
                  : raw.toString(),
              UTF_8);
      case TIMESTAMP -> bounded((DateTime) raw);
      case BLOB -> new Binary(((ByteString) raw).bytesOrEmpty());
      default -> raw;
    };
  }
}

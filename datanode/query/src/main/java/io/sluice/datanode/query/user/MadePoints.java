package io.sluice.datanode.query.user;

import io.sluice.datanode.query.expression.Dates;
import io.sluice.datanode.query.series.NewPoints;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import org.apache.iotdb.udf.api.collector.PointCollector;
import org.apache.iotdb.udf.api.type.Binary;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/** Collects a function's points, which must be in order of time. */
final class MadePoints implements PointCollector {
  /** Limit of points in one call of a function. */
  private static final int WAITING_MAX = 1_000_000;

  private final TSDataType type;
  private final NewPoints into;
  private boolean any;
  private long lastMs;

  MadePoints(TSDataType type, NewPoints into) {
    this.type = type;
    this.into = into;
  }

  /**
   * @param value null for no point
   */
  void put(long timeMs, Object value) {
    if (value == null) {
      return;
    }
    if (any && timeMs <= lastMs) {
      throw new IllegalStateException(
          "it makes a point at %d after one at %d".formatted(timeMs, lastMs));
    }
    if (into.count() == WAITING_MAX) {
      throw new IllegalStateException("it makes more than " + WAITING_MAX + " points at a time");
    }
    write(value, type, into.at(timeMs));
    any = true;
    lastMs = timeMs;
  }

  /** Appends a value of a function, or null. */
  static void write(Object value, TSDataType type, ColumnBuilder column) {
    if (value == null) {
      column.appendNull();
      return;
    }
    switch (type) {
      case INT32 -> column.writeInt((Integer) value);
      case DATE ->
          column.writeInt(value instanceof LocalDate date ? Dates.toValue(date) : (Integer) value);
      case INT64, TIMESTAMP -> column.writeLong((Long) value);
      case FLOAT -> column.writeFloat((Float) value);
      case DOUBLE -> column.writeDouble((Double) value);
      case BOOLEAN -> column.writeBoolean((Boolean) value);
      default -> column.writeBinary(binary(value));
    }
  }

  private static org.apache.tsfile.utils.Binary binary(Object value) {
    if (value instanceof String text) {
      return new org.apache.tsfile.utils.Binary(text, StandardCharsets.UTF_8);
    }
    return value instanceof Binary bytes
        ? new org.apache.tsfile.utils.Binary(bytes.getValues())
        : (org.apache.tsfile.utils.Binary) value;
  }

  @Override
  public void putInt(long timeMs, int value) {
    put(timeMs, value);
  }

  @Override
  public void putLong(long timeMs, long value) {
    put(timeMs, value);
  }

  @Override
  public void putFloat(long timeMs, float value) {
    put(timeMs, value);
  }

  @Override
  public void putDouble(long timeMs, double value) {
    put(timeMs, value);
  }

  @Override
  public void putBoolean(long timeMs, boolean value) {
    put(timeMs, value);
  }

  @Override
  public void putBinary(long timeMs, Binary value) {
    put(timeMs, value);
  }

  @Override
  public void putString(long timeMs, String value) {
    put(timeMs, value);
  }
}

package io.sluice.datanode.query.expression;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BinaryColumn;
import org.apache.tsfile.read.common.block.column.BooleanColumn;
import org.apache.tsfile.read.common.block.column.DoubleColumn;
import org.apache.tsfile.read.common.block.column.IntColumn;
import org.apache.tsfile.read.common.block.column.LongColumn;
import org.apache.tsfile.read.common.block.column.RunLengthEncodedColumn;
import org.apache.tsfile.utils.Binary;

/**
 * The same value in every row.
 *
 * @param value a column of one position
 */
public record Constant(TSDataType type, Column value) implements ColumnExpression {
  /** No value in any row. */
  public static Constant missing() {
    return missing(TSDataType.UNKNOWN);
  }

  /** No value in any row, in a column of a given type. */
  public static Constant missing(TSDataType type) {
    return new Constant(type, NullColumns.of(type));
  }

  public static Constant of(boolean value) {
    return new Constant(
        TSDataType.BOOLEAN, new BooleanColumn(1, Optional.empty(), new boolean[] {value}));
  }

  public static Constant of(long value) {
    return new Constant(TSDataType.INT64, new LongColumn(1, Optional.empty(), new long[] {value}));
  }

  public static Constant of(double value) {
    return new Constant(
        TSDataType.DOUBLE, new DoubleColumn(1, Optional.empty(), new double[] {value}));
  }

  public static Constant of(String value) {
    Binary[] text = {new Binary(value, StandardCharsets.UTF_8)};
    return new Constant(TSDataType.TEXT, new BinaryColumn(1, Optional.empty(), text));
  }

  /**
   * @param day as year * 10,000 + month * 100 + day
   */
  public static Constant ofDate(int day) {
    return new Constant(TSDataType.DATE, new IntColumn(1, Optional.empty(), new int[] {day}));
  }

  public static Constant ofBlob(byte[] bytes) {
    return new Constant(
        TSDataType.BLOB, new BinaryColumn(1, Optional.empty(), new Binary[] {new Binary(bytes)}));
  }

  public static Constant ofTimestamp(long timeMs) {
    return new Constant(TSDataType.TIMESTAMP, of(timeMs).value());
  }

  /** False for small integers, so that {@code x * 2} on a DOUBLE series takes the faster path. */
  @Override
  public boolean holdsIntegers() {
    return Order.integer(type) && !value.isNull(0) && value.getLong(0) != (int) value.getLong(0);
  }

  @Override
  public Column evaluate(TsBlock rows) {
    return new RunLengthEncodedColumn(value, rows.getPositionCount());
  }
}

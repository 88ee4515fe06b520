package io.sluice.datanode.query.held;

import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.Nulls;
import java.util.Optional;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.column.BinaryColumn;
import org.apache.tsfile.read.common.block.column.BooleanColumn;
import org.apache.tsfile.read.common.block.column.DoubleColumn;
import org.apache.tsfile.read.common.block.column.FloatColumn;
import org.apache.tsfile.read.common.block.column.IntColumn;
import org.apache.tsfile.read.common.block.column.LongColumn;
import org.apache.tsfile.utils.Binary;

/** Builds a column from positions of another, without a call for each type and value. */
final class PickedValues {
  /** The position of a row that has no value. */
  static final int NONE = -1;

  /** The position of the value that precedes the column. */
  static final int EARLIER = -2;

  private PickedValues() {}

  /** Returns a column with the values at the first {@code rows} positions. */
  static Column of(TSDataType type, Column values, int[] positions, int rows) {
    return of(type, values, null, positions, rows);
  }

  /** The same, where {@link #EARLIER} stands for the only value of {@code earlier}. */
  static Column of(TSDataType type, Column values, Column earlier, int[] positions, int rows) {
    boolean[] missing = new boolean[rows];
    for (int row = 0; row < rows; row++) {
      missing[row] = positions[row] == NONE;
    }
    Optional<boolean[]> nulls = Nulls.orNone(missing);
    return switch (Builders.stored(type)) {
      case DOUBLE -> {
        double[] picked = new double[rows];
        for (int row = 0; row < rows; row++) {
          int at = positions[row];
          if (at != NONE) {
            picked[row] = at == EARLIER ? earlier.getDouble(0) : values.getDouble(at);
          }
        }
        yield new DoubleColumn(rows, nulls, picked);
      }
      case FLOAT -> {
        float[] picked = new float[rows];
        for (int row = 0; row < rows; row++) {
          int at = positions[row];
          if (at != NONE) {
            picked[row] = at == EARLIER ? earlier.getFloat(0) : values.getFloat(at);
          }
        }
        yield new FloatColumn(rows, nulls, picked);
      }
      case INT64 -> {
        long[] picked = new long[rows];
        for (int row = 0; row < rows; row++) {
          int at = positions[row];
          if (at != NONE) {
            picked[row] = at == EARLIER ? earlier.getLong(0) : values.getLong(at);
          }
        }
        yield new LongColumn(rows, nulls, picked);
      }
      case INT32 -> {
        int[] picked = new int[rows];
        for (int row = 0; row < rows; row++) {
          int at = positions[row];
          if (at != NONE) {
            picked[row] = at == EARLIER ? earlier.getInt(0) : values.getInt(at);
          }
        }
        yield new IntColumn(rows, nulls, picked);
      }
      case BOOLEAN -> {
        boolean[] picked = new boolean[rows];
        for (int row = 0; row < rows; row++) {
          int at = positions[row];
          if (at != NONE) {
            picked[row] = at == EARLIER ? earlier.getBoolean(0) : values.getBoolean(at);
          }
        }
        yield new BooleanColumn(rows, nulls, picked);
      }
      default -> {
        Binary[] picked = new Binary[rows];
        for (int row = 0; row < rows; row++) {
          int at = positions[row];
          if (at != NONE) {
            picked[row] = at == EARLIER ? earlier.getBinary(0) : values.getBinary(at);
          }
        }
        yield new BinaryColumn(rows, nulls, picked);
      }
    };
  }
}

package io.sluice.datanode.query.expression;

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

/** Columns of one missing value; one for each type, so that many results can share it. */
final class NullColumns {
  private static final Optional<boolean[]> NULL = Optional.of(new boolean[] {true});
  private static final Column WHOLE = new IntColumn(1, NULL, new int[1]);
  private static final Column LONG = new LongColumn(1, NULL, new long[1]);
  private static final Column FLOAT = new FloatColumn(1, NULL, new float[1]);
  private static final Column DOUBLE = new DoubleColumn(1, NULL, new double[1]);
  private static final Column BOOLEAN = new BooleanColumn(1, NULL, new boolean[1]);
  private static final Column TEXT = new BinaryColumn(1, NULL, new Binary[1]);

  private NullColumns() {}

  static Column of(TSDataType type) {
    return switch (type) {
      case INT32, DATE -> WHOLE;
      case INT64, TIMESTAMP -> LONG;
      case FLOAT -> FLOAT;
      case DOUBLE -> DOUBLE;
      case BOOLEAN -> BOOLEAN;
      default -> TEXT;
    };
  }
}

package io.sluice.datanode.query.expression;

import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;

/**
 * Builders of columns that clients of every version can read: newer types are stored as older ones.
 */
public final class Builders {
  private Builders() {}

  public static TsBlockBuilder block(int rows, List<TSDataType> types) {
    return new TsBlockBuilder(rows, types.stream().map(Builders::stored).toList());
  }

  public static ColumnBuilder column(int rows, TSDataType type) {
    return new TsBlockBuilder(rows, List.of(stored(type))).getColumnBuilder(0);
  }

  /** The one of the six oldest types whose values have the same form. */
  public static TSDataType stored(TSDataType type) {
    return switch (type) {
      case DATE -> TSDataType.INT32;
      case TIMESTAMP -> TSDataType.INT64;
      case STRING, BLOB, UNKNOWN -> TSDataType.TEXT;
      default -> type;
    };
  }

  /** Copies the rows of a block at some positions. */
  public static TsBlock rowsAt(TsBlock block, int[] positions) {
    Column[] columns = block.getValueColumns().clone();
    for (int i = 0; i < columns.length; i++) {
      columns[i] = columns[i].copyPositions(positions, 0, positions.length);
    }
    return new TsBlock(
        positions.length,
        block.getTimeColumn().copyPositions(positions, 0, positions.length),
        columns);
  }
}

package io.sluice.datanode.query.expression;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.PointBatch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;
import org.apache.tsfile.utils.Binary;

/**
 * Builders of columns that clients of every version can read: newer types are stored as older ones.
 */
public final class Builders {
  /** The heap for each character while a text is built, which has several copies. */
  public static final int BUILDING_BYTES_PER_CHAR = 4;

  private Builders() {}

  /** Encodes a text that an expression has made, and reserves it with the expression's column. */
  public static Binary text(String text) throws StatusException {
    Reservation.current().add((long) PointBatch.BINARY_BYTES + text.length());
    var encoded = new Binary(text, StandardCharsets.UTF_8);
    Reservation.current().add(encoded.getLength() - text.length());
    return encoded;
  }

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

package io.sluice.datanode.query.operator;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.RunLengthEncodedColumn;

/** Computes new columns for each row. */
public final class ProjectedRows extends RowsOver {
  /** The computed columns of a block may be this many times as large as a usual block. */
  private static final int BLOCKS_MAX = 4;

  private final Evaluation columns;
  private final Reservation constants = memory.part();
  private final int rowsMax;

  /** A block whose rows from {@link #next} on are still to be projected, or null. */
  private TsBlock block;

  private int next;

  public ProjectedRows(RowBlocks rows, List<ColumnExpression> columns) {
    super(rows);
    this.columns = new Evaluation(columns, memory);
    this.rowsMax = BLOCKS_MAX * BlockSizes.rowsFitting(this.columns.computed(), Integer.MAX_VALUE);
  }

  @Override
  public TsBlock next() throws StatusException {
    if (block == null) {
      block = rows.next();
      next = 0;
    }
    return block == null ? null : project(nextPart());
  }

  private TsBlock nextPart() throws StatusException {
    int count = Math.min(rowsMax, block.getPositionCount() - next);
    TsBlock part = block;
    if (count < block.getPositionCount()) {
      memory.resize(BlockSizes.of(count, block.getValueColumnCount()));
      part = Builders.rowsAt(block, IntStream.range(next, next + count).toArray());
    }
    next += count;
    block = next == block.getPositionCount() ? null : block;
    return part;
  }

  private TsBlock project(TsBlock part) throws StatusException {
    int rows = part.getPositionCount();
    Column[] values = columns.of(part);
    // A device may lack most of the columns: all missing ones of a type share one column.
    Map<Column, Column> repeated = new IdentityHashMap<>();
    for (Column column : values) {
      if (column instanceof RunLengthEncodedColumn same) {
        repeated.put(same.getValue(), null);
      }
    }
    constants.resize(repeated.isEmpty() ? 0 : BlockSizes.of(rows, repeated.size()));
    repeated.replaceAll((value, none) -> repeated(value, rows));
    for (int i = 0; i < values.length; i++) {
      if (values[i] instanceof RunLengthEncodedColumn same) {
        values[i] = repeated.get(same.getValue());
      }
    }
    return new TsBlock(rows, part.getTimeColumn(), values);
  }

  /** Repeats the value for each row, since not every client reads the run-length encoded form. */
  private static Column repeated(Column value, int rows) {
    ColumnBuilder column = Builders.column(rows, value.getDataType());
    for (int row = 0; row < rows; row++) {
      if (value.isNull(0)) {
        column.appendNull();
      } else {
        column.write(value, 0);
      }
    }
    return column.build();
  }
}

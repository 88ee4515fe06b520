package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.storage.read.RowBlocks;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.RunLengthEncodedColumn;

/** Computes new columns for each row. */
public final class ProjectedRows extends RowsOver {
  private final List<ColumnExpression> columns;

  public ProjectedRows(RowBlocks rows, List<ColumnExpression> columns) {
    super(rows);
    this.columns = columns;
  }

  @Override
  public TsBlock next() throws StatusException {
    TsBlock block = rows.next();
    return block == null ? null : of(block, columns);
  }

  private static TsBlock of(TsBlock block, List<ColumnExpression> expressions)
      throws StatusException {
    int rows = block.getPositionCount();
    Column[] columns = new Column[expressions.size()];
    // A device may lack most of the columns: all missing ones of a type share one column.
    Map<Column, Column> repeated = new IdentityHashMap<>();
    for (int i = 0; i < columns.length; i++) {
      Column column = expressions.get(i).evaluate(block);
      columns[i] =
          column instanceof RunLengthEncodedColumn same
              ? repeated.computeIfAbsent(same.getValue(), value -> repeated(value, rows))
              : column;
    }
    return new TsBlock(rows, block.getTimeColumn(), columns);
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

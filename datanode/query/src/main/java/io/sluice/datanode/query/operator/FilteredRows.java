package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** Only the rows for which a condition is true. */
public final class FilteredRows extends RowsOver {
  private final Evaluation condition;

  public FilteredRows(RowBlocks rows, ColumnExpression condition) {
    super(rows);
    this.condition = new Evaluation(List.of(condition), memory);
  }

  @Override
  public TsBlock next() throws StatusException {
    for (TsBlock block = rows.next(); block != null; block = rows.next()) {
      int[] kept = kept(condition.of(block)[0], block.getPositionCount());
      if (kept.length == block.getPositionCount()) {
        return block;
      }
      if (kept.length > 0) {
        memory.resize(BlockSizes.of(kept.length, block.getValueColumnCount()));
        return Builders.rowsAt(block, kept);
      }
    }
    return null;
  }

  private static int[] kept(Column holds, int rows) {
    int[] kept = new int[rows];
    int count = 0;
    for (int row = 0; row < rows; row++) {
      if (!holds.isNull(row) && holds.getBoolean(row)) {
        kept[count++] = row;
      }
    }
    return count == rows ? kept : Arrays.copyOf(kept, count);
  }
}

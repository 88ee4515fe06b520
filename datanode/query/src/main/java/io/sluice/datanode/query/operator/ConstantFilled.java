package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** FILL with a constant. */
public final class ConstantFilled extends RowsOver {
  private final List<TSDataType> types;
  private final Column[] constants;

  /** Takes for each column the constant as one position, or null to leave the column as it is. */
  public ConstantFilled(RowBlocks rows, List<TSDataType> types, Column[] constants) {
    super(rows);
    this.types = types;
    this.constants = constants;
  }

  @Override
  public TsBlock next() throws StatusException {
    TsBlock block = rows.next();
    if (block == null) {
      return null;
    }
    memory.resize(BlockSizes.of(block.getPositionCount(), constants.length));
    Column[] columns = block.getValueColumns().clone();
    for (int i = 0; i < columns.length; i++) {
      if (constants[i] != null) {
        columns[i] = fill(i, columns[i], block.getPositionCount());
      }
    }
    return new TsBlock(block.getPositionCount(), block.getTimeColumn(), columns);
  }

  private Column fill(int index, Column column, int count) {
    ColumnBuilder built = Builders.column(count, types.get(index));
    for (int row = 0; row < count; row++) {
      if (column.isNull(row)) {
        built.write(constants[index], 0);
      } else {
        built.write(column, row);
      }
    }
    return built.build();
  }
}

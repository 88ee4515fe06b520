package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * FILL(PREVIOUS) and FILL with a constant: replaces missing values by the previous value or the
 * constant.
 */
public final class PreviousFilled extends RowsOver {
  private final List<TSDataType> types;

  /**
   * For each column the replacement of missing values, as one position; null before the first
   * value.
   */
  private final Column[] values;

  private final boolean constant;

  /** Null if a value is repeated at any distance. */
  private final TimeBound bound;

  /** For each column, the time of its previous value. */
  private final long[] timesMs;

  /**
   * @param constants for each column the constant, as one position, or null to leave it as it is;
   *     null for FILL(PREVIOUS)
   * @param bound null for none
   */
  public PreviousFilled(
      RowBlocks rows, List<TSDataType> types, Column[] constants, TimeBound bound) {
    super(rows);
    this.types = types;
    this.bound = bound;
    this.timesMs = new long[types.size()];
    this.constant = constants != null;
    this.values = constant ? constants : new Column[types.size()];
  }

  @Override
  public TsBlock next() throws StatusException {
    TsBlock block = rows.next();
    if (block == null) {
      return null;
    }
    memory.resize(BlockSizes.of(block.getPositionCount(), values.length) + textBytes());
    Column[] columns = block.getValueColumns().clone();
    for (int i = 0; i < columns.length; i++) {
      columns[i] = fill(i, block);
    }
    return new TsBlock(block.getPositionCount(), block.getTimeColumn(), columns);
  }

  /** The previous texts outlast the blocks that they came in. */
  private long textBytes() {
    return Arrays.stream(values)
        .mapToLong(value -> value == null ? 0 : BlockSizes.ofText(value, 0))
        .sum();
  }

  private Column fill(int index, TsBlock block) {
    Column column = block.getColumn(index);
    int rows = block.getPositionCount();
    ColumnBuilder built = Builders.column(rows, types.get(index));
    int last = -1;
    for (int row = 0; row < rows; row++) {
      if (!column.isNull(row)) {
        built.write(column, row);
        last = row;
        timesMs[index] = block.getTimeByIndex(row);
      } else if (bound != null && !bound.covers(timesMs[index], block.getTimeByIndex(row))) {
        built.appendNull();
      } else if (last >= 0 && !constant) {
        built.write(column, last);
      } else if (values[index] != null) {
        built.write(values[index], 0);
      } else {
        built.appendNull();
      }
    }
    if (last >= 0 && !constant) {
      values[index] = column.getRegionCopy(last, 1);
    }
    return built.build();
  }
}

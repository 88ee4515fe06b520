package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** FILL(PREVIOUS): replaces missing values by the one that precedes them in time. */
public final class PreviousFilled extends RowsOver {
  private final List<TSDataType> types;
  private final BitSet filled;
  private final EarlierValues earlier;
  private final boolean descending;

  /** Null if a value is repeated at any distance. */
  private final TimeBound bound;

  /** For each column the value that precedes the current block in time; null if there is none. */
  private final PointLookup.Row[] values;

  /** The columns for which a lookup without a bound has found no earlier value. */
  private final BitSet exhausted = new BitSet();

  private boolean begun;

  /**
   * @param filled the columns to fill
   * @param bound null for none
   */
  public PreviousFilled(
      RowBlocks rows,
      List<TSDataType> types,
      BitSet filled,
      EarlierValues earlier,
      boolean descending,
      TimeBound bound) {
    super(rows);
    this.types = types;
    this.filled = filled;
    this.earlier = earlier;
    this.descending = descending;
    this.bound = bound;
    this.values = new PointLookup.Row[types.size()];
  }

  @Override
  public TsBlock next() throws StatusException {
    TsBlock block = rows.next();
    if (block == null) {
      return null;
    }
    if (descending) {
      findValuesBefore(block);
    } else if (!begun) {
      begun = true;
      earlier.beforeRange(missingIn(block, 0)).forEach((column, value) -> values[column] = value);
    }
    memory.resize(BlockSizes.of(block.getPositionCount(), values.length) + textBytes());
    Column[] columns = block.getValueColumns().clone();
    filled.stream().forEach(i -> columns[i] = fill(i, block));
    return new TsBlock(block.getPositionCount(), block.getTimeColumn(), columns);
  }

  private List<Integer> missingIn(TsBlock block, int row) {
    return EarlierValues.nullIn(block, row).stream().filter(filled::get).toList();
  }

  /** A value that was found for one block also serves the next ones until they reach it. */
  private void findValuesBefore(TsBlock block) throws StatusException {
    int last = block.getPositionCount() - 1;
    long time = block.getTimeByIndex(last);
    List<Integer> needed =
        missingIn(block, last).stream()
            .filter(i -> !exhausted.get(i) && (values[i] == null || values[i].time() >= time))
            .toList();
    Map<Integer, PointLookup.Row> found = earlier.before(time, needed);
    for (int column : needed) {
      values[column] = found.get(column);
      exhausted.set(column, values[column] == null && bound == null);
    }
  }

  /** The previous texts outlast the blocks that they came in. */
  private long textBytes() {
    return Arrays.stream(values)
        .mapToLong(value -> value == null ? 0 : BlockSizes.ofText(value.value(), 0))
        .sum();
  }

  private Column fill(int index, TsBlock block) {
    Column column = block.getColumn(index);
    int count = block.getPositionCount();
    PointLookup.Row outside = values[index];
    ColumnBuilder built = Builders.column(count, types.get(index));
    // The row of the latest value that is not later than the current row, if the block has it.
    int source = -1;
    for (int row = 0; row < count; row++) {
      if (!column.isNull(row)) {
        source = row;
      } else if (descending && source < row) {
        source = nextValue(column, row, count);
      }
      boolean inside = source >= 0 && source < count;
      if (inside && covers(block.getTimeByIndex(source), block, row)) {
        built.write(column, source);
      } else if (!inside && outside != null && covers(outside.time(), block, row)) {
        built.write(outside.value(), 0);
      } else {
        built.appendNull();
      }
    }
    if (!descending && source >= 0) {
      values[index] =
          new PointLookup.Row(block.getTimeByIndex(source), column.getRegionCopy(source, 1));
    }
    return built.build();
  }

  private static int nextValue(Column column, int from, int count) {
    int row = from;
    while (row < count && column.isNull(row)) {
      row++;
    }
    return row;
  }

  private boolean covers(long time, TsBlock block, int row) {
    return bound == null || bound.covers(time, block.getTimeByIndex(row));
  }
}

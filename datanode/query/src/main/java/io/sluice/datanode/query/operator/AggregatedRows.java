package io.sluice.datanode.query.operator;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Accumulator;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.ReadOptions;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;

/** Collects the results of aggregates in a block, and reserves its memory. Not thread-safe. */
final class AggregatedRows {
  private final List<TSDataType> types;
  private final int expectedRows;
  private final Reservation memory;
  private final TsBlockBuilder block;
  private long textBytes;

  /**
   * Begins a block, whose size replaces that of {@code memory}. It may exceed the expected rows.
   */
  AggregatedRows(List<TSDataType> types, int expectedRows, Reservation memory)
      throws StatusException {
    this.types = types;
    this.expectedRows = expectedRows;
    this.memory = memory;
    reserve(expectedRows);
    this.block = Builders.block(expectedRows, types);
  }

  private void reserve(int rows) throws StatusException {
    // The arrays of a builder grow by half.
    long capacity = rows <= expectedRows ? expectedRows : Math.max(64, rows + rows / 2);
    memory.resize(BlockSizes.of(capacity, types.size()) + textBytes);
  }

  /** Adds a row. Each column needs a value for it, which may also be written earlier. */
  void addRow(long time) throws StatusException {
    reserve(block.getPositionCount() + 1);
    block.getTimeColumnBuilder().writeLong(time);
    block.declarePosition();
  }

  void write(int column, long value) {
    block.getColumnBuilder(column).writeLong(value);
  }

  void write(int column, Accumulator result) throws StatusException {
    ColumnBuilder values = block.getColumnBuilder(column);
    if (!types.get(column).isBinary()) {
      result.write(values);
      return;
    }
    ColumnBuilder single = Builders.column(1, types.get(column));
    result.write(single);
    Column text = single.build();
    if (text.isNull(0)) {
      values.appendNull();
    } else {
      textBytes += BlockSizes.ofText(text, 0);
      reserve(block.getPositionCount());
      values.write(text, 0);
    }
  }

  boolean isEmpty() {
    return block.isEmpty();
  }

  /** Returns whether the block has the expected rows, or the usual bytes of texts. */
  boolean isFull() {
    return block.getPositionCount() >= expectedRows
        || textBytes >= ReadOptions.DEFAULT.blockBytesMax();
  }

  TsBlock build() {
    return block.build();
  }
}

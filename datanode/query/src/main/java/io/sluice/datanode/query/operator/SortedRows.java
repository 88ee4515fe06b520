package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.Order;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;

/**
 * ORDER BY: all rows, sorted in memory before the first is returned. Rows that are equal by all
 * keys stay in their order. With a limit only as many as are wanted are kept, so that the first ten
 * of a billion rows take no more than ten.
 */
public final class SortedRows extends RowsOver {
  private static final int BLOCK_ROWS = 1_000;

  /** Heap for a row besides its block. */
  private static final int ROW_BYTES = 32;

  /** Wide rows and long texts are reduced to the wanted ones when they take this much more. */
  private static final int SUPERFLUOUS_BYTES = 4 << 20;

  private final List<TSDataType> types;
  private final Comparator<Row> order;
  private final long wanted;

  private long keptBytes;
  private List<Row> sorted;
  private int next;

  private record Row(TsBlock block, int index) {}

  /**
   * @param types of the rows' columns
   * @param wanted rows that are read at most, 0 for all
   */
  public SortedRows(RowBlocks rows, List<TSDataType> types, List<SortColumn> keys, long wanted) {
    super(rows);
    this.types = types;
    this.order =
        keys.stream().map(this::comparator).reduce(Comparator::thenComparing).orElseThrow();
    this.wanted = wanted;
  }

  private Comparator<Row> comparator(SortColumn key) {
    if (key.column() == SortColumn.TIME) {
      Comparator<Row> byTime =
          Comparator.comparingLong(row -> row.block().getTimeByIndex(row.index()));
      return key.descending() ? byTime.reversed() : byTime;
    }
    Order values = Order.within(types.get(key.column()));
    return (a, b) -> {
      Column one = a.block().getColumn(key.column());
      Column other = b.block().getColumn(key.column());
      boolean missing = one.isNull(a.index());
      if (missing || other.isNull(b.index())) {
        int nullsLast = Boolean.compare(missing, other.isNull(b.index()));
        return key.nullsFirst() ? -nullsLast : nullsLast;
      }
      int ascending = values.of(one, a.index(), other, b.index());
      return key.descending() ? -ascending : ascending;
    };
  }

  @Override
  public TsBlock next() throws StatusException {
    if (sorted == null) {
      sorted = read();
      sorted.sort(order);
    }
    if (next == sorted.size()) {
      return null;
    }
    int end = Math.min(sorted.size(), next + BlockSizes.rowsFitting(types.size(), BLOCK_ROWS));
    memory.resize(keptBytes + BlockSizes.of(end - next, types.size()));
    TsBlock block = copy(sorted.subList(next, end));
    next = end;
    return block;
  }

  private List<Row> read() throws StatusException {
    List<Row> kept = new ArrayList<>();
    Row last = null; // the last wanted row so far; rows behind it are not kept
    long held = 0; // rows in the blocks of kept rows, since blocks are kept as a whole
    // Twice as many rows as wanted are collected before superfluous ones are removed.
    long most =
        wanted == 0 || wanted > Integer.MAX_VALUE / 4 ? Long.MAX_VALUE : 2 * wanted + BLOCK_ROWS;
    long bestBytes = 0;
    for (TsBlock block = rows.next(); block != null; block = rows.next()) {
      int before = kept.size();
      for (int i = 0; i < block.getPositionCount(); i++) {
        Row row = new Row(block, i);
        if (last == null || order.compare(row, last) < 0) {
          kept.add(row);
        }
      }
      if (kept.size() > before) {
        keptBytes += bytes(block);
        memory.resize(keptBytes);
        held += block.getPositionCount();
      }
      boolean large =
          wanted > 0 && kept.size() >= wanted && keptBytes > 2 * bestBytes + SUPERFLUOUS_BYTES;
      if (held > most || large) {
        kept = best(kept);
        bestBytes = keptBytes;
        held = kept.size();
        last = kept.get(kept.size() - 1);
      }
    }
    return kept;
  }

  private List<Row> best(List<Row> rows) throws StatusException {
    rows.sort(order);
    List<Row> kept = new ArrayList<>();
    // The copies share their texts with the rows.
    memory.resize(keptBytes + BlockSizes.of(wanted, types.size()));
    keptBytes = 0;
    for (int from = 0; from < wanted; from += BLOCK_ROWS) {
      TsBlock block = copy(rows.subList(from, (int) Math.min(wanted, from + BLOCK_ROWS)));
      keptBytes += bytes(block);
      for (int row = 0; row < block.getPositionCount(); row++) {
        kept.add(new Row(block, row));
      }
    }
    memory.resize(keptBytes);
    return kept;
  }

  private static long bytes(TsBlock block) {
    return BlockSizes.of(block) + (long) ROW_BYTES * block.getPositionCount();
  }

  private TsBlock copy(List<Row> rows) {
    TsBlockBuilder block = Builders.block(rows.size(), types);
    for (Row row : rows) {
      block.getTimeColumnBuilder().writeLong(row.block().getTimeByIndex(row.index()));
      for (int i = 0; i < types.size(); i++) {
        Column column = row.block().getColumn(i);
        if (column.isNull(row.index())) {
          block.getColumnBuilder(i).appendNull();
        } else {
          block.getColumnBuilder(i).write(column, row.index());
        }
      }
      block.declarePosition();
    }
    return block.build();
  }

  @Override
  public void close() {
    sorted = List.of();
    next = 0;

    super.close();
  }
}

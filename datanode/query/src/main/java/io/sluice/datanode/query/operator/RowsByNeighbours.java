package io.sluice.datanode.query.operator;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Accumulator;
import io.sluice.storage.read.RowBlocks;
import java.util.stream.Stream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * GROUP BY VARIATION, CONDITION, SESSION and COUNT: a row for each group, with the time of its
 * first row. The first column is the time of its last, the others are the aggregates.
 */
public final class RowsByNeighbours extends RowsOver {
  private static final int BLOCK_ROWS = 1_000;

  private final Groups groups;
  private final Grouping grouping;
  private final Evaluation groupedBy;
  private final Reservation accumulators = memory.part();

  /** Null when no group is open. */
  private Accumulator[] group;

  private long rowCount;
  private long firstMs;
  private long lastMs;
  private boolean ended;

  /**
   * @param rows in ascending order of time
   */
  public RowsByNeighbours(RowBlocks rows, Groups groups, Grouping grouping) {
    super(rows);
    this.groups = groups;
    this.grouping = grouping;
    this.groupedBy = new Evaluation(Stream.ofNullable(grouping.value()).toList(), memory);
  }

  @Override
  public TsBlock next() throws StatusException {
    accumulators.resize(groups.heapBytes(1));
    AggregatedRows answer = groups.answer(BLOCK_ROWS, memory);
    while (!ended && !answer.isFull()) {
      TsBlock block = rows.next();
      if (block == null) {
        ended = true;
        close(answer);
      } else {
        take(block, answer);
      }
    }
    return answer.isEmpty() ? null : answer.build();
  }

  private void take(TsBlock block, AggregatedRows answer) throws StatusException {
    groups.take(block);
    Column values = grouping.value() == null ? null : groupedBy.of(block)[0];
    int from = 0;
    for (int row = 0; row < block.getPositionCount(); row++) {
      Grouping.Place place = grouping.place(block, values, row);
      if (place == Grouping.Place.GOES_ON && group != null) {
        rowCount++;
        lastMs = grouping.lastTime(block, row);
        continue;
      }
      add(from, row);
      from = row + 1;
      if (place != Grouping.Place.PASSED_OVER) {
        close(answer);
      }
      if (place == Grouping.Place.BEGINS || place == Grouping.Place.GOES_ON) {
        from = row;
        open(block, row);
      }
    }
    add(from, block.getPositionCount());
  }

  private void open(TsBlock block, int row) {
    group = groups.open();
    rowCount = 1;
    firstMs = block.getTimeByIndex(row);
    lastMs = grouping.lastTime(block, row);
  }

  private void add(int from, int to) throws StatusException {
    if (group != null && from < to) {
      groups.add(group, from, to);
    }
  }

  private void close(AggregatedRows answer) throws StatusException {
    if (group != null && grouping.answered(rowCount)) {
      groups.write(group, firstMs, lastMs, answer);
    } else if (group != null) {
      Groups.discard(group);
    }
    group = null;
  }
}

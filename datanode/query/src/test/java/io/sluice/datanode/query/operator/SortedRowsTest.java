package io.sluice.datanode.query.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;
import org.junit.jupiter.api.Test;

class SortedRowsTest {
  private static final List<TSDataType> TYPES = List.of(TSDataType.INT64);
  private static final List<SortColumn> DOWN = List.of(new SortColumn(0, true, false));

  private final QueryMemory memory = new QueryMemory(new QueryMemory.Options(10 << 20, 0, 0));

  /** Blocks of a thousand rows whose values rise with the time. */
  private static RowBlocks rising(int blocks) {
    return blocks(blocks, time -> time);
  }

  private RowBlocks sorted(RowBlocks rows, long wanted) throws StatusException {
    return memory.share().run(() -> new SortedRows(rows, TYPES, DOWN, wanted));
  }

  private static RowBlocks blocks(int blocks, LongUnaryOperator valueAt) {
    return new RowBlocks() {
      private int next;

      @Override
      public TsBlock next() {
        if (next == blocks) {
          return null;
        }
        TsBlockBuilder block = new TsBlockBuilder(TYPES);
        for (int row = 0; row < 1_000; row++) {
          block.getTimeColumnBuilder().writeLong(next * 1_000L + row);
          block.getColumnBuilder(0).writeLong(valueAt.applyAsLong(next * 1_000L + row));
          block.declarePosition();
        }
        next++;
        return block.build();
      }

      @Override
      public void close() {}
    };
  }

  @Test
  void withALimitOnlyTheRowsWantedAreKept() throws Exception {
    List<Long> first = new ArrayList<>();
    try (RowBlocks sorted = sorted(rising(2_000), 3)) {
      TsBlock block = sorted.next();
      for (int row = 0; row < 3; row++) {
        first.add(block.getColumn(0).getLong(row));
      }
      assertThat(memory.usedBytes()).isPositive().isLessThan(1 << 20);
    }
    assertThat(first).containsExactly(1_999_999L, 1_999_998L, 1_999_997L);
    assertThat(memory.usedBytes()).isZero();
  }

  @Test
  void blocksWithOneRowThatIsWantedAreNotKept() throws Exception {
    RowBlocks rows = blocks(2_000, time -> time % 1_000 == 0 ? time : 0);
    try (RowBlocks sorted = sorted(rows, 3)) {
      assertThat(sorted.next().getColumn(0).getLong(2)).isEqualTo(1_997_000L);
      assertThat(memory.usedBytes()).isPositive().isLessThan(1 << 20);
    }
  }

  @Test
  void moreRowsThanThereIsMemoryForAreRefused() throws Exception {
    try (RowBlocks sorted = sorted(rising(2_000), 0)) {
      assertThatThrownBy(sorted::next)
          .isInstanceOf(StatusException.class)
          .hasMessageContaining("SLIMIT or LIMIT");
    }
    assertThat(memory.usedBytes()).isZero();
  }
}

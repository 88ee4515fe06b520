package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.storage.read.RowBlocks;
import java.util.Arrays;
import java.util.stream.Stream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** Puts the columns of two inputs side by side. Both must have the same rows in the same order. */
public final class AdjoinedRows implements RowBlocks {
  private final Input left;
  private final Input right;

  /** An input whose blocks are taken in parts. */
  private static final class Input {
    private final RowBlocks rows;
    private TsBlock block;
    private int taken;

    Input(RowBlocks rows) {
      this.rows = rows;
    }

    /** Returns the number of rows that can be taken at once, which is 0 at the end. */
    int available() throws StatusException {
      if (block == null || taken == block.getPositionCount()) {
        block = rows.next();
        taken = 0;
      }
      return block == null ? 0 : block.getPositionCount() - taken;
    }

    TsBlock take(int count) {
      taken += count;
      return count == block.getPositionCount() ? block : block.getRegion(taken - count, count);
    }
  }

  public AdjoinedRows(RowBlocks left, RowBlocks right) {
    this.left = new Input(left);
    this.right = new Input(right);
  }

  @Override
  public TsBlock next() throws StatusException {
    int count = Math.min(left.available(), right.available());
    if (count == 0) {
      return null;
    }
    TsBlock first = left.take(count);
    return new TsBlock(
        count,
        first.getTimeColumn(),
        Stream.of(first, right.take(count))
            .flatMap(block -> Arrays.stream(block.getValueColumns()))
            .toArray(Column[]::new));
  }

  @Override
  public void pause() {
    left.rows.pause();
    right.rows.pause();
  }

  @Override
  public void close() {
    try {
      left.rows.close();
    } finally {
      right.rows.close();
    }
  }
}

package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.tsfile.read.common.block.TsBlock;

/** Reads all rows before it returns the first, so that nothing written after that is among them. */
public final class RowsReadFirst extends RowsOver {

  /** Null until they are read. */
  private Deque<TsBlock> blocks;

  public RowsReadFirst(RowBlocks rows) {
    super(rows);
  }

  @Override
  public TsBlock next() throws StatusException {
    if (blocks == null) {
      blocks = new ArrayDeque<>();
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        memory.add(BlockSizes.of(block));
        blocks.add(block);
      }
    }
    return blocks.poll();
  }
}

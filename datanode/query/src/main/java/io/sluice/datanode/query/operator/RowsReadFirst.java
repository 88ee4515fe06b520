package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.tsfile.read.common.block.TsBlock;

/** Reads all rows before it returns the first, so that nothing written after that is among them. */
public final class RowsReadFirst extends RowsOver {
  private final QueryMemory.Kept memory;

  /** Null until they are read. */
  private Deque<TsBlock> blocks;

  /**
   * @param memory for the rows; closed with them
   */
  public RowsReadFirst(RowBlocks rows, QueryMemory.Kept memory) {
    super(rows);
    this.memory = memory;
  }

  @Override
  public TsBlock next() throws StatusException {
    if (blocks == null) {
      blocks = new ArrayDeque<>();
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        memory.add(block.getRetainedSizeInBytes());
        blocks.add(block);
      }
    }
    return blocks.poll();
  }

  @Override
  public void close() {
    memory.close();
    super.close();
  }
}

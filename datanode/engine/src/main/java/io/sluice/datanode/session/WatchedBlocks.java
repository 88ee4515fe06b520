package io.sluice.datanode.session;

import io.sluice.common.status.StatusException;
import io.sluice.storage.read.RowBlocks;
import java.util.function.Consumer;
import org.apache.tsfile.read.common.block.TsBlock;

/** Reports the failure of a statement that does its work while its rows are read. */
record WatchedBlocks(RowBlocks blocks, Consumer<StatusException> onFailure) implements RowBlocks {
  @Override
  public TsBlock next() throws StatusException {
    try {
      return blocks.next();
    } catch (StatusException e) {
      onFailure.accept(e);
      throw e;
    }
  }

  @Override
  public void pause() {
    blocks.pause();
  }

  @Override
  public void close() {
    blocks.close();
  }
}

package io.sluice.datanode.query.operator;

import io.sluice.storage.read.RowBlocks;

/** An operator that reads one other: it pauses and closes that with itself. */
abstract class RowsOver implements RowBlocks {
  protected final RowBlocks rows;

  protected RowsOver(RowBlocks rows) {
    this.rows = rows;
  }

  @Override
  public void pause() {
    rows.pause();
  }

  @Override
  public void close() {
    rows.close();
  }
}

package io.sluice.datanode.query.operator;

import io.sluice.common.memory.Reservation;
import io.sluice.storage.read.RowBlocks;

/** An operator that reads one other: it pauses and closes that with itself. */
abstract class RowsOver implements RowBlocks {
  protected final RowBlocks rows;

  /** For the block that was returned last, and for what the operator keeps. */
  protected final Reservation memory = Reservation.open();

  protected RowsOver(RowBlocks rows) {
    this.rows = rows;
  }

  @Override
  public void pause() {
    rows.pause();
  }

  @Override
  public void close() {
    memory.close();
    rows.close();
  }
}

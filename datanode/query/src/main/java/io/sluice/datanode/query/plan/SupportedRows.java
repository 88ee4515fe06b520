package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.read.RowBlocks;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Rows that can be computed in two ways. The second way is used when a node of 0.1.0 does not
 * support the first. Not thread-safe.
 */
final class SupportedRows implements RowBlocks {
  private final Opener other;
  private RowBlocks rows;
  private boolean begun;

  /** Makes rows. */
  @FunctionalInterface
  interface Opener {
    RowBlocks open() throws StatusException;
  }

  SupportedRows(RowBlocks preferred, Opener other) {
    this.rows = preferred;
    this.other = other;
  }

  @Override
  public TsBlock next() throws StatusException {
    try {
      TsBlock block = rows.next();
      begun = true;
      return block;
    } catch (StatusException e) {
      if (begun || e.code() != StatusCode.UNSUPPORTED) {
        throw e;
      }
      begun = true;
      rows.close();
      rows = other.open();
      return rows.next();
    }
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

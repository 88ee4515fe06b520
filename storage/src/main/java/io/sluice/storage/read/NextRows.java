package io.sluice.storage.read;

import io.sluice.common.status.StatusException;
import org.apache.tsfile.read.common.block.TsBlock;

/** Where a scan's blocks come from. */
interface NextRows {
  /** The next rows, at most {@code rowsMax} of them; null at the end. */
  TsBlock next(long rowsMax) throws StatusException;
}

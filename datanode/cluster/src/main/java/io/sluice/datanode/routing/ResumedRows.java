package io.sluice.datanode.routing;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.read.NoRows;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import org.apache.tsfile.read.common.block.TsBlock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A region's rows over several scans. When a scan was paused or closed, or its node was lost, a new
 * scan continues behind the last row returned, at the region's present leader. The new scan sees
 * the region's present state. Not thread-safe.
 */
public final class ResumedRows implements RowBlocks {
  private static final Logger LOG = LoggerFactory.getLogger(ResumedRows.class);

  private final Scans scans;

  /** The request for the remaining rows. */
  private ScanRequest left;

  /** Null while paused. */
  private RowBlocks rows;

  /** Opens scans of the region. */
  interface Scans {
    RowBlocks open(ScanRequest request) throws StatusException;
  }

  ResumedRows(Scans scans, ScanRequest request) throws StatusException {
    this.scans = scans;
    this.left = request;
    this.rows = scans.open(request);
  }

  @Override
  public TsBlock next() throws StatusException {
    TsBlock block;
    try {
      block = opened().next();
    } catch (StatusException e) {
      if (e.code() != StatusCode.NO_SUCH_QUERY && e.code() != StatusCode.DISPATCH_ERROR) {
        throw e;
      }
      LOG.debug("a scan goes on as another one", e);
      pause();
      block = opened().next();
    }
    left = left.behind(block);
    return block;
  }

  private RowBlocks opened() throws StatusException {
    if (rows == null) {
      rows = left.times().empty() ? NoRows.INSTANCE : scans.open(left);
    }
    return rows;
  }

  @Override
  public void pause() {
    close();
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
      rows = null;
    }
  }
}

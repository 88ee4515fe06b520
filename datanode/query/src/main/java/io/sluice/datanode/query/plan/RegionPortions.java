package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The rows of one of many regions. They are read in portions, between which nothing is open, so
 * that a query may read any number of regions. Not thread-safe.
 */
final class RegionPortions implements RowBlocks {
  private final RegionAccess region;
  private final long portionRows;
  private final Deque<TsBlock> read = new ArrayDeque<>();

  /** The request for the remaining rows. */
  private ScanRequest left;

  RegionPortions(RegionAccess region, ScanRequest wanted, long portionRows) {
    this.region = region;
    this.left = wanted;
    this.portionRows = portionRows;
  }

  @Override
  public TsBlock next() throws StatusException {
    if (read.isEmpty() && !left.times().empty()) {
      readPortion();
    }
    return read.poll();
  }

  private void readPortion() throws StatusException {
    long rowsLeft = portionRows;
    try (RowBlocks rows = region.scan(left.upTo(portionRows))) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        read.add(block);
        rowsLeft -= block.getPositionCount();
        left = left.behind(block);
      }
    }
    if (rowsLeft > 0) {
      left = left.behind(null);
    }
  }

  @Override
  public void close() {
    // Nothing is open between two portions.
  }
}

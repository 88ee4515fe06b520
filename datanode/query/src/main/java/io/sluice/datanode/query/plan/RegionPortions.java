package io.sluice.datanode.query.plan;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.read.BlockSizes;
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
  private final long portionBytes;
  private final Reservation memory = Reservation.open();
  private final Deque<TsBlock> read = new ArrayDeque<>();

  /** The request for the remaining rows. */
  private ScanRequest left;

  /** Creates the rows. A portion ends with the block that exceeds {@code portionBytes}. */
  RegionPortions(RegionAccess region, ScanRequest wanted, long portionRows, long portionBytes) {
    this.portionBytes = portionBytes;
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
    long bytes = 0;
    memory.resize(0);
    try (RowBlocks rows = region.scan(left.upTo(portionRows))) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        bytes += BlockSizes.of(block);
        memory.resize(bytes);
        read.add(block);
        rowsLeft -= block.getPositionCount();
        left = left.behind(block);
        if (bytes > portionBytes) {
          return;
        }
      }
    }
    if (rowsLeft > 0) {
      left = left.behind(null);
    }
  }

  @Override
  public void close() {
    // Nothing is open between two portions.
    memory.close();
  }
}

package io.sluice.datanode.query.plan;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.SummaryRequest;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.SummaryScan;
import org.apache.tsfile.read.common.block.TsBlock;

/** The summaries of one region, asked for block by block. Not thread-safe. */
final class RegionSummaries implements RowBlocks {
  private final RegionAccess region;
  private final Reservation memory = Reservation.open();

  /** The request for the remaining summaries; null at the end. */
  private SummaryScan left;

  RegionSummaries(RegionAccess region, SummaryScan wanted) {
    this.region = region;
    this.left = wanted;
  }

  @Override
  public TsBlock next() throws StatusException {
    memory.resize(left == null ? 0 : left.answerBytes());
    TsBlock block = left == null ? null : region.ask(new SummaryRequest(left));
    memory.resize(BlockSizes.of(block));
    left = block == null ? null : left.after(block.getEndTime());
    return block;
  }

  @Override
  public void close() {
    // Nothing is open between two requests.
    memory.close();
  }
}

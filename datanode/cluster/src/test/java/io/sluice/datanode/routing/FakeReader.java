package io.sluice.datanode.routing;

import io.sluice.common.Patience;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.SummaryScan;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;

/** A reader whose every column holds the row's time, in {@code blocks} blocks of equal size. */
public final class FakeReader implements RegionReader {
  public final AtomicInteger open = new AtomicInteger();
  public volatile int blocks = 3;
  public volatile int rowsPerBlock = 4;

  /** Block before which reading fails, -1 for never. */
  public volatile int failsAt = -1;

  /** The block that is read until the query is cancelled, or -1. */
  public volatile int endlessAt = -1;

  public final AtomicInteger endlessReads = new AtomicInteger();

  public volatile ScanRequest last;

  public volatile SummaryScan lastSummaries;

  @Override
  public RowBlocks scan(RegionView view, ScanRequest request) {
    last = request;
    open.incrementAndGet();
    return new RowBlocks() {
      /** A resumed scan starts at a block boundary. */
      private int next = (int) (Math.max(0, request.times().first()) / rowsPerBlock);

      private boolean closed;

      @Override
      public TsBlock next() throws StatusException {
        if (next == failsAt) {
          throw new StatusException(StatusCode.INTERNAL_ERROR, "damaged on purpose");
        }
        return next < blocks ? block(next++, request) : null;
      }

      @Override
      public void close() {
        if (!closed) {
          closed = true;
          open.decrementAndGet();
          view.close();
        }
      }
    };
  }

  @Override
  public TsBlock summarize(RegionView view, SummaryScan request) throws StatusException {
    last = request.scan();
    lastSummaries = request;
    return block(0, request.scan());
  }

  @Override
  public Optional<TSDataType> storedType(SealedFile file, SeriesKey series) {
    return Optional.of(TSDataType.INT64);
  }

  private TsBlock block(int number, ScanRequest request) throws StatusException {
    if (number == endlessAt) {
      endlessReads.incrementAndGet();
      Patience.await().until(Cancellation.current()::isCancelled);
      endlessReads.decrementAndGet();
      Cancellation.check();
    }
    TsBlockBuilder builder = new TsBlockBuilder(request.types());
    for (int row = 0; row < rowsPerBlock; row++) {
      long time = (long) number * rowsPerBlock + row;
      builder.getTimeColumnBuilder().writeLong(time);
      for (int column = 0; column < request.types().size(); column++) {
        if (request.types().get(column) == TSDataType.INT64) {
          builder.getColumnBuilder(column).writeLong(time);
        } else {
          builder.getColumnBuilder(column).appendNull();
        }
      }
      builder.declarePosition();
    }
    return builder.build();
  }
}

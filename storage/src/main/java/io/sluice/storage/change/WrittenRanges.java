package io.sluice.storage.change;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.read.common.block.TsBlock;

/** Joins ascending times into ranges, within a limit of work. Not thread-safe. */
final class WrittenRanges {
  private final long gapMs;
  private final int rangesMax;
  private final List<TimeRange> ranges = new ArrayList<>();
  private long pointsLeft;
  private boolean open;
  private long firstMs;
  private long lastMs;
  private long resumeMs = ChangedTimes.OfSeries.COMPLETE;

  WrittenRanges(long gapMs, int rangesMax, long pointsMax) {
    this.gapMs = gapMs;
    this.rangesMax = rangesMax;
    this.pointsLeft = pointsMax;
  }

  /** Adds the times of rows until a limit is reached, and closes the rows. */
  void add(RowBlocks rows) throws StatusException {
    try (rows) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          long timeMs = block.getTimeByIndex(row);
          if (!add(timeMs)) {
            resumeMs = timeMs;
            return;
          }
        }
      }
    }
  }

  private boolean add(long timeMs) {
    if (open && timeMs - lastMs > gapMs) {
      close();
    }
    if (ranges.size() == rangesMax || pointsLeft-- == 0) {
      return false;
    }
    firstMs = open ? firstMs : timeMs;
    lastMs = timeMs;
    open = true;
    return true;
  }

  private void close() {
    if (open) {
      ranges.add(new TimeRange(firstMs, lastMs));
    }
    open = false;
  }

  boolean isFull() {
    return resumeMs != ChangedTimes.OfSeries.COMPLETE;
  }

  long resumeMs() {
    return resumeMs;
  }

  List<TimeRange> finish() {
    close();
    return ranges;
  }
}

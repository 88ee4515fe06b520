package io.sluice.storage.read;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Rows of some series of one region: a row for each time stamp at which any of them has a point.
 *
 * @param columns what to read, in the order of the result's columns
 * @param types the columns' types, so that an unknown series still has a column
 * @param times which rows, both ends inclusive
 * @param descending latest first
 * @param limitRows how many rows at most, 0 for all
 */
public record ScanRequest(
    List<SeriesKey> columns,
    List<TSDataType> types,
    TimeRange times,
    boolean descending,
    long limitRows) {
  private static final TimeRange NONE = new TimeRange(Long.MAX_VALUE, Long.MIN_VALUE);

  /** Estimates the heap of a block of the result, of which a single row can be larger. */
  public long usualBlockBytes() {
    ReadOptions usual = ReadOptions.DEFAULT;
    long rows = limitRows == 0 ? usual.blockRowsMax() : Math.min(limitRows, usual.blockRowsMax());
    return rows > 1 && types.stream().anyMatch(TSDataType::isBinary)
        ? usual.blockBytesMax()
        : Math.min(usual.blockBytesMax(), BlockSizes.of(rows, columns.size()));
  }

  /** The same request, limited to its first rows. */
  public ScanRequest upTo(long rows) {
    return with(times, limitRows == 0 ? rows : Math.min(limitRows, rows));
  }

  /**
   * The request for the rows behind a block; without times when there are none.
   *
   * @param block the next rows of it, null for its end
   */
  public ScanRequest behind(TsBlock block) {
    if (block == null || (limitRows > 0 && limitRows <= block.getPositionCount())) {
      return with(NONE, limitRows);
    }
    long rowsLeft = limitRows == 0 ? 0 : limitRows - block.getPositionCount();
    long last = block.getTimeByIndex(block.getPositionCount() - 1);
    if (last == (descending ? Long.MIN_VALUE : Long.MAX_VALUE)) {
      return with(NONE, limitRows);
    }
    return with(
        descending ? new TimeRange(times.first(), last - 1) : new TimeRange(last + 1, times.last()),
        rowsLeft);
  }

  private ScanRequest with(TimeRange range, long limit) {
    return new ScanRequest(columns, types, range, descending, limit);
  }

  /** The rows of that time and later. */
  public ScanRequest from(long firstTimeMs) {
    TimeRange later = times.intersect(new TimeRange(firstTimeMs, Long.MAX_VALUE));
    return with(later, limitRows);
  }
}

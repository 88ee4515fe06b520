package io.sluice.storage.read;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Reads one region's points, merged over memtables and files: of two points at one time the later
 * written wins.
 */
public interface RegionReader {
  /**
   * Takes over {@code view} and closes it with the result, or before throwing. If the view is not
   * borrowed and keeps flushed memtables on the heap, the scan can fail with code 714 after its
   * first block. The caller then continues with a new view.
   */
  RowBlocks scan(RegionView view, ScanRequest request) throws StatusException;

  /**
   * The request's first rows, null when there are none; from statistics where no other source
   * overlaps. Does not close the view.
   */
  TsBlock summarize(RegionView view, SummaryScan request) throws StatusException;

  /** Returns the type in which a file stores a series, or nothing if it has no point of it. */
  Optional<TSDataType> storedType(SealedFile file, SeriesKey series) throws StatusException;

  /**
   * Returns the first timestamp that a {@link #scan} of one series finds in the given direction.
   */
  default OptionalLong firstTime(
      RegionView view, SeriesInfo series, TimeRange times, boolean descending)
      throws StatusException {
    var onePoint =
        new ScanRequest(List.of(series.key()), List.of(series.spec().type()), times, descending, 1);
    try (RowBlocks rows = scan(view, onePoint)) {
      TsBlock block = rows.next();
      return block == null ? OptionalLong.empty() : OptionalLong.of(block.getTimeByIndex(0));
    }
  }
}

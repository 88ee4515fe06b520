package io.sluice.storage.tsfile.write;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import java.io.IOException;

/** The points of a series that is being written, which can be read repeatedly and in parts. */
public interface ColumnSource {
  /** All points from the start of a requested range to {@code end}, inclusive. */
  record Part(PointBatch points, long end) {}

  SeriesSpec spec();

  /** Returns an upper bound of the number of points. */
  long pointsMax();

  /**
   * Returns the points in a range, or as many of the first ones as fit into a chunk. If a part
   * reaches a time, the range that ends at this time is returned whole. The points are valid until
   * any column of the device is read again.
   */
  Part read(TimeRange times) throws IOException;
}

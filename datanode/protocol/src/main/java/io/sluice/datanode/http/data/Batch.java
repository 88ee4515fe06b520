package io.sluice.datanode.http.data;

import io.sluice.storage.point.SeriesInfo;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The series of one query.
 *
 * @param first the position of its first series among all series of the table
 */
record Batch(int first, List<SeriesInfo> series) {
  /** More series would save little time, and need more memory at once. */
  static final int SERIES_MAX = 250;

  /**
   * The size for a query that merges the points of its series. Each timestamp then costs a cell for
   * every series, even if only one has a point.
   */
  static final int MERGED_SERIES_MAX = 20;

  static List<Batch> split(List<SeriesInfo> all, int size) {
    return IntStream.iterate(0, first -> first < all.size(), first -> first + size)
        .mapToObj(first -> new Batch(first, all.subList(first, Math.min(all.size(), first + size))))
        .toList();
  }
}

package io.sluice.datanode.http.data;

import io.sluice.storage.point.SeriesInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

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
    return split(all, size, series -> false);
  }

  private static List<Batch> split(
      List<SeriesInfo> all, int size, Predicate<SeriesInfo> endsBatch) {
    List<Batch> batches = new ArrayList<>();
    int first = 0;
    for (int end = 1; end <= all.size(); end++) {
      if (end - first == size || end == all.size() || endsBatch.test(all.get(end - 1))) {
        batches.add(new Batch(first, all.subList(first, end)));
        first = end;
      }
    }
    return batches;
  }

  /** Like {@link #split}, but a batch has at most one series whose values can be megabytes. */
  static List<Batch> splitForValues(List<SeriesInfo> all, int size) {
    return split(all, size, series -> series.spec().type().isBinary());
  }
}

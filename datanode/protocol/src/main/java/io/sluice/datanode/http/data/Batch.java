package io.sluice.datanode.http.data;

import io.sluice.sql.statement.Hold;
import io.sluice.storage.point.SeriesInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * The series of one query.
 *
 * @param first the position of its first series among all series of the table
 * @param hold null if the values are not held
 */
record Batch(int first, List<SeriesInfo> series, Hold hold) {
  /** More series would save little time, and need more memory at once. */
  static final int SERIES_MAX = 250;

  /**
   * The size for a query that merges the points of its series. Each timestamp then costs a cell for
   * every series, even if only one has a point.
   */
  static final int MERGED_SERIES_MAX = 20;

  /**
   * Divides series into batches with the same clause for holding.
   *
   * @param size the most series of a batch, given its clause
   * @param readsValues whether a batch may have only one series whose values can be megabytes
   */
  static List<Batch> split(
      List<SeriesInfo> all,
      Function<SeriesInfo, Hold> holds,
      ToIntFunction<Hold> size,
      boolean readsValues) {
    List<Batch> batches = new ArrayList<>();
    int first = 0;
    for (int end = 1; end <= all.size(); end++) {
      SeriesInfo last = all.get(end - 1);
      Hold hold = holds.apply(last);
      if (end == all.size()
          || end - first == size.applyAsInt(hold)
          || !Objects.equals(hold, holds.apply(all.get(end)))
          || (readsValues && last.spec().type().isBinary())) {
        batches.add(new Batch(first, all.subList(first, end), hold));
        first = end;
      }
    }
    return batches;
  }
}

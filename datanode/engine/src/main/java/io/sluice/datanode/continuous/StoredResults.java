package io.sluice.datanode.continuous;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.TimeRuns;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** The points that target series have in a time range, to be compared with new results. */
final class StoredResults {
  /** Sums depend on the order of their terms, which a merge of files can change. */
  private static final double RELATIVE_TOLERANCE = 1e-12;

  /** By path and time. A point is removed when a new result has been compared with it. */
  private final Map<String, NavigableMap<Long, Object>> points = new HashMap<>();

  /** Reads the points. */
  StoredResults(RunContext context, Set<String> targets, TimeRange times) throws StatusException {
    try (QueryMemory.Share share = context.memory().share()) {
      StatementResult.Rows rows = open(context, targets, times, share);
      try (RowBlocks blocks = rows.blocks()) {
        for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
          for (ResultColumn column : rows.columns()) {
            add(column.name(), block, block.getColumn(column.block()));
          }
        }
      }
    }
  }

  /** Returns the first time in a range at which any of the targets has a point. */
  static OptionalLong first(RunContext context, Set<String> targets, TimeRange times)
      throws StatusException {
    try (QueryMemory.Share share = context.memory().share();
        RowBlocks blocks = open(context, targets, times, share).blocks()) {
      TsBlock block = blocks.next();
      return block == null ? OptionalLong.empty() : OptionalLong.of(block.getTimeByIndex(0));
    }
  }

  private static StatementResult.Rows open(
      RunContext context, Set<String> targets, TimeRange times, QueryMemory.Share share)
      throws StatusException {
    return context
        .everything()
        .queries()
        .rows(targets.stream().map(PathPattern::parse).toList(), times, share);
  }

  private void add(String path, TsBlock block, Column values) {
    NavigableMap<Long, Object> ofSeries = points.computeIfAbsent(path, absent -> new TreeMap<>());
    for (int row = 0; row < block.getPositionCount(); row++) {
      if (!values.isNull(row)) {
        ofSeries.put(block.getTimeByIndex(row), values.getObject(row));
      }
    }
  }

  /** Returns the part of a computed row that must be written, which may have no values. */
  LogEntry.Row difference(LogEntry.Row row, boolean mayAdd, boolean mayChange) {
    List<SeriesSpec> columns = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (int i = 0; i < row.values().size(); i++) {
      Map<Long, Object> ofSeries =
          points.get(row.device() + "." + row.columns().get(i).measurement());
      Object stored = ofSeries == null ? null : ofSeries.remove(row.time());
      Object value = row.values().get(i);
      if (stored == null ? mayAdd : mayChange && !isSame(stored, value)) {
        columns.add(row.columns().get(i));
        values.add(value);
      }
    }
    return new LogEntry.Row(row.device(), row.aligned(), row.time(), columns, values);
  }

  private static boolean isSame(Object stored, Object computed) {
    return stored.equals(computed)
        || (stored instanceof Double one
            && computed instanceof Double other
            && Math.abs(one - other) < RELATIVE_TOLERANCE * Math.abs(one));
  }

  /**
   * Returns the results that were not computed again and are removable, as paths by time range.
   * Results of consecutive windows form one range.
   */
  Map<TimeRange, List<String>> obsolete(WindowGrid grid, LongPredicate removable) {
    Map<TimeRange, List<String>> obsolete = new HashMap<>();
    points.forEach(
        (path, ofSeries) -> {
          var runs = new TimeRuns();
          long previous = Long.MIN_VALUE;
          for (long time : ofSeries.keySet()) {
            if (grid.startAtOrBefore(time - 1) != previous) {
              runs.add(time, false);
            }
            runs.add(time, grid.startAtOrBefore(time) == time && removable.test(time));
            previous = time;
          }
          runs.finish()
              .forEach(
                  times -> obsolete.computeIfAbsent(times, absent -> new ArrayList<>()).add(path));
        });
    return obsolete;
  }
}

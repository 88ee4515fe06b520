package io.sluice.datanode.continuous;

import io.sluice.common.memory.Reservation;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** The points that target series have in a time range, to be compared with new results. */
final class StoredResults {

  /** The heap for a point in a map, besides a text. */
  static final int POINT_BYTES = 96;

  /** By path and time. */
  private final Map<String, NavigableMap<Long, Object>> points = new HashMap<>();

  /** Reads the points, and adds them to the current reservation. */
  StoredResults(RunContext context, Set<String> targets, TimeRange times) throws StatusException {
    StatementResult.Rows rows = open(context, targets, times);
    try (RowBlocks blocks = rows.blocks()) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        for (ResultColumn column : rows.columns()) {
          add(column.name(), block, block.getColumn(column.block()));
        }
      }
    }
  }

  /** Returns the first time in a range at which any of the targets has a point. */
  static OptionalLong first(RunContext context, Set<String> targets, TimeRange times)
      throws StatusException {
    return Reservation.scoped(
        () -> {
          try (RowBlocks blocks = open(context, targets, times).blocks()) {
            TsBlock block = blocks.next();
            return block == null ? OptionalLong.empty() : OptionalLong.of(block.getTimeByIndex(0));
          }
        });
  }

  private static StatementResult.Rows open(RunContext context, Set<String> targets, TimeRange times)
      throws StatusException {
    return context
        .everything()
        .queries()
        .rows(targets.stream().map(PathPattern::parse).toList(), times);
  }

  private void add(String path, TsBlock block, Column values) throws StatusException {
    NavigableMap<Long, Object> ofSeries = points.computeIfAbsent(path, absent -> new TreeMap<>());
    for (int row = 0; row < block.getPositionCount(); row++) {
      if (!values.isNull(row)) {
        Reservation.current().add(POINT_BYTES + BlockSizes.ofText(values, row));
        ofSeries.put(block.getTimeByIndex(row), values.getObject(row));
      }
    }
  }

  /** Returns the points of one target by time. */
  NavigableMap<Long, Object> of(String path) {
    return points.getOrDefault(path, Collections.emptyNavigableMap());
  }
}

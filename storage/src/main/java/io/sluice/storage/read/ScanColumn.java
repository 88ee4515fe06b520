package io.sluice.storage.read;

import io.sluice.common.status.StatusException;
import io.sluice.storage.read.series.KeyedPoints;
import io.sluice.storage.read.series.MergedSeries;

/** One series as one column of the rows. */
final class ScanColumn implements RowMerge.Input {
  private final MergedSeries series;
  private final int column;
  private KeyedPoints points;
  private boolean ended;

  ScanColumn(MergedSeries series, int column) {
    this.series = series;
    this.column = column;
  }

  /** Reads the next points if all have been taken, and returns whether it did. */
  boolean load() throws StatusException {
    if (points != null || ended) {
      return false;
    }
    points = series.next();
    ended = points == null;
    return true;
  }

  @Override
  public KeyedPoints keys() {
    return points;
  }

  @Override
  public void take(BlockColumns block, int firstRow, KeyUnion rows, long lastKey) {
    int end = RowMerge.endAt(points, lastKey);
    KeyedPoints taken = points.upTo(end);
    if (rows.same(taken)) {
      block.set(column, firstRow, taken.values(), taken.from(), taken.count());
    } else {
      block.spread(column, firstRow, rows.keys(), taken);
    }
    points = end == points.to() ? null : points.startingAt(end);
  }
}

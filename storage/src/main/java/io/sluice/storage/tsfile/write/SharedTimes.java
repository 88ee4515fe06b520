package io.sluice.storage.tsfile.write;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Writes a device that is not aligned with one column of timestamps, if that saves space (ADR 105).
 * It reads the series one after another, so its memory does not grow with their number. Used once.
 */
public final class SharedTimes {
  /** The first stretches stay in memory between the decision and the writing. */
  private static final int STRETCHES_KEPT = 4;

  /** The search ends when sharing has lost so many bytes for each point of the device. */
  private static final double POINT_DEFICIT_MAX = 0.125;

  /**
   * Every round has a chunk of every series, and the index entries of a device are on the heap
   * together. This limit for the additional chunks stands for about 20 MB.
   */
  private static final int EXTRA_CHUNKS_MAX = 50_000;

  private final List<? extends ColumnSource> columns;
  private final SealOptions options;
  private final Deque<Stretch> kept = new ArrayDeque<>();

  /** The fullest column of the last stretch. It is read first, to limit the reads of the others. */
  private int leader;

  /** The times of one round, which is null if no column has a point in them. */
  private record Stretch(TimeRange times, Round round, double savedBytes) {
    TimeRange rest() {
      return times.last() == Long.MAX_VALUE
          ? TimeRange.NONE
          : new TimeRange(times.last() + 1, Long.MAX_VALUE);
    }
  }

  public SharedTimes(List<? extends ColumnSource> columns, SealOptions options) {
    this.columns = columns;
    this.options = options;
  }

  /** Returns whether shared timestamps are smaller. It stops reading when they are far behind. */
  public boolean savesSpace() throws IOException {
    if (columns.size() < 2) {
      return false;
    }
    long points = columns.stream().mapToLong(ColumnSource::pointsMax).sum();
    long roundsMax = 1 + (points / options.chunkPointsMax() + EXTRA_CHUNKS_MAX) / columns.size();
    double savedBytes = 0;
    TimeRange rest = TimeRange.ALL;
    for (long rounds = 0; !rest.empty(); rounds++) {
      if (rounds == roundsMax || savedBytes < -POINT_DEFICIT_MAX * (double) points) {
        return false;
      }
      Stretch stretch = firstOf(rest);
      if (kept.size() < STRETCHES_KEPT) {
        kept.add(stretch);
      }
      savedBytes += stretch.savedBytes();
      rest = stretch.rest();
    }
    return savedBytes > 0;
  }

  /** Writes all points into the open chunk group. */
  public void write(NewTsFile file) throws IOException {
    file.markCompact();
    TimeRange rest = TimeRange.ALL;
    while (!rest.empty()) {
      Stretch stretch = kept.isEmpty() ? firstOf(rest) : kept.remove();
      if (stretch.round() != null) {
        stretch.round().writeTimes(file);
        for (ColumnSource column : columns) {
          stretch.round().writeValues(file, column.spec(), readWhole(column, stretch.times()));
        }
      }
      rest = stretch.rest();
    }
  }

  /** Finds the longest beginning of a range in which the rows and each column fit into a chunk. */
  private Stretch firstOf(TimeRange range) throws IOException {
    var union = new AlignedRows();
    var costs = new ColumnCost[columns.size()];
    TimeRange times = range;
    for (int i = 0; i < costs.length; i++) {
      int column = (leader + i) % costs.length;
      ColumnSource.Part part = columns.get(column).read(times);
      union.add(part.points());
      costs[column] = ColumnCost.of(part.points(), options);
      times =
          new TimeRange(
              range.first(), Math.min(part.end(), union.endOfFirst(options.chunkPointsMax())));
    }
    for (int column = 0; column < costs.length; column++) {
      if (costs[column].lastTime() > times.last()) {
        costs[column] = ColumnCost.of(readWhole(columns.get(column), times), options);
      }
    }
    leader =
        IntStream.range(0, costs.length)
            .boxed()
            .max(Comparator.comparingDouble(column -> costs[column].pages()))
            .orElseThrow();
    long[] rows = union.upTo(times.last());
    return rows.length == 0 ? new Stretch(times, null, 0) : stretch(times, rows, costs);
  }

  private Stretch stretch(TimeRange times, long[] rows, ColumnCost[] costs) {
    int pages =
        (int)
            Math.max(
                Math.ceil((double) rows.length / options.pagePointsMax()), costs[leader].pages());
    // Readers reuse their arrays for pages of equal length.
    int pageRows = (rows.length + pages - 1) / pages;
    List<Integer> pageEnds =
        IntStream.iterate(0, row -> row < rows.length, row -> row + pageRows)
            .mapToObj(row -> Math.min(rows.length, row + pageRows))
            .toList();
    double savedBytes = -ColumnCost.ofTimeChunk(rows, pages);
    for (ColumnCost cost : costs) {
      savedBytes += cost.alone() - cost.inRound(rows.length, pages, times);
    }
    return new Stretch(times, Round.of(rows, 0, pageEnds), savedBytes);
  }

  private static PointBatch readWhole(ColumnSource column, TimeRange times) throws IOException {
    ColumnSource.Part part = column.read(times);
    if (part.end() != times.last()) {
      throw new IllegalStateException(
          "the points of " + column.spec().measurement() + " no longer fit into their round");
    }
    return part.points();
  }
}

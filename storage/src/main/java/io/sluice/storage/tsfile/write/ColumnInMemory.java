package io.sluice.storage.tsfile.write;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import java.util.List;

/** Reads the column of a memtable in parts. */
final class ColumnInMemory implements ColumnSource {
  private final SealedFileWriter.Column column;
  private final SealOptions options;
  private final int[] sizes;

  ColumnInMemory(SealedFileWriter.Column column, SealOptions options) {
    this.column = column;
    this.options = options;
    this.sizes = PageSlices.sizes(column.points());
  }

  @Override
  public SeriesSpec spec() {
    return column.spec();
  }

  @Override
  public long pointsMax() {
    return column.points().count();
  }

  @Override
  public ColumnSource.Part read(TimeRange times) {
    PointBatch points = column.points();
    int from = PageSlices.atOrAfter(points, times.first());
    int end = PageSlices.after(points.times(), points.count(), times.last());
    List<Integer> pageEnds =
        PageSlices.ofChunk(
            sizes, TextLimit.of(points.type()), from, end, options.chunkPointsMax(), options);
    int to = pageEnds.isEmpty() ? end : pageEnds.get(pageEnds.size() - 1);
    return new ColumnSource.Part(
        PageSlices.of(points, from, to), to == end ? times.last() : points.times()[to - 1]);
  }
}

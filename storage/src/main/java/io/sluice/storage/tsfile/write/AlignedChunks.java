package io.sluice.storage.tsfile.write;

import java.io.IOException;
import java.util.List;

/**
 * Writes the columns of an aligned device as rounds: a time chunk, then a value chunk per column
 * whose pages hold the same rows. Every round has every column, an empty chunk where a column has
 * no point: readers pair the chunks by their number.
 */
public final class AlignedChunks {

  /** A round is decoded as a whole when it must be cut: the wider the device, the fewer rows. */
  private static final int ROUND_POINTS_MAX = 1 << 20;

  private final SealOptions options;

  public AlignedChunks(SealOptions options) {
    this.options = options;
  }

  /** Writes all points into the chunk group that is open; some columns may have none. */
  public void write(NewTsFile file, List<SealedFileWriter.Column> columns) throws IOException {
    var union = new AlignedRows();
    columns.forEach(column -> union.add(column.points()));
    long[] rows = union.upTo(Long.MAX_VALUE);
    int[] sizes = widest(rows, columns);
    TextLimit limit =
        TextLimit.ofAligned(columns.stream().map(column -> column.spec().type()).toList());
    int from = 0;
    while (from < rows.length) {
      int rowsMax =
          Math.max(
              options.pagePointsMax(),
              Math.min(options.chunkPointsMax(), ROUND_POINTS_MAX / columns.size()));
      List<Integer> pageEnds =
          PageSlices.ofChunk(sizes, limit, from, rows.length, rowsMax, options);
      Round round = Round.of(rows, from, pageEnds);
      round.writeTimes(file);
      for (SealedFileWriter.Column column : columns) {
        round.writeValues(file, column.spec(), column.points());
      }
      from = pageEnds.get(pageEnds.size() - 1);
    }
  }

  /** Per row the bytes of the largest text or blob, null when no column has any. */
  private static int[] widest(long[] rows, List<SealedFileWriter.Column> columns) {
    int[] widest = null;
    for (SealedFileWriter.Column column : columns) {
      int[] sizes = PageSlices.sizes(column.points());
      if (sizes == null) {
        continue;
      }
      widest = widest == null ? new int[rows.length] : widest;
      for (int i = 0, row = 0; i < sizes.length; i++) {
        row = rowOf(rows, column.points().times()[i], row);
        widest[row] = Math.max(widest[row], sizes[i]);
      }
    }
    return widest;
  }

  private static int rowOf(long[] rows, long time, int from) {
    int row = from;
    while (rows[row] != time) {
      row++;
    }
    return row;
  }
}

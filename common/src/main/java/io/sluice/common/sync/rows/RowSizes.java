package io.sluice.common.sync.rows;

import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.utils.Binary;

/**
 * Measures points as a {@link RowEncoder} writes them, because a point can take a bit or many
 * bytes.
 */
public final class RowSizes {
  /** Random bits with an irregular timestamp. */
  private static final int NUMBER_BYTES_MAX = 10;

  private RowSizes() {}

  /** Returns the size on a new connection, which includes the names of the series. */
  public static long withNames(List<SeriesPoints> columns) {
    var encoder = new RowEncoder(RowFormat.VERSION_6);
    return RowBatch.split(columns)
        .map(batches -> batches.stream().mapToLong(batch -> encoder.encode(batch).length).sum())
        .orElseGet(() -> upperBound(columns));
  }

  /**
   * Returns whether points take more than this on a connection that knows their series. Far below
   * it, nothing is encoded.
   */
  public static boolean exceed(List<SeriesPoints> columns, long bytes) {
    if (!mayExceed(columns, bytes)) {
      return false;
    }
    List<SeriesPoints> runs = columns.stream().filter(column -> column.count() > 1).toList();
    long laterBytes =
        withNames(runs) - withNames(runs.stream().map(column -> column.slice(0, 1)).toList());
    return laterBytes + columns.stream().mapToLong(column -> 1 + textBytes(column, 1)).sum()
        > bytes;
  }

  /** Returns false if points fit whatever their values are. */
  public static boolean mayExceed(List<SeriesPoints> columns, long bytes) {
    return upperBound(columns) > bytes;
  }

  private static long upperBound(List<SeriesPoints> columns) {
    long bytes = 0;
    for (SeriesPoints column : columns) {
      bytes += (long) NUMBER_BYTES_MAX * column.count() + textBytes(column, column.count());
    }
    return bytes;
  }

  private static long textBytes(SeriesPoints column, int count) {
    return column.values() instanceof Binary[] texts
        ? Arrays.stream(texts, 0, count).mapToLong(Binary::getLength).sum()
        : 0;
  }
}

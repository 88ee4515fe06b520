package io.sluice.common.sync.rows;

import io.sluice.common.sync.StoredSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.utils.Binary;

/**
 * The points that are encoded together. A batch is smallest if its series have the same order as in
 * earlier batches and those of one device are adjacent. A series may occur more than once.
 *
 * <p>The size of a batch is limited by its weight, which exceeds both the memory of the decoded
 * points and half of the encoded length. {@link #split} cuts any points into such batches.
 */
public record RowBatch(List<SeriesPoints> columns) {
  /** The greatest weight of a batch, which allows about 15,000 numbers. */
  public static final int WEIGHT_MAX = 480 << 10;

  static final int POINT_WEIGHT = 32;
  static final int COLUMN_WEIGHT = 128;

  /** The weight of a character of a name, which takes up to three bytes in UTF-8. */
  private static final int CHARACTER_WEIGHT = 3;

  public RowBatch {
    columns = List.copyOf(columns);
  }

  /**
   * Cuts points into batches that can be encoded, and keeps their order.
   *
   * @return at least one batch, or nothing if a single point outweighs {@link #WEIGHT_MAX}
   */
  public static Optional<List<RowBatch>> split(List<SeriesPoints> columns) {
    List<RowBatch> batches = new ArrayList<>();
    List<SeriesPoints> open = new ArrayList<>();
    long room = WEIGHT_MAX;
    for (SeriesPoints column : columns) {
      int from = 0;
      while (from < column.count()) {
        room -= weight(column.series());
        int to = from;
        while (to < column.count() && weight(column, to) <= room) {
          room -= weight(column, to++);
        }
        if (to > from) {
          open.add(column.slice(from, to));
        } else if (open.isEmpty()) {
          return Optional.empty();
        }
        if (to < column.count()) {
          batches.add(new RowBatch(open));
          open.clear();
          room = WEIGHT_MAX;
        }
        from = to;
      }
    }
    batches.add(new RowBatch(open));
    return Optional.of(batches);
  }

  /** Returns the number of points in all columns. */
  public int points() {
    return columns.stream().mapToInt(SeriesPoints::count).sum();
  }

  /** Returns the weight, an upper bound of the memory in bytes that the points need. */
  public long weight() {
    long weight = 0;
    for (SeriesPoints column : columns) {
      weight += weight(column.series());
      for (int i = 0; i < column.count(); i++) {
        weight += weight(column, i);
      }
    }
    return weight;
  }

  static long weight(StoredSeries series) {
    long characters = (long) series.device().length() + series.measurement().length();
    return COLUMN_WEIGHT + CHARACTER_WEIGHT * characters;
  }

  private static long weight(SeriesPoints column, int index) {
    return column.values() instanceof Binary[] texts
        ? POINT_WEIGHT + weight(texts[index].getValues())
        : POINT_WEIGHT;
  }

  static long weight(byte[] text) {
    return POINT_WEIGHT + (long) text.length;
  }
}

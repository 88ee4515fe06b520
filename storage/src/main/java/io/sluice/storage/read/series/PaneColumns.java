package io.sluice.storage.read.series;

import io.sluice.storage.point.PointBatch;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** The statistics of one series, with a row for each pane that has points. Not thread-safe. */
public final class PaneColumns {
  private static final int INITIAL_ROWS = 4;

  private final TSDataType type;
  private final List<Statistic> statistics;
  private final Object[] columns;
  private long[] starts = new long[INITIAL_ROWS];
  private int rows;

  PaneColumns(TSDataType type, List<Statistic> statistics) {
    this.type = type;
    this.statistics = statistics;
    this.columns = new Object[statistics.size()];
    Arrays.setAll(columns, this::newColumn);
  }

  private Object newColumn(int statistic) {
    return PointBatch.newValues(statistics.get(statistic).type(type), starts.length);
  }

  void add(long start, Summary summary) {
    if (rows == starts.length) {
      grow();
    }
    for (int i = 0; i < columns.length; i++) {
      if (statistics.get(i).known(type)) {
        summary.write(statistics.get(i), columns[i], rows);
      }
    }
    starts[rows++] = start;
  }

  private void grow() {
    starts = Arrays.copyOf(starts, rows + rows / 2);
    for (int i = 0; i < columns.length; i++) {
      Object longer = newColumn(i);
      System.arraycopy(columns[i], 0, longer, 0, rows);
      columns[i] = longer;
    }
  }

  public int rows() {
    return rows;
  }

  /** Returns the start times of the panes. */
  public KeyedPoints starts() {
    return new KeyedPoints(starts, starts, 0, rows);
  }

  /**
   * Returns the first values of a statistic, or none if the type of the series does not have it.
   */
  public KeyedPoints column(int statistic, int count) {
    return new KeyedPoints(
        starts, columns[statistic], 0, statistics.get(statistic).known(type) ? count : 0);
  }
}

package io.sluice.storage.region.memtable;

import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.InsertRows;
import io.sluice.storage.region.entry.LogEntry.InsertTablet;
import io.sluice.storage.region.entry.LogEntry.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/**
 * The points of one write for one series. They depend on the entry alone, so that they can be
 * decoded before the entry is in the log.
 *
 * @param spec as the entry has it
 * @param run null when the entry names the series without points
 */
public record WrittenPoints(String device, boolean aligned, SeriesSpec spec, PointRun run) {

  /**
   * All of a write's series, each with its points in the entry's order; empty for an entry without
   * points. A series occurs more than once if the rows of its device have different columns.
   */
  public static List<WrittenPoints> of(LogEntry entry) throws MalformedTabletException {
    if (entry instanceof InsertTablet tablet) {
      return ofTablet(tablet);
    }
    if (entry instanceof LogEntry.LoadRows load) {
      return load.columns().stream().map(WrittenPoints::ofColumn).toList();
    }
    return entry instanceof InsertRows rows ? ofRows(rows.rows()) : List.of();
  }

  private static WrittenPoints ofColumn(SeriesPoints column) {
    SeriesInfo series = SeriesInfo.of(column.series());
    var run = new PointRun(series.spec().type(), column.times(), column.values(), column.count());
    return new WrittenPoints(series.device(), series.aligned(), series.spec(), run);
  }

  private static List<WrittenPoints> ofTablet(InsertTablet tablet) throws MalformedTabletException {
    List<PointRun> runs = TabletDecoder.decode(tablet);
    List<WrittenPoints> written = new ArrayList<>(runs.size());
    for (int i = 0; i < runs.size(); i++) {
      SeriesSpec spec = tablet.columns().get(i);
      written.add(new WrittenPoints(tablet.device(), tablet.aligned(), spec, runs.get(i)));
    }
    return written;
  }

  /** Returns ranges that contain all timestamps of a write. */
  public static List<TimeRange> timesOf(List<WrittenPoints> write) {
    List<TimeRange> ranges = new ArrayList<>();
    long[] previous = null;
    for (WrittenPoints column : write) {
      if (column.run != null && column.run.times() != previous) {
        previous = column.run.times();
        LongSummaryStatistics times =
            Arrays.stream(previous, 0, column.run.count()).summaryStatistics();
        ranges.add(new TimeRange(times.getMin(), times.getMax()));
      }
    }
    return ranges;
  }

  /** Returns whether both are columns of the same rows. */
  public boolean hasRowsOf(WrittenPoints other) {
    long[] times = other.run.times();
    return device.equals(other.device)
        && (run.times() == times
            || Arrays.equals(run.times(), 0, run.count(), times, 0, other.run.count()));
  }

  /** Turns each run of a device's rows that have the same columns into a small tablet. */
  private static List<WrittenPoints> ofRows(List<Row> rows) {
    List<List<Row>> tablets = new ArrayList<>();
    Map<String, List<Row>> lastByDevice = new HashMap<>();
    for (Row row : rows) {
      List<Row> tablet = lastByDevice.get(row.device());
      if (tablet == null
          || tablet.get(0).aligned() != row.aligned()
          || !tablet.get(0).columns().equals(row.columns())) {
        tablet = new ArrayList<>(1);
        tablets.add(tablet);
        lastByDevice.put(row.device(), tablet);
      }
      tablet.add(row);
    }
    List<WrittenPoints> written = new ArrayList<>();
    tablets.forEach(tablet -> addColumns(tablet, written));
    return written;
  }

  private static void addColumns(List<Row> rows, List<WrittenPoints> written) {
    Row first = rows.get(0);
    long[] times = new long[rows.size()];
    Arrays.setAll(times, row -> rows.get(row).time());
    for (int column = 0; column < first.columns().size(); column++) {
      SeriesSpec spec = first.columns().get(column);
      Object values = PointBatch.newValues(spec.type(), times.length);
      for (int row = 0; row < times.length; row++) {
        Columns.set(spec.type(), values, row, rows.get(row).values().get(column));
      }
      var run = new PointRun(spec.type(), times, values, times.length);
      written.add(new WrittenPoints(first.device(), first.aligned(), spec, run));
    }
  }
}

package io.sluice.datanode.write;

import io.sluice.common.device.NodeReadings;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.memtable.MalformedTabletException;
import io.sluice.storage.region.memtable.PointRun;
import io.sluice.storage.region.memtable.TabletColumns;
import io.sluice.storage.region.memtable.TabletDecoder;
import java.lang.reflect.Array;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Shows the entries that clients have stored to the watches of devices. */
record StoredRows(NodeReadings readings) implements Consumer<LogEntry> {
  @Override
  public void accept(LogEntry entry) {
    if (entry instanceof LogEntry.InsertRows insert) {
      insert.rows().forEach(this::acceptRow);
    } else if (entry instanceof LogEntry.InsertTablet tablet && readings.isWatching()) {
      TabletColumns.lastRow(tablet)
          .ifPresentOrElse(this::acceptRow, () -> acceptLastPoints(tablet));
    }
  }

  private void acceptRow(LogEntry.Row row) {
    readings.stored(row.device(), row.time(), new Names(row.columns()), row.values());
  }

  /** Passes the last point of each column, in one row for each of their timestamps. */
  private void acceptLastPoints(LogEntry.InsertTablet tablet) {
    List<PointRun> runs;
    try {
      runs = TabletDecoder.decode(tablet);
    } catch (MalformedTabletException e) {
      throw new IllegalStateException("a region has stored a malformed tablet", e);
    }
    Map<Long, List<Integer>> byTime = new HashMap<>();
    for (int i = 0; i < runs.size(); i++) {
      PointRun run = runs.get(i);
      if (run != null) {
        byTime.computeIfAbsent(run.times()[run.count() - 1], absent -> new ArrayList<>()).add(i);
      }
    }
    byTime.forEach(
        (time, columns) -> {
          List<String> names = new ArrayList<>(columns.size());
          List<Object> values = new ArrayList<>(columns.size());
          for (int i : columns) {
            names.add(tablet.columns().get(i).measurement());
            values.add(Array.get(runs.get(i).values(), runs.get(i).count() - 1));
          }
          readings.stored(tablet.device(), time, names, values);
        });
  }

  private static final class Names extends AbstractList<String> {
    private final List<SeriesSpec> columns;

    Names(List<SeriesSpec> columns) {
      this.columns = columns;
    }

    @Override
    public String get(int index) {
      return columns.get(index).measurement();
    }

    @Override
    public int size() {
      return columns.size();
    }
  }
}

package io.sluice.storage.region.memtable;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The blocks of one device in a memtable. As long as all writes have the same columns, the blocks
 * form a single chain and nothing is stored for each series. One thread appends; any thread reads
 * what was appended up to a log index that it knows to be applied.
 */
final class DeviceRows {
  /** Writes with fewer rows are copied into a {@link PackedBlock}. */
  private static final int TABLET_ROWS_MIN = 32;

  /** This object, its entry in the memtable's map, and its path without the characters. */
  private static final int DEVICE_BYTES = 128;

  private static final int MAP_BYTES = 144;
  private static final int MAP_ENTRY_BYTES = 48;

  final String path;
  final boolean aligned;

  /** The newest block, until there is a {@link #newestBySeries}. */
  private volatile RowBlock newest;

  /** The newest block of each measurement. Null as long as all blocks have the same columns. */
  private volatile Map<String, RowBlock> newestBySeries;

  DeviceRows(String path, boolean aligned) {
    this.path = path;
    this.aligned = aligned;
  }

  /** Returns the estimated heap without the blocks. For the applying thread only. */
  long heapBytes() {
    Map<String, RowBlock> map = newestBySeries;
    long mapBytes = map == null ? 0 : MAP_BYTES + (long) MAP_ENTRY_BYTES * map.size();
    return DEVICE_BYTES + path.length() + mapBytes;
  }

  /** Returns the block that has the columns of this write and their newest rows, or null. */
  RowBlock continuedBy(List<WrittenPoints> write) {
    RowBlock block = newest(write.get(0).spec().measurement());
    return block != null && !block.superseded && block.columns.matches(write) ? block : null;
  }

  static boolean isLarge(List<WrittenPoints> write) {
    return write.get(0).run().count() >= TABLET_ROWS_MIN;
  }

  /** Starts a block with the rows of a write that has these columns. */
  RowBlock addBlock(ColumnSet columns, List<WrittenPoints> write, long index) {
    if (newestBySeries == null && newest != null && newest.columns != columns) {
      Map<String, RowBlock> map = new ConcurrentHashMap<>();
      register(newest, map);
      newestBySeries = map;
    }
    RowBlock[] previous = supersede(columns);
    RowBlock block =
        isLarge(write)
            ? new TabletBlock(this, columns, previous, write, index)
            : new PackedBlock(this, columns, previous, write, index);
    if (newestBySeries == null) {
      newest = block;
    } else {
      register(block, newestBySeries);
    }
    return block;
  }

  private RowBlock[] supersede(ColumnSet columns) {
    RowBlock[] previous = new RowBlock[newestBySeries == null ? 1 : columns.size()];
    boolean same = true;
    for (int column = 0; column < previous.length; column++) {
      previous[column] = newest(columns.measurement(column));
      same &= previous[column] == previous[0];
      if (previous[column] != null) {
        previous[column].superseded = true;
      }
    }
    return same ? new RowBlock[] {previous[0]} : previous;
  }

  private static void register(RowBlock block, Map<String, RowBlock> map) {
    for (int column = 0; column < block.columns.size(); column++) {
      map.put(block.columns.measurement(column), block);
    }
  }

  /** Returns the only block that can be the newest of the measurement, or null. */
  private RowBlock newest(String measurement) {
    Map<String, RowBlock> map = newestBySeries;
    return map == null ? newest : map.get(measurement);
  }

  int series() {
    Map<String, RowBlock> map = newestBySeries;
    if (map != null) {
      return map.size();
    }
    return newest == null ? 0 : newest.columns.size();
  }

  List<String> sortedMeasurements() {
    Map<String, RowBlock> map = newestBySeries;
    return map == null
        ? newest.columns.sortedMeasurements()
        : map.keySet().stream().sorted().toList();
  }

  /** Returns the definition of one of the {@link #sortedMeasurements}. */
  SeriesSpec spec(String measurement) {
    ColumnSet columns = newest(measurement).columns;
    return columns.spec(columns.columnOf(measurement));
  }

  /** See {@link MemTable#mayHoldTimesOf}. */
  boolean mayHoldTimesOf(WrittenPoints write, int comparedMax) {
    String measurement = write.spec().measurement();
    RowBlock block = newest(measurement);
    if (block == null || block.columns.columnOf(measurement) < 0 || write.run().count() == 0) {
      return false;
    }
    long[] times = Arrays.copyOf(write.run().times(), write.run().count());
    Arrays.sort(times);
    int compared = 0;
    while (block != null && block.latestMs() >= times[0]) {
      int from = block.firstCandidate(times[0]);
      for (int row = from; block.isCandidate(row, times[times.length - 1]); row++) {
        if (++compared > comparedMax || Arrays.binarySearch(times, block.time(row)) >= 0) {
          return true;
        }
      }
      if (++compared > comparedMax) {
        return true;
      }
      block = block.previous(block.columns.columnOf(measurement));
    }
    return false;
  }

  /** Returns the sorted points of the entries up to {@code upToIndex}, or null for none. */
  PointBatch points(String measurement, long afterIndex, long upToIndex, TimeOrder order) {
    List<PointBatch> parts = new ArrayList<>();
    ColumnSet columns = null;
    int column = -1;
    for (RowBlock block = newest(measurement); block != null; block = block.previous(column)) {
      if (block.columns != columns) {
        columns = block.columns;
        column = columns.columnOf(measurement);
      }
      if (column < 0) {
        return null;
      }
      int from = block.rowsUpTo(afterIndex);
      int to = block.rowsUpTo(upToIndex);
      if (to > from) {
        parts.add(block.read(column, from, to));
      }
    }
    Collections.reverse(parts);
    return parts.isEmpty() ? null : order.joined(parts);
  }

  /** See {@link MemTable#writtenPoints}. */
  long writtenPoints(String measurement) {
    long points = 0;
    ColumnSet columns = null;
    int column = -1;
    for (RowBlock block = newest(measurement); block != null; block = block.previous(column)) {
      if (block.columns != columns) {
        columns = block.columns;
        column = columns.columnOf(measurement);
      }
      if (column < 0) {
        break;
      }
      points += block.rows();
    }
    return points;
  }

  /** Returns the last of the {@link #points}. If writes were in time order, it reads one row. */
  PointBatch lastPoint(String measurement, long afterIndex, long upToIndex) {
    PointBatch last = null;
    RowBlock block = newest(measurement);
    while (block != null && (last == null || block.latestMs() > last.times()[0])) {
      int column = block.columns.columnOf(measurement);
      if (column < 0) {
        return null;
      }
      int from = block.rowsUpTo(afterIndex);
      int to = block.rowsUpTo(upToIndex);
      if (to > from) {
        int row = block.latestRow(from, to);
        if (last == null || block.time(row) > last.times()[0]) {
          last = block.read(column, row, row + 1);
        }
      }
      block = block.previous(column);
    }
    return last;
  }
}

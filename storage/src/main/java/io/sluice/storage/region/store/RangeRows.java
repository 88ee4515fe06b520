package io.sluice.storage.region.store;

import io.sluice.common.sync.Route;
import io.sluice.storage.region.memtable.MemTable;
import io.sluice.storage.region.memtable.WrittenPoints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The rows of one range of the log: a memtable for each route, and the order in which they were
 * written. Two memtables never have a point of the same series and timestamp, and all rows of one
 * log index have the same route. One thread appends; any thread reads.
 */
final class RangeRows {
  /** Comparing a write with more points of a series costs more than closing the range. */
  private static final int COMPARED_POINTS_MAX = 8192;

  /** The heap of one element of the arrays that record the order. */
  private static final int WRITE_BYTES = 2 * Long.BYTES + 4;

  /** The heap of an empty memtable and its place in the maps. */
  private static final int ROUTE_BYTES = 1024;

  private static final int RECEIVED_DEVICE_BYTES = 96;

  private final RouteRows local = new RouteRows(Route.HERE);
  private final Map<Route, RouteRows> received = new LinkedHashMap<>();
  private final Map<String, List<RouteRows>> receivedByDevice = new HashMap<>();

  // For each log index with rows: the index, its memtable, and the number of rows up to it.
  private long[] indexes = new long[0];
  private RouteRows[] owners = new RouteRows[0];
  private long[] rowTotals = new long[0];
  private int writes;

  private volatile long bytes;
  private volatile long largestBytes;
  private volatile long points;
  private volatile long series;
  private long lastMs = Long.MIN_VALUE;

  /** The memtable of one route. */
  static final class RouteRows {
    final Route route;
    final MemTable table = new MemTable();
    volatile long firstIndex;
    volatile long lastIndex;

    RouteRows(Route route) {
      this.route = route;
    }
  }

  /**
   * The rows of one route up to an index.
   *
   * @param rows null if there are none
   */
  record Run(RouteRows rows, long end) {}

  /**
   * Appends the points of one write.
   *
   * @param written series that have points, with the specs of the schema
   */
  synchronized void append(long index, Route route, List<WrittenPoints> written, int rows) {
    if (written.isEmpty()) {
      return;
    }
    long cost = 0;
    RouteRows owner = local;
    if (!route.isHere()) {
      cost += received.containsKey(route) ? 0 : ROUTE_BYTES;
      owner = received.computeIfAbsent(route, RouteRows::new);
      cost += registerDevices(owner, written);
    }
    MemTable table = owner.table;
    if (table.empty()) {
      owner.firstIndex = index;
    }
    owner.lastIndex = index;
    long bytesBefore = table.bytes();
    long pointsBefore = table.points();
    long seriesBefore = table.series();
    table.append(written, index);
    table.countRows(rows);
    cost += table.bytes() - bytesBefore + recordWrite(index, owner, rows);
    bytes += cost;
    points += table.points() - pointsBefore;
    series += table.series() - seriesBefore;
    largestBytes = Math.max(largestBytes, table.bytes());
    lastMs = Math.max(lastMs, table.lastMs());
  }

  /** Returns the heap that this takes. */
  private long registerDevices(RouteRows owner, List<WrittenPoints> written) {
    long cost = 0;
    String previous = null;
    for (WrittenPoints series : written) {
      if (!series.device().equals(previous) && !owner.table.holds(series.device())) {
        receivedByDevice.computeIfAbsent(series.device(), any -> new ArrayList<>(1)).add(owner);
        cost += RECEIVED_DEVICE_BYTES;
      }
      previous = series.device();
    }
    return cost;
  }

  /** Returns the heap that this takes. */
  private long recordWrite(long index, RouteRows owner, int rows) {
    if (writes > 0 && indexes[writes - 1] == index) {
      rowTotals[writes - 1] += rows;
      return 0;
    }
    int capacity = indexes.length;
    if (writes == capacity) {
      indexes = Arrays.copyOf(indexes, 4 + capacity * 3 / 2);
      owners = Arrays.copyOf(owners, indexes.length);
      rowTotals = Arrays.copyOf(rowTotals, indexes.length);
    }
    indexes[writes] = index;
    owners[writes] = owner;
    rowTotals[writes] = rowsBefore(writes) + rows;
    writes++;
    return (long) WRITE_BYTES * (indexes.length - capacity);
  }

  private long rowsBefore(int write) {
    return write == 0 ? 0 : rowTotals[write - 1];
  }

  /** Returns whether any row has another route than this one. */
  synchronized boolean hasOtherRoute(Route route) {
    int own = received.containsKey(route) ? 1 : 0;
    return received.size() > own || (!route.isHere() && !local.table.empty());
  }

  /** Returns whether the points may replace points of another route. */
  synchronized boolean overlaps(Route route, List<WrittenPoints> written) {
    for (WrittenPoints series : written) {
      if (!route.isHere() && overlaps(local.table, series)) {
        return true;
      }
      for (RouteRows other : receivedByDevice.getOrDefault(series.device(), List.of())) {
        if (!other.route.equals(route) && overlaps(other.table, series)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean overlaps(MemTable table, WrittenPoints series) {
    return series.run() != null && table.mayHoldTimesOf(series, COMPARED_POINTS_MAX);
  }

  synchronized boolean holds(String device) {
    return local.table.holds(device) || receivedByDevice.containsKey(device);
  }

  /** Returns the memtables. The first is the local one, which may be empty. */
  synchronized List<RouteRows> routes() {
    List<RouteRows> all = new ArrayList<>(received.size() + 1);
    all.add(local);
    all.addAll(received.values());
    return all;
  }

  /** Returns the index of the first row after the given index, or Long.MAX_VALUE. */
  synchronized long firstIndexAfter(long index) {
    int write = firstWriteAfter(index);
    return write == writes ? Long.MAX_VALUE : indexes[write];
  }

  /** Returns the index of the last row, or 0. */
  synchronized long lastIndex() {
    return writes == 0 ? 0 : indexes[writes - 1];
  }

  synchronized long rowsAfter(long index) {
    return rowsBefore(writes) - rowsBefore(firstWriteAfter(index));
  }

  /** Estimates the points after an index from the share of the rows. */
  synchronized long pointsAfter(long index) {
    return points * rowsAfter(index) / Math.max(1, rowsBefore(writes));
  }

  private int firstWriteAfter(long index) {
    int found = Arrays.binarySearch(indexes, 0, writes, index);
    return found >= 0 ? found + 1 : -found - 1;
  }

  /**
   * Finds the next rows to send in (after, upTo]. They end before the rows of another route that is
   * sent, or at the first index at which they have {@code pointsMax} points.
   */
  synchronized Run run(long after, long upTo, Predicate<Route> sent, int pointsMax) {
    RouteRows found = null;
    long end = upTo;
    for (int write = firstWriteAfter(after); write < writes && indexes[write] <= end; write++) {
      RouteRows owner = owners[write];
      if (owner == found || !sent.test(owner.route)) {
        continue;
      }
      if (found != null) {
        return new Run(found, indexes[write - 1]);
      }
      found = owner;
      end = owner.table.indexReaching(after, upTo, pointsMax);
    }
    return new Run(found, end);
  }

  boolean empty() {
    return points == 0;
  }

  long points() {
    return points;
  }

  long pointsPerSeries() {
    return points / Math.max(1, series);
  }

  /** Returns the estimated heap. */
  long bytes() {
    return bytes;
  }

  /** Returns the estimated heap of the largest memtable. */
  long largestBytes() {
    return largestBytes;
  }

  /** Returns the latest timestamp, or Long.MIN_VALUE without points. */
  synchronized long lastMs() {
    return lastMs;
  }
}

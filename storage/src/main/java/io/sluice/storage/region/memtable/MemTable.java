package io.sluice.storage.region.memtable;

import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.write.SealedFileWriter.Column;
import io.sluice.storage.tsfile.write.SealedFileWriter.DevicePoints;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Points not yet in a file, by device. One thread appends, any thread reads; see {@link
 * DeviceRows}.
 */
public final class MemTable {
  private final Map<String, DeviceRows> devices = new ConcurrentHashMap<>();
  private final Map<List<SeriesSpec>, ColumnSet> columnSets = new HashMap<>();
  private final WriteJournal journal = new WriteJournal();
  private volatile long bytes;
  private volatile long points;
  private volatile long rows;
  private volatile boolean flushed;
  private long series;
  private long lastMs = Long.MIN_VALUE;

  /**
   * Appends the points of one write. Only the applying thread calls this.
   *
   * @param written series that have points, with the specs of the schema
   */
  public void append(List<WrittenPoints> written, long index) {
    int from = 0;
    for (int to = 1; to <= written.size(); to++) {
      if (to == written.size() || !written.get(to).hasRowsOf(written.get(from))) {
        appendRows(written.subList(from, to), index);
        from = to;
      }
    }
  }

  /** Appends columns of one device that have the same times. */
  private void appendRows(List<WrittenPoints> write, long index) {
    WrittenPoints first = write.get(0);
    DeviceRows device = devices.get(first.device());
    RowBlock block = device == null ? null : device.continuedBy(write);
    ColumnSet columns = block == null ? columnSet(write) : block.columns;
    if (columns == null) {
      write.forEach(column -> appendRows(List.of(column), index));
      return;
    }
    long cost = -journal.heapBytes();
    if (device == null) {
      device = new DeviceRows(first.device(), first.aligned());
      devices.put(first.device(), device);
    } else {
      cost -= device.heapBytes();
    }
    long blockBytes = block == null ? 0 : block.heapBytes();
    if (block == null || DeviceRows.isLarge(write) || !block.tryAppend(write, index)) {
      series -= device.series();
      block = device.addBlock(columns, write, index);
      series += device.series();
      blockBytes = 0;
    }
    block.noteTimes(first.run().count());
    long total = points + (long) first.run().count() * write.size();
    journal.add(index, block, total);
    cost += journal.heapBytes() + device.heapBytes() + block.heapBytes() - blockBytes;
    lastMs = Math.max(lastMs, first.run().lastMs());
    setTotals(bytes + cost, total);
  }

  /** Returns the shared set of the write's columns, or null if it names a series twice. */
  private ColumnSet columnSet(List<WrittenPoints> write) {
    List<SeriesSpec> specs = write.stream().map(WrittenPoints::spec).toList();
    ColumnSet columns = columnSets.get(specs);
    if (columns == null) {
      columns = new ColumnSet(specs);
      if (columns.hasDuplicates()) {
        return null;
      }
      columnSets.put(specs, columns);
      setTotals(bytes + columns.heapBytes(), points);
    }
    return columns;
  }

  private void setTotals(long newBytes, long newPoints) {
    bytes = newBytes;
    points = newPoints;
  }

  /** Counts the rows of an appended write. Only the applying thread calls this. */
  public void countRows(int count) {
    setRows(rows + count);
  }

  private void setRows(long newRows) {
    rows = newRows;
  }

  /** Rows written, those of equal times counted each. */
  public long rows() {
    return rows;
  }

  /** Heap this memtable takes, estimated. */
  public long bytes() {
    return bytes;
  }

  /** Points appended, those of equal times counted each. */
  public long points() {
    return points;
  }

  /** The latest time stamp, Long.MIN_VALUE without points. For the applying thread only. */
  public long lastMs() {
    return lastMs;
  }

  /** Counts the series that have points. Nothing may be appended meanwhile. */
  public long series() {
    return series;
  }

  /** Notes that its points are in a file, so that the budget of memtables no longer counts it. */
  public void markFlushed() {
    flushed = true;
  }

  public boolean isFlushed() {
    return flushed;
  }

  public boolean empty() {
    return points == 0;
  }

  /** Whether it has rows of this device. */
  public boolean holds(String device) {
    return devices.containsKey(device);
  }

  /**
   * Returns whether the series has a point at one of the times of a write, or true if finding out
   * would compare more than {@code comparedMax} points. For the applying thread only.
   */
  public boolean mayHoldTimesOf(WrittenPoints write, int comparedMax) {
    DeviceRows device = devices.get(write.device());
    return device != null && device.mayHoldTimesOf(write, comparedMax);
  }

  /** Returns the sorted points of the entries in (afterIndex, upToIndex], or null for none. */
  public PointBatch points(SeriesKey key, long afterIndex, long upToIndex) {
    DeviceRows device = devices.get(key.device());
    return device == null
        ? null
        : device.points(key.measurement(), afterIndex, upToIndex, new TimeOrder());
  }

  /** Returns the number of points of a series, including those that were overwritten. */
  public long writtenPoints(SeriesKey key) {
    DeviceRows device = devices.get(key.device());
    return device == null ? 0 : device.writtenPoints(key.measurement());
  }

  /** Returns the latest point of the entries in (afterIndex, upToIndex], or null for none. */
  public PointBatch lastPoint(SeriesKey key, long afterIndex, long upToIndex) {
    DeviceRows device = devices.get(key.device());
    return device == null ? null : device.lastPoint(key.measurement(), afterIndex, upToIndex);
  }

  /**
   * Returns the points of the entries in (afterIndex, upToIndex], sorted within each series. The
   * series are in the order of their first write in that range.
   */
  public List<SeriesPoints> points(long afterIndex, long upToIndex) {
    Map<StoredSeries, List<PointBatch>> parts = new LinkedHashMap<>();
    for (RowBlock block : journal.blocks(afterIndex, upToIndex)) {
      int from = block.rowsUpTo(afterIndex);
      int to = block.rowsUpTo(upToIndex);
      for (int column = 0; column < block.columns.size(); column++) {
        SeriesSpec spec = block.columns.spec(column);
        var series =
            new StoredSeries(
                block.device.path,
                spec.measurement(),
                block.device.aligned,
                spec.type(),
                spec.encoding(),
                spec.compression());
        parts.computeIfAbsent(series, key -> new ArrayList<>(1)).add(block.read(column, from, to));
      }
    }
    List<SeriesPoints> result = new ArrayList<>(parts.size());
    parts.forEach(
        (series, batches) -> {
          PointBatch all = new TimeOrder().joined(batches);
          result.add(new SeriesPoints(series, all.times(), all.values(), all.count()));
        });
    return result;
  }

  /** Returns the earliest timestamp of the entries in a range, or Long.MAX_VALUE. */
  public long earliest(long afterIndex, long upToIndex) {
    long earliest = Long.MAX_VALUE;
    for (RowBlock block : journal.blocks(afterIndex, upToIndex)) {
      int end = block.rowsUpTo(upToIndex);
      for (int row = block.rowsUpTo(afterIndex); row < end; row++) {
        earliest = Math.min(earliest, block.time(row));
      }
    }
    return earliest;
  }

  /**
   * Returns the first index at which the entries after {@code afterIndex} hold at least {@code
   * points} points, a positive number, or {@code upToIndex} if that is lower.
   */
  public long indexReaching(long afterIndex, long upToIndex, long points) {
    return journal.indexReaching(afterIndex, upToIndex, points);
  }

  /**
   * All points to be written to a file, ordered by device id and measurement. Each device is sorted
   * when the iterator reaches it.
   *
   * @param keptToMs points up to there are always written, whatever the series' deadband
   * @param asked the parameters of a series' deadband
   */
  public Iterator<DevicePoints> inOrder(
      long keptToMs, Function<SeriesKey, SeriesProperties> asked) {
    Stream<DeviceRows> sorted =
        devices.values().stream()
            .map(device -> Map.entry(DeviceIds.of(device.path), device))
            .sorted(Map.Entry.comparingByKey())
            .map(Map.Entry::getValue);
    return sorted.toList().stream().map(device -> devicePoints(device, keptToMs, asked)).iterator();
  }

  /** Returns the points of a series in a log range whose timestamps its deadband keeps, or null. */
  public PointBatch thinnedPoints(
      SeriesInfo series, long keptToMs, long afterIndex, long upToIndex) {
    PointBatch part = points(series.key(), afterIndex, upToIndex);
    if (part == null || series.aligned()) {
      return part;
    }
    PointBatch all = points(series.key(), Long.MIN_VALUE, Long.MAX_VALUE);
    return SwingingDoor.atTimesOf(
        SwingingDoor.kept(series.properties().deadband(), keptToMs, all), part);
  }

  private static DevicePoints devicePoints(
      DeviceRows device, long keptToMs, Function<SeriesKey, SeriesProperties> asked) {
    List<Column> columns = new ArrayList<>();
    TimeOrder order = new TimeOrder();
    for (String measurement : device.sortedMeasurements()) {
      PointBatch points = device.points(measurement, Long.MIN_VALUE, Long.MAX_VALUE, order);
      if (!device.aligned) {
        SeriesProperties properties = asked.apply(new SeriesKey(device.path, measurement));
        points = SwingingDoor.kept(properties.deadband(), keptToMs, points);
      }
      columns.add(new Column(device.spec(measurement), points));
    }
    return new DevicePoints(device.path, device.aligned, columns);
  }
}

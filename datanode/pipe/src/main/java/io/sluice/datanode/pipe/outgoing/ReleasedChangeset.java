package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.Plan;
import io.sluice.datanode.pipe.plan.PointFilter;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TimeRuns;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Resend;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.SealedFileWriter.DevicePoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;

/**
 * Writes series, as they are at one log index, into one file, which a pipe sends when they are
 * released from quarantine. Rows are read and written in parts, so that a series is never in memory
 * as a whole. Thread-safe.
 */
public final class ReleasedChangeset {
  /** Rows of a device that are written at a time. */
  private static final int STRETCH_ROWS = 50_000;

  /** A device with many series is written in fewer rows at a time, which bounds the memory. */
  private static final int STRETCH_VALUES = 1_000_000;

  private final RegionReader reader;
  private final SealedFileWriter writer;

  public ReleasedChangeset(RegionReader reader, SealedFileWriter writer) {
    this.reader = reader;
    this.writer = writer;
  }

  SealedFileWriter writer() {
    return writer;
  }

  /**
   * Writes the points of a step as they are at its index.
   *
   * @param view stays the caller's to close
   * @param target does not exist
   * @return empty, and no file, if there is no such point
   */
  Optional<SealedFileWriter.Facts> write(
      RegionView view, Plan.History history, long index, Path target) throws IOException {
    List<Wanted> wanted = new ArrayList<>();
    PointFilter filter = history.filter();
    if (history.parts().isEmpty()) {
      view.series(PipeSelection.ALL.patterns()).stream()
          .collect(Collectors.groupingBy(SeriesInfo::device))
          .values()
          .forEach(series -> add(series, filter::includes, filter.times(), wanted));
    }
    for (Resend.Part part : history.parts()) {
      add(
          view.series(seriesOf(part)),
          filter::includes,
          part.times().intersect(filter.times()),
          wanted);
    }
    ViewPart before = ViewPart.ofRanges(view, 0, index);
    ViewPart sent = ViewPart.ofRoutes(before, history.routes());
    return write(request -> reader.scan(sent, request), inOrder(wanted), target);
  }

  /** Returns the times at which a point of other routes than the step's has replaced its point. */
  List<TimeRange> replaced(RegionView view, Plan.History history, long index, SeriesInfo series)
      throws StatusException {
    ViewPart before = ViewPart.ofRanges(view, 0, index);
    TimeRange times = history.filter().times();
    var replaced = new TimeRuns();
    try (var others =
            new SeriesWalk(
                reader, ViewPart.ofRoutes(before, history.routes().negate()), series, times);
        var own =
            new SeriesWalk(reader, ViewPart.ofRoutes(before, history.routes()), series, times);
        var visible = new SeriesWalk(reader, before, series, times)) {
      for (boolean shared = others.next(); shared && own.next(); ) {
        replaced.add(own.time(), !own.value().equals(visible.valueAt(own.time())));
      }
    }
    return replaced.finish();
  }

  /** Writes the present rows of a region that may be led by another node. */
  Optional<SealedFileWriter.Facts> write(
      RegionAccess region, List<Resend.Part> parts, Predicate<SeriesKey> sent, Path target)
      throws IOException, StatusException {
    List<Wanted> wanted = new ArrayList<>();
    for (Resend.Part part : parts) {
      add(region.ask(new SeriesRequest(seriesOf(part))), sent, part.times(), wanted);
    }
    return write(region::scan, inOrder(wanted), target);
  }

  private static List<PathPattern> seriesOf(Resend.Part part) {
    List<String> nodes = new ArrayList<>(PathPattern.split(part.device()));
    nodes.add("*");
    return List.of(PathPattern.of(nodes));
  }

  private static void add(
      List<SeriesInfo> all, Predicate<SeriesKey> sent, TimeRange times, List<Wanted> wanted) {
    List<SeriesInfo> series = all.stream().filter(info -> sent.test(info.key())).toList();
    if (!series.isEmpty() && !times.empty()) {
      wanted.add(new Wanted(series, times));
    }
  }

  /** Sorts by device and time, as TsFiles require. */
  private static List<Wanted> inOrder(List<Wanted> wanted) {
    List<Wanted> sorted = new ArrayList<>(wanted);
    sorted.sort(
        Comparator.comparing((Wanted one) -> one.series().get(0).device())
            .thenComparing(one -> one.times().first()));
    return apart(sorted);
  }

  /** Joins overlapping parts of one device. */
  private static List<Wanted> apart(List<Wanted> sorted) {
    List<Wanted> apart = new ArrayList<>();
    for (Wanted one : sorted) {
      Wanted last = apart.isEmpty() ? null : apart.get(apart.size() - 1);
      if (last != null
          && last.series().equals(one.series())
          && last.times().overlaps(one.times())) {
        apart.set(apart.size() - 1, new Wanted(last.series(), last.times().span(one.times())));
      } else {
        apart.add(one);
      }
    }
    return apart;
  }

  /** Series of one device, and the wanted times. */
  private record Wanted(List<SeriesInfo> series, TimeRange times) {}

  /** Reads the rows of one device. */
  @FunctionalInterface
  private interface Rows {
    RowBlocks of(ScanRequest request) throws StatusException;
  }

  private Optional<SealedFileWriter.Facts> write(Rows from, List<Wanted> wanted, Path target)
      throws IOException {
    try (Stretches stretches = new Stretches(from, wanted.iterator())) {
      if (!stretches.hasNext()) {
        return Optional.empty();
      }
      return Optional.of(writer.write(target, stretches));
    } catch (UncheckedIOException e) {
      Files.deleteIfExists(target);
      throw e.getCause();
    }
  }

  /** The devices' rows, part by part. */
  private static final class Stretches implements Iterator<DevicePoints>, AutoCloseable {
    private final Rows from;
    private final Iterator<Wanted> devices;
    private TimeRange times;
    private List<SeriesInfo> series;

    /** Null between two devices. */
    private RowBlocks rows;

    private DevicePoints next;

    Stretches(Rows from, Iterator<Wanted> devices) {
      this.from = from;
      this.devices = devices;
    }

    @Override
    public boolean hasNext() {
      try {
        while (next == null && (rows != null || devices.hasNext())) {
          if (rows == null) {
            Wanted wanted = devices.next();
            series = wanted.series();
            times = wanted.times();
            rows = scan();
          }
          next = stretch();
          if (next == null) {
            close();
          }
        }
      } catch (StatusException e) {
        throw new UncheckedIOException(new IOException(e.getMessage(), e));
      }
      return next != null;
    }

    private RowBlocks scan() throws StatusException {
      List<SeriesKey> keys = series.stream().map(SeriesInfo::key).toList();
      List<TSDataType> types = series.stream().map(info -> info.spec().type()).toList();
      return from.of(new ScanRequest(keys, types, times, false, 0));
    }

    private DevicePoints stretch() throws StatusException {
      List<TsBlock> blocks = new ArrayList<>();
      int count = 0;
      TsBlock block = rows.next();
      while (block != null) {
        blocks.add(block);
        count += block.getPositionCount();
        boolean full = count >= STRETCH_ROWS || (long) count * series.size() >= STRETCH_VALUES;
        block = full ? null : rows.next();
      }
      if (count == 0) {
        return null;
      }
      List<SealedFileWriter.Column> columns = new ArrayList<>();
      for (int i = 0; i < series.size(); i++) {
        columns.add(new SealedFileWriter.Column(series.get(i).spec(), points(blocks, i, count)));
      }
      return new DevicePoints(series.get(0).device(), series.get(0).aligned(), columns);
    }

    private PointBatch points(List<TsBlock> blocks, int column, int rowsMax) {
      TSDataType type = series.get(column).spec().type();
      long[] pointTimes = new long[rowsMax];
      Object values = PointBatch.newValues(type, rowsMax);
      int count = 0;
      for (TsBlock block : blocks) {
        Column from = block.getColumn(column);
        for (int row = 0; row < block.getPositionCount(); row++) {
          if (!from.isNull(row)) {
            pointTimes[count] = block.getTimeByIndex(row);
            set(values, count++, from, row);
          }
        }
      }
      return new PointBatch(type, pointTimes, values, count);
    }

    @Override
    public DevicePoints next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      DevicePoints result = next;
      next = null;
      return result;
    }

    @Override
    public void close() {
      if (rows != null) {
        rows.close();
        rows = null;
      }
    }
  }

  private static void set(Object values, int at, Column from, int row) {
    if (values instanceof double[] doubles) {
      doubles[at] = from.getDouble(row);
    } else if (values instanceof float[] floats) {
      floats[at] = from.getFloat(row);
    } else if (values instanceof long[] longs) {
      longs[at] = from.getLong(row);
    } else if (values instanceof int[] ints) {
      ints[at] = from.getInt(row);
    } else if (values instanceof boolean[] booleans) {
      booleans[at] = from.getBoolean(row);
    } else {
      ((Binary[]) values)[at] = from.getBinary(row);
    }
  }
}

package io.sluice.storage.read;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.SealedFileWriter.DevicePoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;

/** Writes scanned rows to a TsFile in parts, so that no series is in memory as a whole. */
public final class ScanWriter {
  /** Rows of a device that are written at a time. */
  private static final int STRETCH_ROWS = 50_000;

  /** A device with many series is written in fewer rows at a time, which bounds the memory. */
  private static final int STRETCH_VALUES = 1_000_000;

  private ScanWriter() {}

  /** Series of one device, and the wanted times. */
  public record Wanted(List<SeriesInfo> series, TimeRange times) {}

  /** Reads the rows of one device. */
  @FunctionalInterface
  public interface Rows {
    RowBlocks of(ScanRequest request) throws StatusException;
  }

  /**
   * Writes devices, which must be in ascending order. Returns nothing, and leaves no file, if they
   * have no rows.
   */
  public static Optional<SealedFileWriter.Facts> write(
      SealedFileWriter writer, Rows from, List<Wanted> wanted, Path target) throws IOException {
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

package io.sluice.storage.read;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.SealedFileWriter.DevicePoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** Writes scanned rows to a TsFile in parts, so that no series is in memory as a whole. */
public final class ScanWriter {
  /** The approximate heap for the points of a device that are written at a time. */
  private static final int STRETCH_BYTES = 12 << 20;

  /**
   * So many series of a device that is not aligned are scanned together. Rows of more series would
   * be mostly empty if their timestamps differ, and would give each series short chunks.
   */
  private static final int SCANNED_SERIES_MAX = 8;

  private ScanWriter() {}

  /** Series of one device, and the wanted times. */
  public record Wanted(List<SeriesInfo> series, TimeRange times) {
    private Stream<Wanted> scans() {
      int width =
          series.stream().anyMatch(SeriesInfo::aligned) ? series.size() : SCANNED_SERIES_MAX;
      return IntStream.iterate(0, first -> first < series.size(), first -> first + width)
          .mapToObj(first -> series.subList(first, Math.min(series.size(), first + width)))
          .map(some -> new Wanted(some, times));
    }
  }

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
    try (Stretches stretches =
        new Stretches(from, wanted.stream().flatMap(Wanted::scans).iterator())) {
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
      List<ScannedPoints> points =
          series.stream().map(info -> new ScannedPoints(info.spec())).toList();
      long bytes = 0;
      TsBlock block;
      while (bytes < STRETCH_BYTES && (block = rows.next()) != null) {
        for (int column = 0; column < points.size(); column++) {
          bytes += points.get(column).add(block, column);
        }
      }
      return bytes == 0
          ? null
          : new DevicePoints(
              series.get(0).device(),
              series.get(0).aligned(),
              points.stream().map(ScannedPoints::column).toList());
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
}

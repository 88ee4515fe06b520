package io.sluice.cli.dump;

import io.sluice.cli.server.RefusedException;
import io.sluice.cli.server.ResultRows;
import io.sluice.cli.server.ServerAddress;
import io.sluice.cli.server.ServerCatalog;
import io.sluice.cli.server.UnreachableException;
import io.sluice.cli.value.SeriesPath;
import io.sluice.common.iotdb.Version3Writer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.write.writer.TsFileIOWriter;

/** Writes the rows of one query as a TsFile that IoTDB and Sluice load. Used once. */
public final class TsFileExport {
  /** The format version of IoTDB 1.x, which IoTDB 2.x reads too. */
  public static final int VERSION_3 = 3;

  /** The format version of IoTDB 2.x. */
  public static final int VERSION_4 = 4;

  /** The encoders, the encoded pages and the index may each use a part of the heap. */
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  private static final long COLUMNS_MAX = HEAP_BYTES / 2 / (12 << 10);
  private static final long PAGE_BYTES_MAX = HEAP_BYTES / 16;
  private static final long CHUNKS_MAX = HEAP_BYTES / 4 / 500;

  /** The size of chunks that IoTDB writes itself. */
  private static final int CHUNK_ROWS_MAX = 100_000;

  /** The encoded size is measured again after this many bytes of values. */
  private static final int MEASURE_INTERVAL_BYTES = 1 << 20;

  private static final String USE_SERIES =
      ". A TsFile holds time series: select them without functions, AS or ALIGN BY DEVICE, or"
          + " export CSV.";

  private final ServerAddress server;
  private final int version;
  private final List<DeviceEncoder> devices = new ArrayList<>();
  private long chunks;

  /**
   * Prepares an export.
   *
   * @param server is asked which devices are aligned
   * @param version {@link #VERSION_3} or {@link #VERSION_4}
   */
  public TsFileExport(ServerAddress server, int version) {
    this.server = server;
    this.version = version;
  }

  /**
   * Writes all rows and finishes the target.
   *
   * @return the number of points
   * @throws BadColumnsException if the result does not consist of series in time order, or is too
   *     large for one file
   */
  public long run(ResultRows rows, ExportTarget target)
      throws IOException, BadColumnsException, RefusedException, UnreachableException {
    SortedMap<String, SortedMap<String, Integer>> columns = columnsByDevice(rows);
    try (ServerCatalog catalog = ServerCatalog.open(server)) {
      for (Map.Entry<String, SortedMap<String, Integer>> device : columns.entrySet()) {
        boolean aligned = catalog.device(device.getKey()).aligned();
        devices.add(new DeviceEncoder(device.getKey(), aligned, device.getValue(), rows.types()));
      }
    }
    StreamOutput output = new StreamOutput(target.bytes());
    try (TsFileIOWriter file =
        version == VERSION_3 ? new Version3Writer(output) : new TsFileIOWriter(output)) {
      long points = write(rows, file);
      file.endFile();
      target.finish();
      return points;
    }
  }

  /**
   * Returns whether IoTDB 2.x may overlook devices of the file. It searches a version 3 file as if
   * the devices were sorted as in version 4, which differs mainly for paths of different depths.
   */
  public boolean needsVersion4() {
    List<IDeviceID> ids = devices.stream().map(DeviceEncoder::id).sorted().toList();
    return version == VERSION_3
        && !ids.equals(ids.stream().sorted(Comparator.comparing(IDeviceID::toString)).toList());
  }

  private static SortedMap<String, SortedMap<String, Integer>> columnsByDevice(ResultRows rows)
      throws BadColumnsException {
    if (!rows.hasTime()) {
      throw new BadColumnsException("The rows have no timestamps" + USE_SERIES);
    }
    int count = rows.names().size() - 1;
    if (count > COLUMNS_MAX) {
      throw tooLarge(
          "The query returns %s series, and the limit is %s".formatted(count, COLUMNS_MAX));
    }
    SortedMap<String, SortedMap<String, Integer>> columns = new TreeMap<>();
    for (int i = 1; i <= count; i++) {
      String name = rows.names().get(i);
      SeriesPath series =
          SeriesPath.parse(name)
              .orElseThrow(
                  () ->
                      new BadColumnsException(
                          "The column " + name + " is not a series" + USE_SERIES));
      columns
          .computeIfAbsent(series.device(), device -> new TreeMap<>())
          .put(series.measurement(), i);
    }
    return columns;
  }

  private long write(ResultRows rows, TsFileIOWriter file)
      throws IOException, BadColumnsException, RefusedException, UnreachableException {
    long points = 0;
    long unmeasuredBytes = 0;
    long heapBytesMax = heapBytes() + PAGE_BYTES_MAX;
    Long previousTime = null;
    while (rows.next()) {
      long time = rows.time();
      if (previousTime != null && time <= previousTime) {
        throw new BadColumnsException(
            "The rows of a TsFile must be in ascending time order. Remove ORDER BY from the query.");
      }
      previousTime = time;
      Object[] row = rows.values();
      for (DeviceEncoder device : devices) {
        points += device.add(time, row);
        if (device.rows() == CHUNK_ROWS_MAX) {
          flush(device, file);
        }
      }
      unmeasuredBytes += bytesOf(row);
      if (unmeasuredBytes > MEASURE_INTERVAL_BYTES) {
        unmeasuredBytes = 0;
        if (heapBytes() > heapBytesMax) {
          flushAll(file);
        }
      }
    }
    flushAll(file);
    return points;
  }

  private long heapBytes() {
    return devices.stream().mapToLong(DeviceEncoder::heapBytes).sum();
  }

  private static long bytesOf(Object[] row) {
    long bytes = 0;
    for (Object value : row) {
      bytes += value instanceof Binary text ? Long.BYTES + text.getLength() : Long.BYTES;
    }
    return bytes;
  }

  private void flushAll(TsFileIOWriter file) throws IOException, BadColumnsException {
    for (DeviceEncoder device : devices) {
      flush(device, file);
    }
  }

  private void flush(DeviceEncoder device, TsFileIOWriter file)
      throws IOException, BadColumnsException {
    chunks += device.flush(file);
    if (chunks > CHUNKS_MAX) {
      throw tooLarge("The index of the file does not fit in memory");
    }
  }

  private static BadColumnsException tooLarge(String reason) {
    return new BadColumnsException(
        reason + ". Export fewer series or a shorter time range, or raise SLUICE_CLI_HEAP.");
  }
}

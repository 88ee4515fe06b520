package io.sluice.cli.dump;

import io.sluice.cli.server.RefusedException;
import io.sluice.cli.server.ResultRows;
import io.sluice.cli.server.UnreachableException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Writes the rows of one query as a Parquet file. Used once. */
public final class ParquetExport {
  private static final long ROW_GROUP_BYTES_MAX = 128 << 20;

  /** The heap for the encoder of a column, and for the index entry of a column chunk. */
  private static final int COLUMN_BYTES = 24 << 10;

  private static final int CHUNK_BYTES = 3 << 10;

  private final ExportLayout layout;
  private final ParquetTimes times;
  private final long heapBytes;
  private final List<ParquetColumn> columns = new ArrayList<>();

  /**
   * @param heapBytes the size of the heap. The open row group, the encoders and the index each use
   *     a part of it.
   */
  public ParquetExport(ExportLayout layout, ParquetTimes times, long heapBytes) {
    this.layout = layout;
    this.times = times;
    this.heapBytes = heapBytes;
  }

  /**
   * Writes all rows and finishes the target.
   *
   * @param progress receives the number of rows written so far
   * @return the number of rows in the file
   * @throws BadColumnsException if the columns do not fit the layout, or the result is too large
   *     for one file
   */
  public long run(ResultRows rows, ExportTarget target, LongConsumer progress)
      throws IOException, BadColumnsException, RefusedException, UnreachableException {
    DeviceColumns devices = layout == ExportLayout.DEVICE ? DeviceColumns.of(rows) : null;
    defineColumns(rows, devices);
    ParquetOutput file =
        new ParquetOutput(columns, target.bytes(), Math.min(ROW_GROUP_BYTES_MAX, heapBytes / 8));
    long written = 0;
    while (rows.next()) {
      Object[] row = rows.values();
      if (rows.hasTime()) {
        row[0] = rows.time();
      }
      if (devices == null) {
        file.add(row);
        written++;
      } else {
        written += addByDevice(file, devices, Arrays.asList(row));
      }
      if (file.chunks() > heapBytes / 3 / CHUNK_BYTES) {
        throw tooLarge("The index of the file does not fit in memory");
      }
      progress.accept(written);
    }
    file.end();
    target.finish();
    return written;
  }

  /** The number of written texts that were not valid UTF-8. */
  public long invalidTexts() {
    return columns.stream().mapToLong(ParquetColumn::invalidTexts).sum();
  }

  private void defineColumns(ResultRows rows, DeviceColumns devices) throws BadColumnsException {
    if (devices == null) {
      for (int i = 0; i < rows.names().size(); i++) {
        define(
            rows.names().get(i),
            i == 0 && rows.hasTime() ? TSDataType.TIMESTAMP : rows.types().get(i));
      }
    } else {
      define(ResultRows.TIME_COLUMN, TSDataType.TIMESTAMP);
      define(DeviceColumns.DEVICE_COLUMN, TSDataType.STRING);
      for (int i = 0; i < devices.measurements().size(); i++) {
        define(devices.measurements().get(i), devices.types().get(i));
      }
    }
    long columnsMax = heapBytes / 3 / COLUMN_BYTES;
    if (columns.size() > columnsMax) {
      throw tooLarge(
          "The file would have %s columns, and the limit is %s"
              .formatted(columns.size(), columnsMax));
    }
    Set<String> names = new HashSet<>();
    for (ParquetColumn column : columns) {
      if (!names.add(column.name())) {
        throw new BadColumnsException(
            "A Parquet file cannot have two columns named "
                + column.name()
                + ". Omit one of them, or rename it with AS and use --layout time.");
      }
    }
  }

  private void define(String name, TSDataType type) {
    columns.add(new ParquetColumn(name, type, times));
  }

  private static int addByDevice(ParquetOutput file, DeviceColumns devices, List<Object> row)
      throws IOException {
    int added = 0;
    for (String device : devices.fields().keySet()) {
      List<Object> line =
          devices.line(device, name -> new Binary(name, StandardCharsets.UTF_8), row);
      if (line != null) {
        file.add(line.toArray());
        added++;
      }
    }
    return added;
  }

  private static BadColumnsException tooLarge(String reason) {
    return new BadColumnsException(
        reason
            + ". Use ALIGN BY DEVICE, export fewer series or a shorter time range, or raise SLUICE_CLI_HEAP.");
  }
}

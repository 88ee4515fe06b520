package io.sluice.cli.dump;

import io.sluice.common.iotdb.IotdbNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.write.chunk.AlignedChunkWriterImpl;
import org.apache.tsfile.write.chunk.ChunkWriterImpl;
import org.apache.tsfile.write.chunk.IChunkWriter;
import org.apache.tsfile.write.schema.IMeasurementSchema;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.apache.tsfile.write.writer.TsFileIOWriter;

/** Encodes the rows of one device until they are written as a chunk group. Not thread-safe. */
final class DeviceEncoder {
  private static final Binary NO_BYTES = new Binary(new byte[0]);

  private final IDeviceID id;
  private final int[] columns;
  private final List<IMeasurementSchema> schemas = new ArrayList<>();

  /** One writer for each column, or a single one for all columns of an aligned device. */
  private final List<IChunkWriter> writers = new ArrayList<>();

  private int rows;

  /**
   * Prepares the chunks of a device.
   *
   * @param columns the position in the query's rows of each measurement
   * @param types of all columns of the query
   */
  DeviceEncoder(
      String device, boolean aligned, SortedMap<String, Integer> columns, List<TSDataType> types) {
    this.id = IDeviceID.Factory.DEFAULT_FACTORY.create(IotdbNames.path(device));
    this.columns = columns.values().stream().mapToInt(Integer::intValue).toArray();
    for (Map.Entry<String, Integer> column : columns.entrySet()) {
      TSDataType type = types.get(column.getValue());
      schemas.add(
          new MeasurementSchema(
              IotdbNames.node(column.getKey()), type, encoding(type), CompressionType.LZ4));
    }
    if (aligned) {
      writers.add(new AlignedChunkWriterImpl(schemas));
    } else {
      schemas.forEach(schema -> writers.add(new ChunkWriterImpl(schema)));
    }
  }

  /** IoTDB uses these encodings for the series that it creates, so none of them may round. */
  private static TSEncoding encoding(TSDataType type) {
    return switch (type) {
      case BOOLEAN -> TSEncoding.RLE;
      case INT32, INT64, DATE, TIMESTAMP -> TSEncoding.TS_2DIFF;
      case FLOAT, DOUBLE -> TSEncoding.GORILLA;
      default -> TSEncoding.PLAIN;
    };
  }

  IDeviceID id() {
    return id;
  }

  /** Returns how many rows were added since the last {@link #flush}. */
  int rows() {
    return rows;
  }

  long heapBytes() {
    return writers.stream().mapToLong(IChunkWriter::estimateMaxSeriesMemSize).sum();
  }

  /** Adds this device's values of a query's row, and returns how many there are. */
  int add(long time, Object[] row) {
    int points = 0;
    for (int column : columns) {
      points += row[column] == null ? 0 : 1;
    }
    if (points == 0) {
      return 0;
    }
    rows++;
    if (writers.get(0) instanceof AlignedChunkWriterImpl aligned) {
      for (int i = 0; i < columns.length; i++) {
        addAligned(aligned, schemas.get(i).getType(), time, row[columns[i]]);
      }
      aligned.write(time);
    } else {
      for (int i = 0; i < columns.length; i++) {
        addPlain((ChunkWriterImpl) writers.get(i), time, row[columns[i]]);
      }
    }
    return points;
  }

  private static void addPlain(ChunkWriterImpl chunk, long time, Object value) {
    if (value instanceof Boolean flag) {
      chunk.write(time, flag.booleanValue());
    } else if (value instanceof Integer number) {
      chunk.write(time, number.intValue());
    } else if (value instanceof Long number) {
      chunk.write(time, number.longValue());
    } else if (value instanceof Float number) {
      chunk.write(time, number.floatValue());
    } else if (value instanceof Double number) {
      chunk.write(time, number.doubleValue());
    } else if (value instanceof Binary bytes) {
      chunk.write(time, bytes);
    }
  }

  private static void addAligned(
      AlignedChunkWriterImpl chunk, TSDataType type, long time, Object value) {
    boolean missing = value == null;
    switch (type) {
      case BOOLEAN -> chunk.write(time, !missing && (boolean) value, missing);
      case INT32, DATE -> chunk.write(time, missing ? 0 : (int) value, missing);
      case INT64, TIMESTAMP -> chunk.write(time, missing ? 0L : (long) value, missing);
      case FLOAT -> chunk.write(time, missing ? 0f : (float) value, missing);
      case DOUBLE -> chunk.write(time, missing ? 0d : (double) value, missing);
      default -> chunk.write(time, missing ? NO_BYTES : (Binary) value, missing);
    }
  }

  /** Writes the added rows to the file, and returns the number of columns if there were any. */
  int flush(TsFileIOWriter file) throws IOException {
    if (rows == 0) {
      return 0;
    }
    file.startChunkGroup(id);
    for (IChunkWriter writer : writers) {
      writer.writeToFileWriter(file);
    }
    file.endChunkGroup();
    rows = 0;
    // A writer keeps its buffers at their largest size.
    for (int i = 0; i < writers.size(); i++) {
      writers.set(
          i,
          writers.get(i) instanceof AlignedChunkWriterImpl
              ? new AlignedChunkWriterImpl(schemas)
              : new ChunkWriterImpl(schemas.get(i)));
    }
    return columns.length;
  }
}

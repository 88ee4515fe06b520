package io.sluice.sync.sender.iotdb;

import io.sluice.common.iotdb.IotdbNames;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.sync.rows.SeriesPoints;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.utils.ReadWriteIOUtils;

/**
 * Series of one device that have the same timestamps. Such a tablet needs no bitmaps for null
 * values, whose layout differs between the versions of IoTDB.
 */
record DenseTablet(List<SeriesPoints> columns) {
  private static final byte FIELD_CATEGORY = 1;

  /** Groups adjacent columns of a batch, so that the writes to each series keep their order. */
  static List<DenseTablet> of(RowBatch batch) {
    List<DenseTablet> tablets = new ArrayList<>();
    Set<String> measurements = new HashSet<>();
    List<SeriesPoints> open = List.of();
    for (SeriesPoints column : batch.columns()) {
      String measurement = column.series().measurement();
      if (open.isEmpty()
          || !haveSameRows(open.get(0), column)
          || measurements.contains(measurement)) {
        open = new ArrayList<>();
        measurements.clear();
        tablets.add(new DenseTablet(open));
      }
      open.add(column);
      measurements.add(measurement);
    }
    return tablets;
  }

  private static boolean haveSameRows(SeriesPoints one, SeriesPoints other) {
    return one.series().device().equals(other.series().device())
        && Arrays.equals(one.times(), 0, one.count(), other.times(), 0, other.count());
  }

  /** Writes the tablet and its alignment. The single flags say that the next part is not null. */
  void write(DataOutputStream out, IotdbVersion version) throws IOException {
    SeriesPoints first = columns.get(0);
    Collection<Integer> rows = lastRowOfEachTime(first);
    ReadWriteIOUtils.write(IotdbNames.path(first.series().device()), out);
    out.writeInt(rows.size());
    out.writeBoolean(true);
    out.writeInt(columns.size());
    for (SeriesPoints column : columns) {
      out.writeBoolean(true);
      writeSchema(out, column.series(), version);
    }
    out.writeBoolean(true);
    for (int row : rows) {
      out.writeLong(first.times()[row]);
    }
    out.writeBoolean(false); // no bitmaps
    out.writeBoolean(true);
    for (SeriesPoints column : columns) {
      out.writeBoolean(true);
      for (int row : rows) {
        writeValue(out, column, row);
      }
    }
    out.writeBoolean(first.series().aligned());
  }

  /** Returns the rows in the order of their timestamps, without the overwritten ones. */
  private static Collection<Integer> lastRowOfEachTime(SeriesPoints column) {
    Map<Long, Integer> rows = new TreeMap<>();
    for (int row = 0; row < column.count(); row++) {
      rows.put(column.times()[row], row);
    }
    return rows.values();
  }

  /** IoTDB ignores the encoding and the compression, and creates a series with its own defaults. */
  private static void writeSchema(DataOutputStream out, StoredSeries series, IotdbVersion version)
      throws IOException {
    ReadWriteIOUtils.write(IotdbNames.node(series.measurement()), out);
    out.writeByte(series.type().serialize());
    out.writeByte(TSEncoding.PLAIN.serialize());
    out.writeByte(series.compression().serialize());
    out.writeInt(0); // no properties
    if (version.major() >= 2) {
      out.writeByte(FIELD_CATEGORY);
    }
  }

  private static void writeValue(DataOutputStream out, SeriesPoints column, int row)
      throws IOException {
    Object values = column.values();
    switch (column.series().type()) {
      case BOOLEAN -> out.writeBoolean(((boolean[]) values)[row]);
      case INT32, DATE -> out.writeInt(((int[]) values)[row]);
      case INT64, TIMESTAMP -> out.writeLong(((long[]) values)[row]);
      case FLOAT -> out.writeFloat(((float[]) values)[row]);
      case DOUBLE -> out.writeDouble(((double[]) values)[row]);
      default -> {
        out.writeBoolean(true);
        ReadWriteIOUtils.write(((Binary[]) values)[row], out);
      }
    }
  }
}

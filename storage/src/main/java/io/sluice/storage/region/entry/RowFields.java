package io.sluice.storage.region.entry;

import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** The columns of a LoadRows entry, as described in {@code docs/formats/log-entry.md}. */
final class RowFields {
  private RowFields() {}

  /** Writes the columns as tables: adjacent columns of one device that have the same times. */
  static void write(DataOutputStream out, List<SeriesPoints> columns) throws IOException {
    List<List<SeriesPoints>> tables = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= columns.size(); to++) {
      if (to == columns.size() || !sameRows(columns.get(from), columns.get(to))) {
        tables.add(columns.subList(from, to));
        from = to;
      }
    }
    out.writeInt(tables.size());
    for (List<SeriesPoints> table : tables) {
      SeriesPoints first = table.get(0);
      EntryFields.writeText(out, first.series().device());
      out.writeBoolean(first.series().aligned());
      EntryFields.writeSpecs(
          out, table.stream().map(column -> SeriesInfo.of(column.series()).spec()).toList());
      out.writeInt(first.count());
      writeValues(out, first.times(), first.count());
      for (SeriesPoints column : table) {
        writeValues(out, column.values(), column.count());
      }
    }
  }

  private static boolean sameRows(SeriesPoints one, SeriesPoints other) {
    return one.series().device().equals(other.series().device())
        && one.series().aligned() == other.series().aligned()
        && Arrays.equals(one.times(), 0, one.count(), other.times(), 0, other.count());
  }

  private static void writeValues(DataOutputStream out, Object values, int count)
      throws IOException {
    if (values instanceof Binary[] texts) {
      for (int i = 0; i < count; i++) {
        out.writeInt(texts[i].getLength());
        out.write(texts[i].getValues());
      }
    } else if (values instanceof boolean[] flags) {
      for (int i = 0; i < count; i++) {
        out.writeBoolean(flags[i]);
      }
    } else {
      out.write(bytesOf(values, count));
    }
  }

  private static byte[] bytesOf(Object numbers, int count) {
    boolean wide = numbers instanceof long[] || numbers instanceof double[];
    ByteBuffer bytes = ByteBuffer.allocate(count * (wide ? Long.BYTES : Integer.BYTES));
    if (numbers instanceof long[] longs) {
      bytes.asLongBuffer().put(longs, 0, count);
    } else if (numbers instanceof double[] doubles) {
      bytes.asDoubleBuffer().put(doubles, 0, count);
    } else if (numbers instanceof int[] ints) {
      bytes.asIntBuffer().put(ints, 0, count);
    } else {
      bytes.asFloatBuffer().put((float[]) numbers, 0, count);
    }
    return bytes.array();
  }

  static List<SeriesPoints> read(ByteBuffer in) {
    List<SeriesPoints> columns = new ArrayList<>();
    for (int tables = EntryFields.readCount(in, 13); tables > 0; tables--) {
      String device = EntryFields.readText(in);
      boolean aligned = EntryFields.readFlag(in);
      List<SeriesSpec> specs = EntryFields.readSpecs(in);
      int count = EntryFields.readCount(in, Long.BYTES);
      long[] times = (long[]) readValues(in, TSDataType.INT64, count);
      for (SeriesSpec spec : specs) {
        var series =
            new StoredSeries(
                device,
                spec.measurement(),
                aligned,
                spec.type(),
                spec.encoding(),
                spec.compression());
        columns.add(new SeriesPoints(series, times, readValues(in, spec.type(), count), count));
      }
    }
    return columns;
  }

  private static Object readValues(ByteBuffer in, TSDataType type, int count) {
    Object values = PointBatch.newValues(type, count);
    for (int i = 0; i < count; i++) {
      switch (type) {
        case BOOLEAN -> ((boolean[]) values)[i] = EntryFields.readFlag(in);
        case INT32, DATE -> ((int[]) values)[i] = in.getInt();
        case INT64, TIMESTAMP -> ((long[]) values)[i] = in.getLong();
        case FLOAT -> ((float[]) values)[i] = in.getFloat();
        case DOUBLE -> ((double[]) values)[i] = in.getDouble();
        default -> ((Binary[]) values)[i] = new Binary(EntryFields.readBytes(in));
      }
    }
    return values;
  }
}

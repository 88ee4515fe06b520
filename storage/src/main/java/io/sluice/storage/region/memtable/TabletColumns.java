package io.sluice.storage.region.memtable;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.WiderType;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.InsertTablet;
import java.io.IOException;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.tsfile.enums.TSDataType;

/** Reads the times of a client's tablet, and converts its columns to a schema. Stateless. */
public final class TabletColumns {
  private TabletColumns() {}

  /** The rows' time stamps, as they came. */
  public static long[] times(InsertTablet tablet) throws MalformedTabletException {
    if (!tablet.layout().encoded()) {
      long[] times = new long[tablet.times().remaining() / Long.BYTES];
      TabletDecoder.bigEndian(tablet.times()).asLongBuffer().get(times);
      return times;
    }
    try {
      TabletDecoder.checkSize(tablet);
      return EncodedColumns.times(tablet);
    } catch (RuntimeException | IOException e) {
      throw new MalformedTabletException(
          "the times of the tablet for " + tablet.device() + " cannot be read", e);
    }
  }

  /**
   * Returns the last row of a valid tablet, if it can be read without decoding the others. That
   * needs the plain layout, no texts, and a value in each column of that row.
   */
  public static Optional<LogEntry.Row> lastRow(InsertTablet tablet) {
    int rows = tablet.rows();
    if (rows == 0
        || tablet.layout().encoded()
        || tablet.columns().stream().anyMatch(column -> column.type().isBinary())) {
      return Optional.empty();
    }
    ByteBuffer in = TabletDecoder.bigEndian(tablet.values());
    List<Object> values = new ArrayList<>(tablet.columns().size());
    for (SeriesSpec column : tablet.columns()) {
      in.position(in.position() + (rows - 1) * TabletDecoder.widthBytes(column.type()));
      values.add(Array.get(TabletDecoder.readPlain(in, column.type(), 1), 0));
    }
    while (in.hasRemaining()) {
      if (in.get() != 0) {
        byte[] nulls = new byte[rows / Byte.SIZE + 1];
        in.get(nulls);
        if (TabletDecoder.isNull(nulls, rows - 1)) {
          return Optional.empty();
        }
      }
    }
    long time = TabletDecoder.bigEndian(tablet.times()).getLong((rows - 1) * Long.BYTES);
    return Optional.of(
        new LogEntry.Row(tablet.device(), tablet.aligned(), time, tablet.columns(), values));
  }

  /**
   * The same rows with other columns, in the plain layout.
   *
   * @param columns one for each of the tablet's, of a type that takes its values; null leaves it
   *     out
   * @param inexact receives the first value of each column that would be rounded. All such values
   *     become null
   */
  public static InsertTablet fitted(
      InsertTablet tablet,
      boolean aligned,
      List<SeriesSpec> columns,
      BiConsumer<SeriesSpec, Object> inexact)
      throws MalformedTabletException {
    TabletDecoder.Raw raw = TabletDecoder.raw(tablet);
    List<SeriesSpec> kept = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    List<byte[]> nulls = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      SeriesSpec column = columns.get(i);
      if (column != null) {
        kept.add(column);
        if (column.type() != tablet.columns().get(i).type()) {
          widen(raw, i, column.type()).ifPresent(value -> inexact.accept(column, value));
        }
        values.add(raw.columns()[i]);
        nulls.add(raw.nulls()[i]);
      }
    }
    TabletDecoder.Raw chosen =
        new TabletDecoder.Raw(raw.times(), values.toArray(), nulls.toArray(new byte[0][]));
    return TabletSplit.plain(tablet.device(), aligned, kept, chosen, 0, tablet.rows());
  }

  /** Converts a column in place, and returns the first value that it has replaced by null. */
  private static Optional<Object> widen(TabletDecoder.Raw raw, int column, TSDataType type) {
    int rows = raw.times().length;
    Object wider = PointBatch.newValues(type, rows);
    byte[] nulls =
        raw.nulls()[column] == null ? new byte[rows / Byte.SIZE + 1] : raw.nulls()[column];
    Object firstInexact = null;
    for (int row = 0; row < rows; row++) {
      Object value = Array.get(raw.columns()[column], row);
      try {
        Columns.set(type, wider, row, WiderType.value(type, value));
      } catch (IllegalArgumentException e) {
        if (firstInexact == null && !TabletDecoder.isNull(nulls, row)) {
          firstInexact = value;
        }
        nulls[row / Byte.SIZE] |= (byte) (1 << (row % Byte.SIZE));
        raw.nulls()[column] = nulls;
      }
    }
    raw.columns()[column] = wider;
    return Optional.ofNullable(firstInexact);
  }
}

package io.sluice.datanode.http.rest;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sluice.datanode.session.Tablet;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Lays out columns with missing values as a plain tablet. */
final class TabletBuilder {
  private final int rows;
  private final ByteBuffer times;
  private final ByteBuf values = Unpooled.buffer();
  private final ByteBuf bitmaps = Unpooled.buffer();

  TabletBuilder(int rows) {
    this.rows = rows;
    this.times = ByteBuffer.allocate(rows * Long.BYTES);
  }

  void addTime(long time) {
    times.putLong(time);
  }

  /** Adds one value for each row, in the classes of {@link LogEntry.Row}; null for no point. */
  void addColumn(TSDataType type, List<Object> column) {
    byte[] missing = new byte[rows / Byte.SIZE + 1];
    for (int row = 0; row < rows; row++) {
      Object value = column.get(row);
      if (value == null) {
        missing[row / Byte.SIZE] |= (byte) (1 << (row % Byte.SIZE));
        values.writeZero(slotBytes(type));
      } else {
        write(type, value);
      }
    }
    boolean anyMissing = column.contains(null);
    bitmaps.writeBoolean(anyMissing).writeBytes(missing, 0, anyMissing ? missing.length : 0);
  }

  private static int slotBytes(TSDataType type) {
    return switch (type) {
      case BOOLEAN -> 1;
      case INT64, TIMESTAMP, DOUBLE -> Long.BYTES;
      default -> Integer.BYTES;
    };
  }

  private void write(TSDataType type, Object value) {
    switch (type) {
      case BOOLEAN -> values.writeBoolean((Boolean) value);
      case INT32, DATE -> values.writeInt((Integer) value);
      case INT64, TIMESTAMP -> values.writeLong((Long) value);
      case FLOAT -> values.writeFloat((Float) value);
      case DOUBLE -> values.writeDouble((Double) value);
      default -> {
        byte[] bytes = ((Binary) value).getValues();
        values.writeInt(bytes.length).writeBytes(bytes);
      }
    }
  }

  Tablet build(String device, boolean aligned, List<String> measurements, List<TSDataType> types) {
    return new Tablet(
        device,
        aligned,
        measurements,
        types,
        rows,
        LogEntry.TabletLayout.PLAIN,
        times.flip(),
        values.writeBytes(bitmaps).nioBuffer());
  }
}

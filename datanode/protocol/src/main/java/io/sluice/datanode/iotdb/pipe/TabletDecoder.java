package io.sluice.datanode.iotdb.pipe;

import static io.sluice.datanode.iotdb.pipe.WireReader.malformed;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Tablet;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * Converts IoTDB's three layouts of a tablet to the layout of the client protocol. The values are
 * copied without being decoded.
 */
final class TabletDecoder {
  /** Limit for the lengths of texts, which take four times the space of an absent text's flag. */
  private static final int TEXTS_MAX = 1 << 24;

  private final WireReader in;
  private final String device;
  private final List<String> measurements = new ArrayList<>();
  private final List<TSDataType> types = new ArrayList<>();
  private final List<ByteBuffer> columns = new ArrayList<>();

  /** For each column, a bit for each row that is set for null; null if the column has no nulls. */
  private final List<ByteBuffer> bitmaps = new ArrayList<>();

  private int rows;
  private ByteBuffer times;
  private long texts;

  private TabletDecoder(WireReader in) throws StatusException {
    this.in = in;
    this.device = in.readString();
  }

  static Tablet readPlanNode(WireReader in) throws StatusException {
    TabletDecoder tablet = new TabletDecoder(in);
    int count = in.readListSize();
    tablet.measurements.addAll(RowDecoder.readNames(in, count, in.readBoolean()));
    for (int i = 0; i < count; i++) {
      tablet.types.add(in.readType());
    }
    return tablet.readNodeData();
  }

  static Tablet readWalEntry(WireReader in) throws StatusException {
    TabletDecoder tablet = new TabletDecoder(in);
    for (int left = in.readListSize(); left > 0; left--) {
      Column column = Column.read(in);
      tablet.measurements.add(column.name());
      tablet.types.add(column.type());
    }
    return tablet.readNodeData();
  }

  private Tablet readNodeData() throws StatusException {
    rows = in.readCount();
    times = in.readBytes((long) rows * Long.BYTES);
    boolean hasBitmaps = in.readBoolean();
    for (int i = 0; i < types.size(); i++) {
      bitmaps.add(hasBitmaps && in.readBoolean() ? in.readBytes(bitmapBytes()) : null);
    }
    for (TSDataType type : types) {
      columns.add(widthBytes(type) > 0 ? readFixedColumn(type) : readTextColumn());
    }
    return build(in.readBoolean());
  }

  /** Reads a Tablet of the TsFile library, and the flag after it that tells the alignment. */
  static Tablet readRaw(WireReader in, boolean withCategories) throws StatusException {
    return new TabletDecoder(in).readRaw(withCategories);
  }

  private Tablet readRaw(boolean withCategories) throws StatusException {
    rows = in.readCount();
    List<Column> schemas = new ArrayList<>();
    for (int left = in.readBoolean() ? in.readListSize() : 0; left > 0; left--) {
      if (!in.readBoolean()) {
        throw malformed("a column of " + device + " has no schema");
      }
      schemas.add(Column.read(in));
      in.skip(withCategories ? 1 : 0);
    }
    if (!in.readBoolean() && rows > 0) {
      throw malformed("a tablet of " + device + " has no timestamps");
    }
    times = in.readBytes((long) rows * Long.BYTES);
    List<ByteBuffer> nulls = new ArrayList<>();
    boolean hasBitmaps = in.readBoolean();
    for (int i = 0; i < schemas.size(); i++) {
      nulls.add(hasBitmaps && in.readBoolean() ? readRawBitmap() : null);
    }
    boolean hasValues = in.readBoolean();
    for (int i = 0; hasValues && i < schemas.size(); i++) {
      if (in.readBoolean()) {
        TSDataType type = schemas.get(i).type();
        measurements.add(schemas.get(i).name());
        types.add(type);
        bitmaps.add(nulls.get(i));
        columns.add(widthBytes(type) > 0 ? readFixedColumn(type) : readRawTextColumn());
      }
    }
    return build(in.readBoolean());
  }

  /** Its size is the tablet's capacity in some versions, and the number of rows in others. */
  private ByteBuffer readRawBitmap() throws StatusException {
    in.skip(Integer.BYTES);
    ByteBuffer bits = in.readBinary();
    if ((long) bits.remaining() * Byte.SIZE < rows) {
      throw malformed("a bitmap of " + device + " is too short");
    }
    return bits.limit(Math.min(bits.remaining(), bitmapBytes()));
  }

  private ByteBuffer readFixedColumn(TSDataType type) throws StatusException {
    return in.readBytes((long) rows * widthBytes(type));
  }

  private ByteBuffer readTextColumn() throws StatusException {
    int start = in.position();
    for (int row = 0; row < rows; row++) {
      in.skip(in.readInt());
    }
    return in.since(start);
  }

  /** Removes the flag before each text. An absent text becomes empty; the bitmap marks it. */
  private ByteBuffer readRawTextColumn() throws StatusException {
    texts += rows;
    if (texts > TEXTS_MAX) {
      throw malformed("a tablet of %s has more than %s texts".formatted(device, TEXTS_MAX));
    }
    int start = in.position();
    int length = 0;
    for (int row = 0; row < rows; row++) {
      length += Integer.BYTES + (in.readBoolean() ? in.readBinary().remaining() : 0);
    }
    WireReader again = new WireReader(in.since(start));
    ByteBuffer column = ByteBuffer.allocate(length);
    for (int row = 0; row < rows; row++) {
      ByteBuffer text = again.readBoolean() ? again.readBinary() : again.readBytes(0);
      column.putInt(text.remaining()).put(text);
    }
    return column.flip();
  }

  private Tablet build(boolean aligned) {
    int length = columns.stream().mapToInt(ByteBuffer::remaining).sum();
    for (ByteBuffer bitmap : bitmaps) {
      length += 1 + (bitmap == null ? 0 : bitmapBytes());
    }
    ByteBuffer values = ByteBuffer.allocate(length);
    columns.forEach(values::put);
    for (ByteBuffer bitmap : bitmaps) {
      values.put((byte) (bitmap == null ? 0 : 1));
      if (bitmap != null) {
        int end = values.position() + bitmapBytes();
        values.put(bitmap).position(end);
      }
    }
    // The log entry keeps its buffers, and a view would keep the whole request in memory.
    ByteBuffer ownTimes = ByteBuffer.allocate(times.remaining()).put(times).flip();
    return new Tablet(
        device,
        aligned,
        measurements,
        types,
        rows,
        LogEntry.TabletLayout.PLAIN,
        ownTimes,
        values.flip());
  }

  private int bitmapBytes() {
    return rows / Byte.SIZE + 1;
  }

  /** Returns 0 for the types whose values vary in length. */
  private static int widthBytes(TSDataType type) {
    return switch (type) {
      case BOOLEAN -> 1;
      case INT32, DATE, FLOAT -> Integer.BYTES;
      case INT64, TIMESTAMP, DOUBLE -> Long.BYTES;
      default -> 0;
    };
  }
}

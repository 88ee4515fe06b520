package io.sluice.datanode.result;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntPredicate;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.TsBlockSerde;

/**
 * Writes a block of rows as clients and other nodes read it: the same bytes as the library's {@link
 * TsBlockSerde} makes, which writes them one at a time.
 *
 * <p>Big-endian: the number of value columns and a byte with the type of each; the number of rows;
 * a byte with the encoding of each column, time first; the columns. A column says in a byte whether
 * a bitmap of its nulls follows, and has the values that are not null.
 */
public final class BlockBytes {
  private static final int FIRST_BIT = 0x80;

  private BlockBytes() {}

  public static ByteBuffer of(TsBlock block) throws IOException {
    long most = mostBytes(block);
    if (most < 0 || most > Integer.MAX_VALUE) {
      return new TsBlockSerde().serialize(block);
    }
    ByteBuffer bytes = ByteBuffer.allocate((int) most);
    bytes.putInt(block.getValueColumnCount());
    for (Column column : block.getValueColumns()) {
      TSDataType type = column.getDataType();
      bytes.put((type == TSDataType.DATE ? TSDataType.INT32 : type).serialize());
    }
    bytes.putInt(block.getPositionCount());
    bytes.put(encoding(block.getTimeColumn()));
    for (Column column : block.getValueColumns()) {
      bytes.put(encoding(column));
    }
    write(block.getTimeColumn(), bytes);
    for (Column column : block.getValueColumns()) {
      write(column, bytes);
    }
    return bytes.flip();
  }

  /** The encoding of a column; negative for one that the library must write. */
  private static byte encoding(Column column) {
    return switch (column.getEncoding()) {
      case BYTE_ARRAY -> 0;
      case INT32_ARRAY -> 1;
      case INT64_ARRAY -> 2;
      case BINARY_ARRAY -> 3;
      default -> -1;
    };
  }

  /** An upper bound of the block's size; negative when the library must write it. */
  private static long mostBytes(TsBlock block) {
    long bytes = 2L * Integer.BYTES + 1 + 2L * block.getValueColumnCount();
    bytes += mostBytes(block.getTimeColumn());
    for (Column column : block.getValueColumns()) {
      if (encoding(column) < 0) {
        return -1;
      }
      bytes += mostBytes(column);
    }
    return bytes;
  }

  private static long mostBytes(Column column) {
    int rows = column.getPositionCount();
    long values =
        switch (column.getEncoding()) {
          case BYTE_ARRAY -> bitmapBytes(rows);
          case INT32_ARRAY -> (long) Integer.BYTES * rows;
          case INT64_ARRAY -> (long) Long.BYTES * rows;
          default -> textBytes(column);
        };
    return 1 + bitmapBytes(rows) + values;
  }

  private static long textBytes(Column texts) {
    long bytes = 0;
    for (int row = 0; row < texts.getPositionCount(); row++) {
      bytes += texts.isNull(row) ? 0 : Integer.BYTES + texts.getBinary(row).getLength();
    }
    return bytes;
  }

  private static int bitmapBytes(int rows) {
    return (rows + Byte.SIZE - 1) / Byte.SIZE;
  }

  private static void write(Column column, ByteBuffer bytes) {
    int rows = column.getPositionCount();
    boolean nulls = column.mayHaveNull();
    bytes.put((byte) (nulls ? 1 : 0));
    if (nulls) {
      writeBits(column::isNull, rows, bytes);
    }
    switch (column.getDataType()) {
      case BOOLEAN -> writeBits(row -> !column.isNull(row) && column.getBoolean(row), rows, bytes);
      case INT32, DATE -> {
        for (int row = 0; row < rows; row++) {
          if (!nulls || !column.isNull(row)) {
            bytes.putInt(column.getInt(row));
          }
        }
      }
      case INT64, TIMESTAMP -> {
        for (int row = 0; row < rows; row++) {
          if (!nulls || !column.isNull(row)) {
            bytes.putLong(column.getLong(row));
          }
        }
      }
      case FLOAT -> {
        for (int row = 0; row < rows; row++) {
          if (!nulls || !column.isNull(row)) {
            bytes.putFloat(column.getFloat(row));
          }
        }
      }
      case DOUBLE -> {
        for (int row = 0; row < rows; row++) {
          if (!nulls || !column.isNull(row)) {
            bytes.putDouble(column.getDouble(row));
          }
        }
      }
      default -> {
        for (int row = 0; row < rows; row++) {
          if (!nulls || !column.isNull(row)) {
            byte[] text = column.getBinary(row).getValues();
            bytes.putInt(text.length).put(text);
          }
        }
      }
    }
  }

  private static void writeBits(IntPredicate set, int rows, ByteBuffer bytes) {
    for (int from = 0; from < rows; from += Byte.SIZE) {
      int eight = 0;
      for (int row = from; row < Math.min(rows, from + Byte.SIZE); row++) {
        eight |= set.test(row) ? FIRST_BIT >>> (row - from) : 0;
      }
      bytes.put((byte) eight);
    }
  }
}

package io.sluice.datanode.iotdb.pipe;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;

/**
 * Reads IoTDB's primitives from untrusted bytes. Numbers are big-endian. Every method throws a
 * {@link StatusException} with code 303 if the bytes are malformed or exceed a limit.
 */
final class WireReader {
  /** Limit for lists that are held in memory as a whole, such as the columns of a row. */
  static final int ELEMENTS_MAX = 1 << 17;

  /** Limit for names, paths, tags and attributes. Values of points are not limited by it. */
  private static final int STRING_BYTES_MAX = 1 << 20;

  private static final int ABSENT = -1;
  private static final int VARINT_BITS_MAX = 35;

  private final ByteBuffer bytes;

  /** Reads from the buffer's position on, without changing the buffer. */
  WireReader(ByteBuffer bytes) {
    this.bytes = bytes.slice();
  }

  static StatusException malformed(String reason) {
    return new StatusException(
        StatusCode.ILLEGAL_PARAMETER, "the request cannot be decoded: " + reason);
  }

  static StatusException tableModel() {
    return new StatusException(
        StatusCode.UNSUPPORTED,
        "Sluice does not support the table model. Create the pipe with 'capture.table'='false'.");
  }

  /** Rejects the database that accompanies data if it belongs to the table model. */
  static void requireTreeModel(String database) throws StatusException {
    if (database != null && !database.isEmpty() && !database.startsWith("root.")) {
      throw tableModel();
    }
  }

  private ByteBuffer with(long length) throws StatusException {
    if (length < 0 || length > bytes.remaining()) {
      throw malformed(
          "%s bytes are expected at offset %s, but %s remain"
              .formatted(length, bytes.position(), bytes.remaining()));
    }
    return bytes;
  }

  byte readByte() throws StatusException {
    return with(Byte.BYTES).get();
  }

  /** Returns the next byte without consuming it. */
  byte peekByte() throws StatusException {
    return with(Byte.BYTES).get(bytes.position());
  }

  short readShort() throws StatusException {
    return with(Short.BYTES).getShort();
  }

  int readInt() throws StatusException {
    return with(Integer.BYTES).getInt();
  }

  long readLong() throws StatusException {
    return with(Long.BYTES).getLong();
  }

  boolean readBoolean() throws StatusException {
    byte value = readByte();
    if (value != 0 && value != 1) {
      throw malformed(value + " is not a flag");
    }
    return value == 1;
  }

  /** Reads an unsigned integer of seven bits per byte, the least significant ones first. */
  int readVarInt() throws StatusException {
    int value = 0;
    for (int shift = 0; shift < VARINT_BITS_MAX; shift += 7) {
      byte next = readByte();
      value |= (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw malformed("an integer has too many bytes");
  }

  /** Reads the number of elements that follow, each of which has at least one byte. */
  int readCount() throws StatusException {
    int count = readInt();
    if (count < 0 || count > bytes.remaining()) {
      throw malformed(
          "%s elements are announced, but %s bytes remain".formatted(count, bytes.remaining()));
    }
    return count;
  }

  /** Like {@link #readCount}, for elements that are collected in memory. */
  int readListSize() throws StatusException {
    int size = readCount();
    if (size > ELEMENTS_MAX) {
      throw malformed("a list has %s elements, and the limit is %s".formatted(size, ELEMENTS_MAX));
    }
    return size;
  }

  void skip(long length) throws StatusException {
    with(length).position(bytes.position() + (int) length);
  }

  /** Returns a view of the next bytes. */
  ByteBuffer readBytes(long length) throws StatusException {
    int start = bytes.position();
    skip(length);
    return since(start);
  }

  /** Returns a view of bytes that are preceded by their length. */
  ByteBuffer readBinary() throws StatusException {
    return readBytes(readInt());
  }

  /** Returns a view of all remaining bytes. */
  ByteBuffer readRest() throws StatusException {
    return readBytes(bytes.remaining());
  }

  byte[] readArray(int length) throws StatusException {
    ByteBuffer view = readBytes(length);
    byte[] array = new byte[length];
    view.get(array);
    return array;
  }

  int position() {
    return bytes.position();
  }

  /** Returns a view of what has been read since an earlier {@link #position}. */
  ByteBuffer since(int start) {
    return bytes.slice(start, bytes.position() - start);
  }

  String readNullableString() throws StatusException {
    int length = readInt();
    if (length > STRING_BYTES_MAX) {
      throw malformed(
          "a name has %s bytes, and the limit is %s".formatted(length, STRING_BYTES_MAX));
    }
    return length == ABSENT ? null : new String(readArray(length), StandardCharsets.UTF_8);
  }

  String readString() throws StatusException {
    String text = readNullableString();
    if (text == null) {
      throw malformed("a name is missing");
    }
    return text;
  }

  /** Reads a map of strings. An absent map is empty, and an absent value is the empty string. */
  Map<String, String> readMap() throws StatusException {
    if (with(Integer.BYTES).getInt(bytes.position()) == ABSENT) {
      skip(Integer.BYTES);
      return Map.of();
    }
    int size = readListSize();
    Map<String, String> map = size == 0 ? Map.of() : new HashMap<>();
    for (int i = 0; i < size; i++) {
      String key = readString();
      String value = readNullableString();
      map.put(key, value == null ? "" : value);
    }
    return map;
  }

  TSDataType readType() throws StatusException {
    byte id = readByte();
    return switch (id) {
      case 0, 1, 2, 3, 4, 5, 8, 9, 10, 11 -> TSDataType.deserialize(id);
      default -> throw malformed("data type " + id + " is not supported");
    };
  }

  /** Ensures that nothing was overlooked. */
  void requireEnd() throws StatusException {
    if (bytes.hasRemaining()) {
      throw malformed(bytes.remaining() + " bytes follow its end");
    }
  }
}

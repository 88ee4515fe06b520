package io.sluice.storage.tsfile.read;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import org.apache.tsfile.common.conf.TSFileConfig;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.statistics.Statistics;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;

/**
 * Parses the variable-length fields of a TsFile's headers and index. The TsFile library allocates
 * whatever length it reads, so one corrupt byte can exhaust the heap. These methods compare each
 * length with the buffer first, and throw {@link BufferUnderflowException} if it does not fit.
 */
final class IndexFields {
  /** Values in the statistics of a TEXT column: the first and the last. */
  private static final int TEXT_VALUES = 2;

  /** Values in the statistics of a STRING column: first, last, smallest and largest. */
  private static final int STRING_VALUES = 4;

  private IndexFields() {}

  /** Reads a name; returns null for the length -1, which stands for a missing one. */
  static String name(ByteBuffer bytes) {
    int length = ReadWriteForEncodingUtils.readVarInt(bytes);
    return length == -1 ? null : StandardCharsets.UTF_8.decode(take(bytes, length)).toString();
  }

  /** Reads a device's path, spelled as in the file. */
  static String device(ByteBuffer bytes, byte fileVersion) {
    int segments =
        fileVersion == TSFileConfig.VERSION_NUMBER_V3
            ? 1
            : ReadWriteForEncodingUtils.readUnsignedVarInt(bytes);
    StringJoiner path = new StringJoiner(".");
    for (int i = 0; i < segments; i++) {
      path.add(name(bytes));
    }
    return path.toString();
  }

  /**
   * Reads the part of the statistics that follows the count and the time range.
   *
   * @return null for texts and time columns, whose statistics are skipped
   */
  static Statistics<?> valueStatistics(ByteBuffer bytes, TSDataType type) {
    switch (type) {
      case TEXT -> skipValues(bytes, TEXT_VALUES);
      case STRING -> skipValues(bytes, STRING_VALUES);
      case BLOB -> skipValues(bytes, 0);
      case VECTOR -> take(bytes, Statistics.getStatsByType(type).getStatsSize());
      default -> {
        Statistics<?> statistics = Statistics.getStatsByType(type);
        statistics.deserialize(bytes);
        return statistics;
      }
    }
    return null;
  }

  private static void skipValues(ByteBuffer bytes, int values) {
    for (int i = 0; i < values; i++) {
      take(bytes, bytes.getInt());
    }
  }

  /** Returns the next {@code length} bytes as a view and advances past them. */
  static ByteBuffer take(ByteBuffer bytes, int length) {
    if (length < 0) {
      throw new IllegalStateException("a length of " + length);
    }
    if (length > bytes.remaining()) {
      throw new BufferUnderflowException();
    }
    ByteBuffer taken = bytes.slice(bytes.position(), length);
    bytes.position(bytes.position() + length);
    return taken;
  }
}

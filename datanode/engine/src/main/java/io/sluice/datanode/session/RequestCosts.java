package io.sluice.datanode.session;

import io.sluice.common.memory.HeapBudget;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.utils.Binary;

/**
 * Estimates the heap that a request needs from when the session receives it until it is applied.
 */
final class RequestCosts {
  /** A row with its lists, its outcome and the text of a rejection. */
  private static final int ROW_BYTES = 400;

  /** A boxed value, its constant and its column. */
  private static final int VALUE_BYTES = 80;

  /** A constant of SQL with its text, in addition to {@link #VALUE_BYTES}. */
  private static final int LITERAL_BYTES = 64;

  private static final int COLUMN_BYTES = 256;

  /** A text is copied into the row, the log entry, the log's buffers and the memtable. */
  private static final int TEXT_COPIES = 4;

  /** The object and the array of a decoded text. */
  private static final int TEXT_BYTES = 48;

  /** The parse tree of a statement other than INSERT, up to the parser's limit of tokens. */
  private static final int TREE_BYTES_PER_CHAR = 100;

  private static final int TREE_BYTES_MAX = 24 << 20;

  private RequestCosts() {}

  /** Returns a budget for one stage of requests. */
  static HeapBudget budget(long heapBytes) {
    long requestBytesMax = heapBytes / 6;
    return new HeapBudget(
        new HeapBudget.Limits(
            requestBytesMax,
            heapBytes / 16,
            10_000,
            () ->
                new StatusException(
                    StatusCode.ILLEGAL_PARAMETER,
                    "The request needs more than the %d MB of memory that one request may use. Send fewer values at a time, or raise SLUICE_HEAP."
                        .formatted(requestBytesMax >> 20)),
            () ->
                new StatusException(
                    StatusCode.WRITE_REJECTED,
                    "Other large requests are using the memory. Try again later.")));
  }

  static long ofRows(int count) {
    return (long) count * ROW_BYTES;
  }

  /** Returns the cost of a row's values, which are boxed numbers, texts or null. */
  static long ofValues(List<?> values) {
    long bytes = (long) values.size() * VALUE_BYTES;
    for (Object value : values) {
      if (value instanceof Binary text) {
        bytes += (long) TEXT_COPIES * text.getLength();
      } else if (value instanceof String text) {
        bytes += (long) TEXT_COPIES * text.length();
      }
    }
    return bytes;
  }

  /**
   * A tablet is decoded into arrays. A plain one is already in a frame of its size, which limits
   * how many are in memory; the largest frame fits into the smallest default heap.
   */
  static long of(Tablet tablet) {
    long textColumns = tablet.types().stream().filter(TSDataType::isBinary).count();
    long rows = Math.max(0, tablet.rows());
    long bytes = ((long) tablet.times().remaining() + tablet.values().remaining()) * 5 / 4;
    if (tablet.layout().encoded()) {
      bytes =
          2
              * Math.max(
                  declaredBytes(tablet, tablet.times()) + declaredBytes(tablet, tablet.values()),
                  rows * Long.BYTES * (tablet.types().size() + 1));
    }
    return ROW_BYTES
        + (long) tablet.types().size() * COLUMN_BYTES
        + textColumns * rows * TEXT_BYTES
        + bytes;
  }

  /** A compressed buffer ends with its original length. */
  private static long declaredBytes(Tablet tablet, ByteBuffer bytes) {
    return tablet.layout().compression() == CompressionType.UNCOMPRESSED
            || bytes.remaining() < Integer.BYTES
        ? bytes.remaining()
        : Math.max(0, bytes.getInt(bytes.limit() - Integer.BYTES));
  }

  static long ofTree(String sql) {
    return Math.min(TREE_BYTES_MAX, (long) sql.length() * TREE_BYTES_PER_CHAR);
  }

  /** Returns the cost of a statement's text, and of its lists if they are rows. */
  static long ofRowsIn(String sql) {
    long bytes = 0;
    int charBytes = 1;
    char quote = 0;
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      charBytes = c > 0xFF ? 3 : charBytes;
      if (quote != 0) {
        quote = c == quote ? 0 : quote;
      } else if (c == '\'' || c == '"' || c == '`') {
        quote = c;
      } else if (c == ',') {
        bytes += VALUE_BYTES + LITERAL_BYTES;
      } else if (c == '(') {
        bytes += ROW_BYTES - VALUE_BYTES - LITERAL_BYTES;
      }
    }
    return bytes + (long) sql.length() * charBytes * (TEXT_COPIES + 1);
  }
}

package io.sluice.datanode.http.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.ColumnText;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.result.ResultColumn;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The rows of one response, within its memory. A query returns one time after the other, but a
 * table has one series after the other, so rows can be added to several sections in turn.
 *
 * <p>Methods fail with code 708 if the response becomes too large, and with 606 if other responses
 * occupy the memory.
 */
final class CsvBody {
  private static final int PART_CHARS = 32 << 10;

  /** A smaller part is extended, because a row of the wide layout can grow cell by cell. */
  private static final int PART_BYTES_MIN = 2 << 10;

  /** The heap for an array and its entries in a section and the response, besides its content. */
  private static final int PART_OVERHEAD_BYTES = 192;

  /** Tells spreadsheets that the file is UTF-8. */
  private static final char BYTE_ORDER_MARK = '\ufeff';

  /** A text is copied about this often on its way into the response. */
  private static final int TEXT_COPIES = 4;

  private final Request request;
  private final String separator;
  private final StringBuilder text = new StringBuilder().append(BYTE_ORDER_MARK);
  private final SortedMap<Integer, List<byte[]>> sections = new TreeMap<>();
  private int section;
  private long usedBytes;
  private long reservedBytes;

  CsvBody(Request request, String separator) {
    this.request = request;
    this.separator = separator;
  }

  /** Begins a row with one or more cells that {@link CellFormat} has written. */
  CsvBody beginRow(String cells) throws StatusException {
    append(cells);
    return this;
  }

  /** Begins a row with cells that need no quotes. */
  CsvBody beginRow(List<String> headings) throws StatusException {
    return beginRow(String.join(separator, headings));
  }

  /** Continues the last row of the current section. */
  CsvBody add(String cells) throws StatusException {
    text.append(separator);
    append(cells);
    return this;
  }

  CsvBody add(List<String> headings) throws StatusException {
    return add(String.join(separator, headings));
  }

  void endRow() {
    text.append("\r\n");
  }

  /** Adds the following cells to a section. The first section, which is in use at first, is 0. */
  void useSection(int index) throws StatusException {
    if (index != section) {
      endPart();
      section = index;
    }
  }

  private void append(String cells) throws StatusException {
    text.append(cells);
    if (text.length() >= PART_CHARS) {
      endPart();
    }
  }

  private void endPart() throws StatusException {
    if (!text.isEmpty()) {
      byte[] part = text.toString().getBytes(UTF_8);
      text.setLength(0);
      List<byte[]> parts = sections.computeIfAbsent(section, first -> new ArrayList<>(1));
      boolean extend = !parts.isEmpty() && parts.get(parts.size() - 1).length < PART_BYTES_MIN;
      usedBytes += part.length + (extend ? 0 : PART_OVERHEAD_BYTES);
      reserve(usedBytes);
      parts.add(extend ? concat(parts.remove(parts.size() - 1), part) : part);
    }
  }

  private static byte[] concat(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  /** Returns a value of a result or null, after reserving the memory to add it. */
  String text(ResultColumn described, TsBlock block, int row) throws StatusException {
    Column column = block.getColumn(described.block());
    if (column.isNull(row)) {
      return null;
    }
    if (described.type().isBinary()) {
      expect((long) TEXT_COPIES * column.getBinary(row).getLength());
    }
    return ColumnText.of(described.type(), column, row);
  }

  /** Fails now if further rows of at least this size would fail later. */
  void expect(long bytes) throws StatusException {
    // The limit keeps the sum from overflowing.
    reserve(usedBytes + Math.min(bytes, request.responseBytesMax() + 1));
  }

  private void reserve(long totalBytes) throws StatusException {
    if (totalBytes > reservedBytes) {
      request.reserveForRows(totalBytes - reservedBytes);
      reservedBytes = totalBytes;
    }
  }

  /** Returns the bytes of all rows. */
  byte[][] finish() throws StatusException {
    endPart();
    return sections.values().stream().flatMap(List::stream).toArray(byte[][]::new);
  }
}

package io.sluice.datanode.http.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.ColumnText;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.session.Cursor;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/**
 * The elements of one JSON array, collected as bytes within the request's memory. A long value is
 * converted in pieces, so that nothing large exists before it is reserved.
 */
final class JsonColumn {
  private static final int PART_BYTES = 32 << 10;

  /** The heap for an array and its entry in the response, besides its content. */
  private static final int PART_OVERHEAD_BYTES = 128;

  /** The JSON for a column besides its name. */
  private static final int HEADING_BYTES = 32;

  private static final byte[] NULL = "null".getBytes(UTF_8);

  private final Request request;
  private final List<byte[]> parts = new ArrayList<>();

  /** The bytes after the last part; null between two calls of {@link #append}. */
  private ByteArrayBuilder part;

  /** Writes one element. */
  @FunctionalInterface
  interface Element {
    void write(int index) throws HttpException;
  }

  JsonColumn(Request request) {
    this.request = request;
  }

  /** Reserves the part of a response that names the columns, or closes the cursor and fails. */
  static void reserveHeadings(Request request, Cursor cursor) throws StatusException {
    try {
      request.reserveForRows(
          cursor.columns().stream()
              .mapToLong(column -> HEADING_BYTES + column.name().length())
              .sum());
    } catch (StatusException e) {
      cursor.close();
      throw e;
    }
  }

  /** Appends {@code count} elements, each of which writes valid JSON. */
  void append(int count, Element element) throws HttpException {
    part = new ByteArrayBuilder();
    for (int i = 0; i < count; i++) {
      if (i > 0 || !parts.isEmpty()) {
        part.append(',');
      }
      element.write(i);
    }
    endPart();
    part = null;
  }

  /** Writes JSON into the current element. */
  void write(String json) throws HttpException {
    part.write(json.getBytes(UTF_8));
    endFullPart();
  }

  /** Writes an ASCII character into the current element. */
  void write(char json) {
    part.append(json);
  }

  /** Writes a value. NaN and the infinities are strings, since JSON has no such numbers. */
  void writeValue(TSDataType type, Column column, int row) throws HttpException {
    if (column.isNull(row) || type.isBinary()) {
      writeString(type, column, row);
      return;
    }
    String text = ColumnText.of(type, column, row);
    boolean bare =
        switch (type) {
          case BOOLEAN, INT32, INT64, TIMESTAMP -> true;
          case FLOAT, DOUBLE -> ColumnText.isFinite(text);
          default -> false;
        };
    write(bare ? text : quote(text));
  }

  /** Writes a value as a string, or null. */
  void writeString(TSDataType type, Column column, int row) throws HttpException {
    if (column.isNull(row)) {
      part.write(NULL);
      endFullPart();
    } else if (type.isBinary()) {
      byte[] bytes = column.getBinary(row).getValues();
      write(type == TSDataType.BLOB ? "\"0x" : "\"");
      for (int from = 0, to; from < bytes.length; from = to) {
        to = endOfPiece(bytes, from);
        writePiece(type, bytes, from, to);
      }
      part.append('"');
    } else {
      // Numbers, booleans and dates need no escapes.
      part.append('"');
      write(ColumnText.of(type, column, row));
      part.append('"');
    }
  }

  /** A piece does not end within a character of UTF-8, which has at most three further bytes. */
  private static int endOfPiece(byte[] bytes, int from) {
    int end = Math.min(bytes.length, from + PART_BYTES);
    int limit = Math.min(bytes.length, end + 3);
    while (end < limit && (bytes[end] & 0xC0) == 0x80) {
      end++;
    }
    return end;
  }

  private void writePiece(TSDataType type, byte[] bytes, int from, int to) throws HttpException {
    if (type == TSDataType.BLOB) {
      write(HexFormat.of().formatHex(bytes, from, to));
    } else if (isPlain(bytes, from, to)) {
      part.write(bytes, from, to - from);
      endFullPart();
    } else {
      part.write(
          JsonStringEncoder.getInstance().quoteAsUTF8(new String(bytes, from, to - from, UTF_8)));
      endFullPart();
    }
  }

  /** Returns whether a text is ASCII that needs no escapes. Other bytes of UTF-8 are negative. */
  private static boolean isPlain(byte[] text, int from, int to) {
    for (int i = from; i < to; i++) {
      byte b = text[i];
      if (b < ' ' || b == '"' || b == '\\') {
        return false;
      }
    }
    return true;
  }

  private void endFullPart() throws HttpException {
    if (part.size() >= PART_BYTES) {
      endPart();
    }
  }

  private void endPart() throws HttpException {
    if (part.size() > 0) {
      request.reserveForResponse((long) part.size() + PART_OVERHEAD_BYTES);
      parts.add(part.toByteArray());
      part.reset();
    }
  }

  /** Adds the array, with its brackets, to a response. */
  void addTo(List<byte[]> response) {
    response.add(new byte[] {'['});
    response.addAll(parts);
    response.add(new byte[] {']'});
  }

  static String quote(String text) {
    StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
    JsonStringEncoder.getInstance().quoteAsString(text, quoted);
    return quoted.append('"').toString();
  }
}

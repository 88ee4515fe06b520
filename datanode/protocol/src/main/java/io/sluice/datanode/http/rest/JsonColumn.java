package io.sluice.datanode.http.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.sluice.datanode.http.ColumnText;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/** The elements of one JSON array, collected as bytes within the request's memory. */
final class JsonColumn {
  private static final int PART_CHARS = 32 << 10;

  /** The heap for an array and its entry in the response, besides its content. */
  private static final int PART_OVERHEAD_BYTES = 128;

  private final Request request;
  private final List<byte[]> parts = new ArrayList<>();

  JsonColumn(Request request) {
    this.request = request;
  }

  /** Appends {@code count} elements, each of which is valid JSON. */
  void append(int count, IntFunction<String> element) throws HttpException {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      if (i > 0 || !parts.isEmpty()) {
        text.append(',');
      }
      text.append(element.apply(i));
      if (text.length() >= PART_CHARS || i == count - 1) {
        addPart(text.toString().getBytes(UTF_8));
        text.setLength(0);
      }
    }
  }

  /** Appends the first {@code count} values of a column. */
  void append(int count, TSDataType type, Column column) throws HttpException {
    if (type == TSDataType.TEXT || type == TSDataType.STRING) {
      appendTexts(count, column);
    } else {
      append(count, row -> json(type, column, row));
    }
  }

  /** Copies the bytes of ordinary texts, such as paths, without decoding them. */
  private void appendTexts(int count, Column column) throws HttpException {
    var part = new ByteArrayBuilder();
    for (int row = 0; row < count; row++) {
      if (row > 0 || !parts.isEmpty()) {
        part.append(',');
      }
      if (!column.isNull(row) && isPlain(column.getBinary(row).getValues())) {
        part.append('"');
        part.write(column.getBinary(row).getValues());
        part.append('"');
      } else {
        part.write(json(TSDataType.TEXT, column, row).getBytes(UTF_8));
      }
      if (part.size() >= PART_CHARS || row == count - 1) {
        addPart(part.toByteArray());
        part.reset();
      }
    }
  }

  /** Returns whether a text is ASCII that needs no escapes. Other bytes of UTF-8 are negative. */
  private static boolean isPlain(byte[] text) {
    for (byte b : text) {
      if (b < ' ' || b == '"' || b == '\\') {
        return false;
      }
    }
    return true;
  }

  private void addPart(byte[] part) throws HttpException {
    request.reserveForResponse((long) part.length + PART_OVERHEAD_BYTES);
    parts.add(part);
  }

  /** Adds the array, with its brackets, to a response. */
  void addTo(List<byte[]> response) {
    response.add(new byte[] {'['});
    response.addAll(parts);
    response.add(new byte[] {']'});
  }

  /**
   * Returns a value as JSON. NaN and the infinities are strings, since JSON has no such numbers.
   */
  static String json(TSDataType type, Column column, int row) {
    if (column.isNull(row)) {
      return "null";
    }
    String text = ColumnText.of(type, column, row);
    boolean bare =
        switch (type) {
          case BOOLEAN, INT32, INT64, TIMESTAMP -> true;
          case FLOAT, DOUBLE -> ColumnText.isFinite(text);
          default -> false;
        };
    return bare ? text : quote(text);
  }

  static String quote(String text) {
    StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
    JsonStringEncoder.getInstance().quoteAsString(text, quoted);
    return quoted.append('"').toString();
  }
}

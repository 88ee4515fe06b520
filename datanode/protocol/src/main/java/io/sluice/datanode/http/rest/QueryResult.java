package io.sluice.datanode.http.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.session.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** The rows of a query in the columnar JSON of the REST API. */
final class QueryResult {
  private final Cursor cursor;
  private final LongUnaryOperator shownTime;
  private final JsonColumn timestamps;
  private final List<JsonColumn> values;
  private long rows;

  private QueryResult(Request request, Cursor cursor, LongUnaryOperator shownTime) {
    this.shownTime = shownTime;
    this.cursor = cursor;
    this.timestamps = new JsonColumn(request);
    this.values = cursor.columns().stream().map(column -> new JsonColumn(request)).toList();
  }

  /** Receives the blocks of a cursor. */
  @FunctionalInterface
  interface BlockSink {
    void accept(TsBlock block) throws HttpException;
  }

  /**
   * Reads all rows and closes the cursor.
   *
   * @param rowLimit the query fails with status 708 if it has more rows; 0 or less for no limit
   */
  static QueryResult read(Request request, Cursor cursor, int rowLimit) throws StatusException {
    return read(request, cursor, rowLimit, LongUnaryOperator.identity());
  }

  /** Like {@link #read(Request, Cursor, int)}, and converts the timestamps of the rows. */
  static QueryResult read(Request request, Cursor cursor, int rowLimit, LongUnaryOperator shownTime)
      throws StatusException {
    QueryResult result = new QueryResult(request, cursor, shownTime);
    JsonColumn.reserveHeadings(request, cursor);
    readBlocks(cursor, block -> result.append(block, rowLimit));
    return result;
  }

  /** Passes all blocks to the sink and closes the cursor. */
  static void readBlocks(Cursor cursor, BlockSink sink) throws StatusException {
    try (cursor) {
      cursor.read(
          block -> {
            try {
              sink.accept(block);
            } catch (HttpException e) {
              throw new StatusException(e.code(), e.getMessage(), e);
            }
            return block.getPositionCount();
          });
    }
  }

  private void append(TsBlock block, int rowLimit) throws HttpException {
    int count = block.getPositionCount();
    rows += count;
    if (rowLimit > 0 && rows > rowLimit) {
      throw new HttpException(
          HttpResponseStatus.BAD_REQUEST,
          StatusCode.RESULT_TOO_LARGE,
          ("Dataset row size exceeded the given max row size (%d). Narrow the query, use LIMIT, or"
                  + " raise the row limit of the request.")
              .formatted(rowLimit));
    }
    if (cursor.withTime()) {
      timestamps.append(
          count,
          row -> timestamps.write(Long.toString(shownTime.applyAsLong(block.getTimeByIndex(row)))));
    }
    for (int i = 0; i < values.size(); i++) {
      ResultColumn described = cursor.columns().get(i);
      Column column = block.getColumn(described.block());
      JsonColumn array = values.get(i);
      array.append(count, row -> array.writeValue(described.type(), column, row));
    }
  }

  /**
   * Returns the result as a response.
   *
   * @param select whether it comes from a SELECT, whose columns IoTDB calls expressions
   */
  Response toResponse(ApiVersion version, boolean select) {
    List<String> names = cursor.columns().stream().map(ResultColumn::name).toList();
    List<String> types = cursor.columns().stream().map(column -> column.type().name()).toList();
    boolean described = select && !names.isEmpty();
    List<byte[]> parts = new ArrayList<>();
    parts.add(utf8("{\"expressions\":"));
    parts.add(Json.bytes(described ? names : null));
    parts.add(utf8(",\"" + version.field("column_names") + "\":"));
    parts.add(Json.bytes(select ? null : names));
    if (version == ApiVersion.V2) {
      parts.add(utf8(",\"data_types\":"));
      parts.add(Json.bytes(described ? types : null));
    }
    parts.add(utf8(",\"timestamps\":"));
    if (cursor.withTime()) {
      timestamps.addTo(parts);
    } else {
      parts.add(utf8("null"));
    }
    parts.add(utf8(",\"values\":["));
    for (int i = 0; rows > 0 && i < values.size(); i++) {
      parts.add(utf8(i == 0 ? "" : ","));
      values.get(i).addTo(parts);
    }
    parts.add(utf8("]}"));
    return Response.of(HttpResponseStatus.OK, Response.JSON, parts.toArray(byte[][]::new));
  }

  private static byte[] utf8(String text) {
    return text.getBytes(UTF_8);
  }
}

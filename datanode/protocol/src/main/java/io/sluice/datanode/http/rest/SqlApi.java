package io.sluice.datanode.http.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.JsonFields;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Result;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Executes any statement for an interactive client. Unlike IoTDB's endpoints, it describes the
 * columns of every result, cuts off a long result instead of failing, and returns all values as
 * strings, because JavaScript rounds integers above 2^53. An instance collects one result.
 */
public final class SqlApi {
  private static final int DEFAULT_ROW_LIMIT = 10_000;

  private final List<Heading> headings = new ArrayList<>();
  private final JsonColumn rows;
  private int rowsLeft;
  private boolean truncated;

  record Heading(String name, TSDataType type) {}

  private SqlApi(Request request, int rowLimit) {
    this.rows = new JsonColumn(request);
    this.rowsLeft = rowLimit;
  }

  /** Returns the route. Each answer carries the time of {@code clock}. */
  public static Route route(WallClock clock) {
    return Route.authenticated(HttpMethod.POST, "/api/v1/sql", request -> execute(request, clock));
  }

  private static Response execute(Request request, WallClock clock)
      throws HttpException, StatusException {
    JsonNode body = Json.parse(request);
    String sql = JsonFields.text(body.path("sql"), "sql");
    JsonNode limit = body.path("rowLimit");
    if (!JsonFields.absent(limit) && !(limit.isInt() && limit.intValue() > 0)) {
      throw JsonFields.invalid("rowLimit", "a positive integer");
    }
    SqlApi answer = new SqlApi(request, limit.asInt(DEFAULT_ROW_LIMIT));
    Result result = Statements.any(request.session(), sql);
    if (result instanceof Cursor cursor) {
      JsonColumn.reserveHeadings(request, cursor);
      answer.read(cursor);
    }
    return answer.toResponse(result.note(), clock.nowMs());
  }

  private void read(Cursor cursor) throws StatusException {
    if (cursor.withTime()) {
      headings.add(new Heading("Time", TSDataType.TIMESTAMP));
    }
    cursor.columns().forEach(column -> headings.add(new Heading(column.name(), column.type())));
    try (cursor) {
      truncated = cursor.read(block -> append(cursor, block));
    }
  }

  private int append(Cursor cursor, TsBlock block) throws StatusException {
    int count = Math.min(rowsLeft, block.getPositionCount());
    try {
      rows.append(count, row -> write(cursor, block, row));
    } catch (HttpException e) {
      throw new StatusException(e.code(), e.getMessage(), e);
    }
    rowsLeft -= count;
    return count;
  }

  private void write(Cursor cursor, TsBlock block, int row) throws HttpException {
    rows.write(cursor.withTime() ? "[\"" + block.getTimeByIndex(row) + "\"" : "[");
    boolean first = !cursor.withTime();
    for (ResultColumn described : cursor.columns()) {
      if (!first) {
        rows.write(',');
      }
      rows.writeString(described.type(), block.getColumn(described.block()), row);
      first = false;
    }
    rows.write(']');
  }

  private Response toResponse(String note, long nowMs) {
    List<byte[]> parts = new ArrayList<>();
    parts.add("{\"columns\":".getBytes(UTF_8));
    parts.add(Json.bytes(headings));
    parts.add(",\"rows\":".getBytes(UTF_8));
    rows.addTo(parts);
    String rest =
        ",\"truncated\":" + truncated + ",\"note\":" + JsonColumn.quote(note) + ",\"serverTime\":";
    parts.add((rest + nowMs + "}").getBytes(UTF_8));
    return Response.of(HttpResponseStatus.OK, Response.JSON, parts.toArray(byte[][]::new));
  }
}

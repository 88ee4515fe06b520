package io.sluice.datanode.http.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.datanode.http.ColumnText;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.JsonFields;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tsfile.block.column.Column;

/** The endpoints of IoTDB's Grafana data source. */
final class Grafana {
  private static final String CHILD_PATHS_COLUMN = "ChildPaths";

  private Grafana() {}

  /**
   * Runs a panel's query. The request consists of pieces of SQL, which the user has written. Its
   * time range and the timestamps of the response are in milliseconds at every precision.
   */
  static Response expression(Request request, ApiVersion version)
      throws HttpException, StatusException {
    JsonNode body = Json.parse(request);
    String pathsField = version.field("prefix_path");
    String condition = JsonFields.optionalText(body.path("condition"), "condition");
    TimeRange timesMs =
        new TimeRange(
            timeMs(body, version.field("start_time")), timeMs(body, version.field("end_time")));
    TimePrecision precision = request.session().precision();
    TimeRange times = TimeScale.fromMs(precision).toFine(timesMs);
    String control =
        convertWindows(
            JsonFields.optionalText(body.path("control"), "control"), timesMs, precision);
    String sql =
        "select %s from %s where time <= %s and %s"
            .formatted(
                String.join(",", JsonFields.texts(body.path("expression"), "expression")),
                String.join(",", JsonFields.texts(body.path(pathsField), pathsField)),
                times.last(),
                clauses("time >= " + times.first(), condition, control));
    Cursor cursor = Statements.read(request.session(), sql);
    return QueryResult.read(request, cursor, 0, precision::toMs).toResponse(version, true);
  }

  /** Either part can contain the end of the condition, and the clauses that follow it. */
  private static String clauses(String start, String condition, String control)
      throws StatusException {
    try {
      return start
          + " and "
          + SqlParser.encloseCondition((condition.isBlank() ? start : condition) + " " + control);
    } catch (SqlException e) {
      throw new StatusException(e.code(), "In the condition or the control: " + e.getMessage(), e);
    }
  }

  /** The data source writes the panel's range into the GROUP BY clauses that it generates. */
  private static String convertWindows(String control, TimeRange timesMs, TimePrecision precision) {
    return control.replace(
        "group by([" + timesMs.first() + "," + timesMs.last() + ")",
        "group by(["
            + precision.fromMs(timesMs.first())
            + ","
            + precision.fromMs(timesMs.last())
            + ")");
  }

  private static long timeMs(JsonNode body, String field) throws StatusException {
    if (!body.path(field).isNumber()) {
      throw JsonFields.invalid(field, "a number");
    }
    return body.path(field).longValue();
  }

  /** Returns the first column of a query, as the values of a dashboard variable. */
  static Response variable(Request request) throws HttpException, StatusException {
    return firstColumn(request, JsonFields.text(Json.parse(request).path("sql"), "sql"));
  }

  /** Returns the children of a path, which the request gives as an array of its nodes. */
  static Response node(Request request) throws HttpException, StatusException {
    List<String> nodes = JsonFields.texts(Json.parse(request), "that is the whole body");
    if (nodes.isEmpty()) {
      return Response.json(HttpResponseStatus.OK, nodes);
    }
    List<String> path = LegalPath.pattern(String.join(".", nodes)).nodes();
    return firstColumn(request, "show child paths " + SqlParser.spelling(path));
  }

  private static Response firstColumn(Request request, String sql) throws StatusException {
    Cursor cursor = Statements.read(request.session(), sql);
    JsonColumn values = new JsonColumn(request);
    QueryResult.readBlocks(
        cursor,
        block -> {
          ResultColumn first = cursor.columns().get(0);
          Column column = block.getColumn(first.block());
          int[] rows =
              IntStream.range(0, block.getPositionCount())
                  .filter(row -> !column.isNull(row))
                  .toArray();
          values.append(
              rows.length,
              i -> {
                if (first.name().equals(CHILD_PATHS_COLUMN)) {
                  PathPattern child =
                      PathPattern.parse(ColumnText.of(first.type(), column, rows[i]));
                  values.write(JsonColumn.quote(SqlParser.spelling(child.lastNode())));
                } else {
                  values.writeString(first.type(), column, rows[i]);
                }
              });
        });
    List<byte[]> parts = new ArrayList<>();
    values.addTo(parts);
    return Response.of(HttpResponseStatus.OK, Response.JSON, parts.toArray(byte[][]::new));
  }
}

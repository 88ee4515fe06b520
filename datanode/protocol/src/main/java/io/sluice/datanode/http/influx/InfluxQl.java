package io.sluice.datanode.http.influx;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Session;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The two statements of InfluxQL that clients send before they write. */
final class InfluxQl {
  private static final int FORM_BYTES_MAX = 16 << 10;
  private static final Pattern CREATE_DATABASE =
      Pattern.compile(
          "(?i)\\s*+create\\s++database\\s++(?:\"((?:[^\"\\\\]|\\\\.)++)\"|(\\w++))[\\s;]*+");
  private static final Pattern SHOW_DATABASES =
      Pattern.compile("(?i)\\s*+show\\s++databases[\\s;]*+");

  private InfluxQl() {}

  static Response execute(Request request) throws HttpException, StatusException {
    String statement = statement(request);
    ObjectNode body = Json.object();
    ObjectNode result = body.putArray("results").addObject().put("statement_id", 0);
    Matcher create = CREATE_DATABASE.matcher(statement);
    if (create.matches() && request.head().method().equals(HttpMethod.POST)) {
      String quoted = create.group(1);
      createDatabase(
          request.session(), quoted == null ? create.group(2) : quoted.replaceAll("\\\\(.)", "$1"));
    } else if (SHOW_DATABASES.matcher(statement).matches()) {
      ObjectNode series = result.putArray("series").addObject().put("name", "databases");
      series.putArray("columns").add("name");
      listDatabases(request.session(), series.putArray("values"));
    } else {
      throw new HttpException(
          HttpResponseStatus.BAD_REQUEST,
          StatusCode.UNSUPPORTED,
          "Of InfluxQL, only SHOW DATABASES and, with POST, CREATE DATABASE without options are"
              + " supported. Send SQL to /rest/v2/query instead.");
    }
    return Response.json(HttpResponseStatus.OK, body);
  }

  /** Returns the parameter {@code q} of the URI or, failing that, of the form in the body. */
  private static String statement(Request request) throws HttpException {
    String inUri = request.head().parameter("q");
    if (!inUri.isEmpty() || request.bodyLength() > FORM_BYTES_MAX) {
      return inUri;
    }
    String form = new String(request.body(), 0, request.bodyLength(), UTF_8);
    try {
      return new QueryStringDecoder(form, false).parameters().getOrDefault("q", List.of("")).get(0);
    } catch (IllegalArgumentException e) {
      throw HttpException.badRequest("The form contains an invalid percent escape.");
    }
  }

  /** As in InfluxDB, it is no error if the database exists. */
  private static void createDatabase(Session session, String name) throws StatusException {
    try {
      session.schema().createDatabase(LinePaths.prefix(name));
    } catch (StatusException e) {
      if (e.code() != StatusCode.DATABASE_ALREADY_EXISTS) {
        throw e;
      }
    }
  }

  private static void listDatabases(Session session, ArrayNode rows) throws StatusException {
    try (Cursor cursor = (Cursor) session.execute("SHOW DATABASES", Session.NO_TIMEOUT)) {
      cursor.read(
          block -> {
            for (int row = 0; row < block.getPositionCount(); row++) {
              String path = block.getColumn(0).getBinary(row).getStringValue(UTF_8);
              rows.addArray().add(LinePaths.database(path));
            }
            return block.getPositionCount();
          });
    }
  }
}

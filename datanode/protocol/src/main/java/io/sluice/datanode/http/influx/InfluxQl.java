package io.sluice.datanode.http.influx;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.sluice.common.net.LogText;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Session;
import io.sluice.sql.Statements;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The statements of InfluxQL that clients send before they write. */
final class InfluxQl {
  private static final int FORM_BYTES_MAX = 16 << 10;
  private static final int LOGGED_CHARS_MAX = 200;
  private static final Logger LOG = LoggerFactory.getLogger(InfluxQl.class);
  private static final String NAME = "(?:\"((?:[^\"\\\\]|\\\\.)++)\"|(\\w++))";
  private static final Pattern CREATE_DATABASE =
      Pattern.compile("(?is)create\\s++database\\s++" + NAME + "(\\s++with\\s.*+)?");
  private static final Pattern SET_POLICY =
      Pattern.compile("(?is)(create|alter)\\s++retention\\s++policy\\s.*+");
  private static final Pattern SHOW_DATABASES = Pattern.compile("(?i)show\\s++databases");
  private static final Pattern SHOW_POLICIES =
      Pattern.compile("(?is)show\\s++retention\\s++policies\\b.*+");
  private static final Pattern FINITE_DURATION =
      Pattern.compile("(?i)(?<!shard)\\sduration\\s++0*+[1-9]");

  private InfluxQl() {}

  static Response execute(Request request) throws HttpException, StatusException {
    ObjectNode body = Json.object();
    ArrayNode results = body.putArray("results");
    List<String> statements = Statements.split(statement(request));
    for (String statement : statements.isEmpty() ? List.of("") : statements) {
      int id = results.size();
      execute(request, statement, results.addObject().put("statement_id", id));
    }
    return Response.json(HttpResponseStatus.OK, body);
  }

  private static void execute(Request request, String statement, ObjectNode result)
      throws HttpException, StatusException {
    Session session = request.session();
    Matcher create = CREATE_DATABASE.matcher(statement);
    if (create.matches() && request.head().method().equals(HttpMethod.POST)) {
      String quoted = create.group(1);
      createDatabase(
          session, quoted == null ? create.group(2) : quoted.replaceAll("\\\\(.)", "$1"));
      warnOfDuration(statement, result);
    } else if (SET_POLICY.matcher(statement).matches()) {
      warnOfDuration(statement, result);
    } else if (SHOW_DATABASES.matcher(statement).matches()) {
      ObjectNode series = result.putArray("series").addObject().put("name", "databases");
      series.putArray("columns").add("name");
      listDatabases(session, series.putArray("values"));
    } else if (SHOW_POLICIES.matcher(statement).matches()) {
      ObjectNode series = result.putArray("series").addObject();
      series
          .putArray("columns")
          .add("name")
          .add("duration")
          .add("shardGroupDuration")
          .add("replicaN")
          .add("default");
      series
          .putArray("values")
          .addArray()
          .add("autogen")
          .add("0s")
          .add("168h0m0s")
          .add(1)
          .add(true);
    } else {
      throw new HttpException(
          HttpResponseStatus.BAD_REQUEST,
          StatusCode.UNSUPPORTED,
          "Of InfluxQL, only the statements that show or, with POST, create databases and"
              + " retention policies are supported. Send SQL to /rest/v2/query instead.");
    }
  }

  /** A client's start must not delete data, so only the operator sets a TTL. */
  private static void warnOfDuration(String statement, ObjectNode result) {
    if (FINITE_DURATION.matcher(statement).find()) {
      String text =
          "The duration of a retention policy is not applied. Use SET TTL to remove old data.";
      LOG.warn("{} The statement was: {}", text, LogText.sanitize(statement, LOGGED_CHARS_MAX));
      result.putArray("messages").addObject().put("level", "warning").put("text", text);
    }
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

package io.sluice.datanode.http.rest;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Result;
import io.sluice.datanode.session.Session;
import io.sluice.sql.SqlComments;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Executes statements, and keeps queries and other statements to their own endpoints. */
final class Statements {
  /** A client that has given up cannot cancel its query, so every query has IoTDB's time limit. */
  private static final long QUERY_TIMEOUT_MS = 60_000;

  private static final Pattern FIRST_WORD = Pattern.compile("[\\s\\h]*+(\\p{Alpha}*+)");
  private static final Set<String> QUERIES = Set.of("select", "show", "count", "list", "explain");

  /** Statements that return rows unless they run in the background. Both endpoints accept them. */
  private static final Set<String> TASKS = Set.of("verify", "scrub", "fetch");

  private Statements() {}

  /** Executes a statement that can return rows, and rejects any other before it has an effect. */
  static Result query(Session session, String sql) throws StatusException {
    return TASKS.contains(firstWord(sql))
        ? session.execute(sql, Session.NO_TIMEOUT)
        : read(session, sql);
  }

  /** Like {@link #query}, for the statements that always return rows. */
  static Cursor read(Session session, String sql) throws StatusException {
    if (!QUERIES.contains(firstWord(sql))) {
      throw misdirected(session, sql, "The statement is not a query. Send it to nonQuery.");
    }
    return (Cursor) session.execute(sql, QUERY_TIMEOUT_MS);
  }

  /** Returns the last point of each series that the pattern matches. */
  static Cursor lastPoints(Session session, String pattern) throws StatusException {
    return (Cursor) session.selectLast(List.of(pattern), Long.MIN_VALUE, QUERY_TIMEOUT_MS);
  }

  /** Executes a statement that is not a query. */
  static Result.Done nonQuery(Session session, String sql) throws StatusException {
    if (QUERIES.contains(firstWord(sql))) {
      throw misdirected(session, sql, "The statement is a query. Send it to query.");
    }
    Result result = execute(session, sql, Session.NO_TIMEOUT);
    if (result instanceof Cursor cursor) {
      cursor.close();
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "The statement was executed, but it returns rows. Send it to query to see them.");
    }
    return (Result.Done) result;
  }

  /** Executes a statement of any kind. */
  static Result any(Session session, String sql) throws StatusException {
    return execute(
        session, sql, QUERIES.contains(firstWord(sql)) ? QUERY_TIMEOUT_MS : Session.NO_TIMEOUT);
  }

  /** The session ends with the request, so a statement that changes it would have no effect. */
  private static Result execute(Session session, String sql, long timeoutMs)
      throws StatusException {
    ZoneId ofRequest = session.zone();
    Result result = session.execute(sql, timeoutMs);
    if (!session.zone().getRules().equals(ofRequest.getRules())) {
      throw new StatusException(
          StatusCode.UNSUPPORTED,
          "Cannot change the time zone, because HTTP requests share no session. Send the header"
              + " 'Time-Zone: %s' with each request.".formatted(session.zone().getId()));
    }
    return result;
  }

  static boolean isSelect(String sql) {
    return firstWord(sql).equals("select");
  }

  private static String firstWord(String sql) {
    Matcher word = FIRST_WORD.matcher(SqlComments.blank(sql));
    return word.lookingAt() ? word.group(1).toLowerCase(Locale.ROOT) : "";
  }

  private static StatusException misdirected(Session session, String sql, String message)
      throws StatusException {
    session.checkSyntax(sql);
    return new StatusException(StatusCode.EXECUTE_ERROR, message);
  }
}

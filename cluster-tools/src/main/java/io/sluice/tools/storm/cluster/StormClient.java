package io.sluice.tools.storm.cluster;

import io.sluice.tools.local.LocalSecrets;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.iotdb.session.Session;

/** A session of the published library with one DataNode; it never retries by itself. */
public record StormClient(Session session) implements AutoCloseable {
  private static final int FETCH_ROWS = 10_000;

  /** After this the library gives up an answer; far above what anything may take. */
  private static final int ANSWER_MS_MAX = 180_000;

  public static final int PIPESINK_ERROR = 1106;
  public static final int PIPE_ERROR = 1107;

  /** The result of SHOW for a name that does not exist. */
  private static final Set<Integer> ABSENT = Set.of(PIPESINK_ERROR, PIPE_ERROR);

  public static StormClient at(InetSocketAddress dataNode) throws IoTDBConnectionException {
    Session session =
        new Session.Builder()
            .host(dataNode.getHostString())
            .port(dataNode.getPort())
            .username("root")
            .password(LocalSecrets.ROOT_PASSWORD)
            .fetchSize(FETCH_ROWS)
            .enableAutoFetch(false)
            .enableRedirection(false)
            .maxRetryCount(0)
            .build();
    session.open(false, ANSWER_MS_MAX);
    return new StormClient(session);
  }

  /** Executes a statement that has no result set. */
  public void execute(String statement)
      throws IoTDBConnectionException, StatementExecutionException {
    session.executeNonQueryStatement(statement);
  }

  /** Returns the rows of a statement without a time column, each as texts by column name. */
  public List<Map<String, String>> rows(String query)
      throws IoTDBConnectionException, StatementExecutionException {
    List<Map<String, String>> rows = new ArrayList<>();
    try (SessionDataSet found = session.executeQueryStatement(query)) {
      SessionDataSet.DataIterator at = found.iterator();
      while (at.next()) {
        Map<String, String> row = new LinkedHashMap<>();
        for (String column : found.getColumnNames()) {
          row.put(column, at.isNull(column) ? null : at.getString(column));
        }
        rows.add(row);
      }
    }
    return rows;
  }

  /** Every row's columns as text, without a time. */
  public List<List<String>> texts(String query)
      throws IoTDBConnectionException, StatementExecutionException {
    List<List<String>> rows = new ArrayList<>();
    try (SessionDataSet found = session.executeQueryStatement(query)) {
      SessionDataSet.DataIterator at = found.iterator();
      int columns = found.getColumnNames().size();
      while (at.next()) {
        List<String> row = new ArrayList<>();
        for (int column = 1; column <= columns; column++) {
          row.add(at.getString(column));
        }
        rows.add(row);
      }
    }
    return rows;
  }

  /** The rows of SHOW PIPE or SHOW PIPESINK; none when nothing has that name. */
  public List<List<String>> shown(String query)
      throws IoTDBConnectionException, StatementExecutionException {
    try {
      return texts(query);
    } catch (StatementExecutionException e) {
      if (ABSENT.contains(e.getStatusCode())) {
        return List.of();
      }
      throw e;
    }
  }

  @Override
  public void close() throws IoTDBConnectionException {
    session.close();
  }
}

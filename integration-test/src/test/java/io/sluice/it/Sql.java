package io.sluice.it;

import io.sluice.tools.local.LocalNode;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.iotdb.session.Session;
import org.apache.tsfile.read.common.Field;
import org.apache.tsfile.read.common.RowRecord;

/** One session of the published library with a DataNode, in the zone of the reference page. */
public final class Sql implements AutoCloseable {
  /** Small, so that queries take several fetches. */
  private static final int FETCH_ROWS = 50;

  private final Session session;

  private Sql(Session session) {
    this.session = session;
  }

  /** Logs in as root at the DataNode whose clients use {@code port}. */
  public static Sql at(int port) throws IoTDBConnectionException {
    return at("127.0.0.1", port);
  }

  /** Logs in as root at the DataNode. */
  public static Sql at(LocalNode dataNode) throws IoTDBConnectionException {
    return at(dataNode.place().address(), dataNode.port("dn_rpc_port"));
  }

  /** Logs in as root at a DataNode on any host. */
  public static Sql at(String host, int port) throws IoTDBConnectionException {
    return as("root", "root", host, port);
  }

  /** Logs in at the DataNode as the given user. */
  public static Sql as(String user, String password, LocalNode dataNode)
      throws IoTDBConnectionException {
    return as(user, password, dataNode.place().address(), dataNode.port("dn_rpc_port"));
  }

  /** Logs in as root at the DataNode whose clients use {@code port}, with TLS. */
  public static Sql withTls(int port, Path trustStore, String trustStorePassword)
      throws IoTDBConnectionException {
    return withTls("root", "root", port, trustStore, trustStorePassword);
  }

  /** Logs in as the given user at the DataNode whose clients use {@code port}, with TLS. */
  public static Sql withTls(
      String user, String password, int port, Path trustStore, String trustStorePassword)
      throws IoTDBConnectionException {
    return opened(
        new Session.Builder()
            .useSSL(true)
            .trustStore(trustStore.toString())
            .trustStorePwd(trustStorePassword),
        user,
        password,
        "127.0.0.1",
        port);
  }

  /** Logs in as the given user at a DataNode on any host. */
  public static Sql as(String user, String password, String host, int port)
      throws IoTDBConnectionException {
    return opened(new Session.Builder(), user, password, host, port);
  }

  private static Sql opened(
      Session.Builder builder, String user, String password, String host, int port)
      throws IoTDBConnectionException {
    Session session =
        builder
            .host(host)
            .port(port)
            .username(user)
            .password(password)
            .fetchSize(FETCH_ROWS)
            .zoneId(ZoneId.of("+08:00"))
            .enableRedirection(false)
            .maxRetryCount(0)
            .build();
    session.open(false);
    return new Sql(session);
  }

  /**
   * @param columns names without the time's
   * @param rows each the time (for a query over series) and the values, null for none
   */
  public record Table(List<String> columns, List<List<String>> rows) {
    /** The only row's value in a column. */
    public String only(String column) {
      if (rows.size() != 1) {
        throw new AssertionError("not one row: " + rows);
      }
      return value(rows.get(0), column);
    }

    public String value(List<String> row, String column) {
      return row.get(columns.indexOf(column));
    }
  }

  public void run(String... statements)
      throws IoTDBConnectionException, StatementExecutionException {
    for (String statement : statements) {
      session.executeNonQueryStatement(statement);
    }
  }

  public Table table(String query) throws IoTDBConnectionException, StatementExecutionException {
    SessionDataSet found = session.executeQueryStatement(query);
    try {
      List<String> columns = new ArrayList<>(found.getColumnNames());
      List<List<String>> rows = new ArrayList<>();
      while (found.hasNext()) {
        rows.add(texts(found.next(), columns));
      }
      return new Table(List.copyOf(columns), rows);
    } finally {
      found.closeOperationHandle();
    }
  }

  private static List<String> texts(RowRecord row, List<String> columns) {
    List<String> texts = new ArrayList<>();
    if (!columns.isEmpty() && columns.get(0).equals("Time")) {
      texts.add(Long.toString(row.getTimestamp()));
    }
    for (Field field : row.getFields()) {
      texts.add(field == null || field.getDataType() == null ? null : field.getStringValue());
    }
    return texts;
  }

  /** The status of the cluster's outgoing pipes, by name. */
  public Map<String, String> pipes() throws IoTDBConnectionException, StatementExecutionException {
    Table shown = table("SHOW PIPES");
    Map<String, String> statusByName = new TreeMap<>();
    for (List<String> row : shown.rows()) {
      if (shown.value(row, "Role").equals("sender")) {
        statusByName.put(shown.value(row, "Name"), shown.value(row, "Status"));
      }
    }
    return statusByName;
  }

  /** Runs a statement that must fail; returns the error's code and text. */
  public String refusal(String statement) throws IoTDBConnectionException {
    try {
      session.executeNonQueryStatement(statement);
    } catch (StatementExecutionException e) {
      return e.getMessage();
    }
    throw new AssertionError(statement + " was done");
  }

  /** Returns the path, timestamp, type and value of each point of a query, as sorted lines. */
  public List<String> points(String query)
      throws IoTDBConnectionException, StatementExecutionException {
    List<String> points = new ArrayList<>();
    try (SessionDataSet rows = session.executeQueryStatement(query)) {
      while (rows.hasNext()) {
        RowRecord row = rows.next();
        for (int i = 0; i < row.getFields().size(); i++) {
          Field field = row.getFields().get(i);
          if (field != null && field.getDataType() != null) {
            String path = rows.getColumnNames().get(i + 1);
            points.add(
                "%s %s %s %s"
                    .formatted(
                        path, row.getTimestamp(), field.getDataType(), field.getStringValue()));
          }
        }
      }
    }
    return points.stream().sorted().toList();
  }

  public Session session() {
    return session;
  }

  @Override
  public void close() throws IoTDBConnectionException {
    session.close();
  }
}

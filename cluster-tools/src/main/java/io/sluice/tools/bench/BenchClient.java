package io.sluice.tools.bench;

import io.sluice.common.status.StatusCode;
import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalSecrets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.iotdb.session.Session;

/** A session of the published library, with its defaults. */
record BenchClient(Session session) implements AutoCloseable {
  static final int ARRIVAL_SECONDS_MAX = 300;

  private static final long POLL_MS = 50;

  /** Connects to the first DataNode. */
  static BenchClient of(LocalCluster cluster) throws IoTDBConnectionException {
    return at("127.0.0.1", cluster.clientPort(0));
  }

  static BenchClient at(String host, int port) throws IoTDBConnectionException {
    return at(host, port, LocalSecrets.ROOT_PASSWORD, true);
  }

  /**
   * @param compressing whether tablets are sent compressed, which IoTDB up to 2.0.1 cannot read
   */
  static BenchClient at(String host, int port, String rootPassword, boolean compressing)
      throws IoTDBConnectionException {
    Session session =
        new Session.Builder()
            .host(host)
            .port(port)
            .username("root")
            .password(rootPassword)
            .enableRedirection(false)
            .enableIoTDBRpcCompression(compressing)
            .build();
    session.open();
    return new BenchClient(session);
  }

  long count() throws IoTDBConnectionException, StatementExecutionException {
    return count(Workload.DATABASE);
  }

  long count(String database) throws IoTDBConnectionException, StatementExecutionException {
    return sum("select count(*) from " + database + ".**");
  }

  /** Returns the sum of the counts in the only row of a query. */
  long sum(String query) throws IoTDBConnectionException, StatementExecutionException {
    long sum = 0;
    try (SessionDataSet counts = session.executeQueryStatement(query)) {
      SessionDataSet.DataIterator at = counts.iterator();
      int columns = counts.getColumnNames().size();
      if (at.next()) {
        for (int column = 1; column <= columns; column++) {
          sum += at.getLong(column);
        }
      }
    }
    return sum;
  }

  void execute(String statement) throws IoTDBConnectionException, StatementExecutionException {
    session.executeNonQueryStatement(statement);
  }

  /** A flush that outlasts its statement continues, and another FLUSH waits for it again. */
  void flush() throws IoTDBConnectionException, StatementExecutionException {
    long startNs = System.nanoTime();
    while (true) {
      try {
        execute("FLUSH");
        return;
      } catch (StatementExecutionException e) {
        if (e.getStatusCode() != StatusCode.WRITE_REJECTED
            || Figures.secondsSince(startNs) > ARRIVAL_SECONDS_MAX) {
          throw e;
        }
      }
    }
  }

  /** Waits until the database has exactly so many points. */
  void awaitCount(String database, long points) throws Exception {
    awaitSum("select count(*) from " + database + ".**", points);
  }

  /** Waits until the counts of a query add up to a number. */
  void awaitSum(String query, long points) throws Exception {
    long startNs = System.nanoTime();
    for (long count = sum(query); count != points; count = sum(query)) {
      if (count > points || Figures.secondsSince(startNs) > ARRIVAL_SECONDS_MAX) {
        throw new WrongResultException(query + " finds " + count + " of " + points + " points");
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
    }
  }

  /** Returns the first row of a result without timestamps, by column. */
  Map<String, String> first(String query)
      throws IoTDBConnectionException, StatementExecutionException {
    try (SessionDataSet rows = session.executeQueryStatement(query)) {
      Iterator<String> names = rows.getColumnNames().iterator();
      Map<String, String> row = new HashMap<>();
      rows.next().getFields().forEach(field -> row.put(names.next(), field.getStringValue()));
      return row;
    }
  }

  boolean has(String query) throws IoTDBConnectionException, StatementExecutionException {
    try (SessionDataSet rows = session.executeQueryStatement(query)) {
      return rows.hasNext();
    }
  }

  /** Reads a query to its end; how many rows that were. */
  long rows(String query) throws IoTDBConnectionException, StatementExecutionException {
    try (SessionDataSet rows = session.executeQueryStatement(query)) {
      SessionDataSet.DataIterator at = rows.iterator();
      long count = 0;
      while (at.next()) {
        count++;
      }
      return count;
    }
  }

  @Override
  public void close() throws IoTDBConnectionException {
    session.close();
  }
}

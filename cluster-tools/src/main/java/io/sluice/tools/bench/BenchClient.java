package io.sluice.tools.bench;

import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.iotdb.session.Session;

/** A session of the published library, with its defaults. */
record BenchClient(Session session) implements AutoCloseable {
  static BenchClient at(String host, int port) throws IoTDBConnectionException {
    return at(host, port, true);
  }

  /**
   * @param compressing whether tablets are sent compressed, which IoTDB up to 2.0.1 cannot read
   */
  static BenchClient at(String host, int port, boolean compressing)
      throws IoTDBConnectionException {
    Session session =
        new Session.Builder()
            .host(host)
            .port(port)
            .username("root")
            .password("root")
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
    long sum = 0;
    try (SessionDataSet counts =
        session.executeQueryStatement("select count(*) from " + database + ".**")) {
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

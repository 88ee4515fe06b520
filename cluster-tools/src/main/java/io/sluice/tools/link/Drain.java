package io.sluice.tools.link;

import java.util.Locale;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.iotdb.session.Session;

/** One measurement: a backlog, and the pipe that drains it over a link. Used by one thread. */
final class Drain {
  private static final long POLL_MS = 250;

  /** A pipe that takes this many times as long as the link needs has failed. */
  private static final int SLOWDOWN_MAX = 10;

  private final LinkProfile link;
  private final BacklogShape shape;
  private final Session edge;
  private final String name;
  private ShapingProxy proxy;
  private long points;

  /** The sum of the rows of SHOW PIPE DETAILS. */
  private record Details(long regions, long files, long bytes, long bytesPerSecond) {}

  /**
   * The result. Times count only while the link is up.
   *
   * @param shownBytesPerSecond the rate in SHOW PIPE DETAILS at the end
   */
  record Result(
      String name,
      long files,
      long bytes,
      double plainSeconds,
      double pipeSeconds,
      long shownBytesPerSecond) {
    String json() {
      return String.format(
          Locale.ROOT,
          "\"%s\": {\"files\": %d, \"bytes\": %d, \"plain_s\": %.1f, \"pipe_s\": %.1f,"
              + " \"pipe_to_plain_speed\": %.3f, \"shown_bytes_per_s\": %d}",
          name,
          files,
          bytes,
          plainSeconds,
          pipeSeconds,
          plainSeconds / pipeSeconds,
          shownBytesPerSecond);
    }
  }

  Drain(LinkProfile link, BacklogShape shape, Session edge) {
    this.link = link;
    this.shape = shape;
    this.edge = edge;
    this.name = (link + "_" + shape).toLowerCase(Locale.ROOT);
  }

  /**
   * Creates the pipe and then the backlog, whose files are not merged while a pipe needs them.
   *
   * @param scale multiplies the link's default backlog
   * @return the link, which the caller closes
   */
  ShapingProxy prepare(int cloudPort, double scale) throws Exception {
    proxy = new ShapingProxy(link, cloudPort);
    edge.executeNonQueryStatement(
        "CREATE PIPESINK " + name + " AS IoTDB (ip='127.0.0.1', port=" + proxy.port() + ")");
    edge.executeNonQueryStatement("CREATE PIPE " + name + " TO " + name);
    points = shape.write(edge, "root." + name, (long) (scale * link.backlogBytes()));
    return proxy;
  }

  /** Drains the backlog while the same number of bytes crosses an identical link in plain TCP. */
  Result measure() throws Exception {
    double fromSeconds = proxy.upSeconds();
    edge.executeNonQueryStatement("START PIPE " + name);
    Details backlog = details();
    while (backlog.regions() == 0) {
      backlog = details();
    }
    FutureTask<Double> plain = new FutureTask<>(new PlainTransfer(link, backlog.bytes()));
    new Thread(plain, "plain-sender").start();
    Details last = awaitDrained(backlog, fromSeconds);
    double pipeSeconds = proxy.upSeconds() - fromSeconds;
    edge.executeNonQueryStatement("DROP PIPE " + name);
    return new Result(
        name, backlog.files(), backlog.bytes(), plain.get(), pipeSeconds, last.bytesPerSecond());
  }

  private Details awaitDrained(Details backlog, double fromSeconds) throws Exception {
    double secondsMax =
        60 + SLOWDOWN_MAX * (double) backlog.bytes() * Byte.SIZE / link.bitsPerSecond;
    Details now = backlog;
    while (now.regions() < backlog.regions() || now.files() > 0) {
      if (proxy.upSeconds() - fromSeconds > secondsMax) {
        throw new IllegalStateException(name + ": " + now.bytes() + " bytes have not arrived");
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
      now = details();
    }
    return now;
  }

  /** Has no regions while one of them has no feed yet. */
  private Details details() throws IoTDBConnectionException, StatementExecutionException {
    Details sum = new Details(0, 0, 0, 0);
    try (SessionDataSet rows = edge.executeQueryStatement("SHOW PIPE " + name + " DETAILS")) {
      for (SessionDataSet.DataIterator row = rows.iterator(); row.next(); ) {
        if (row.isNull("Receiver")) {
          return new Details(0, 0, 0, 0);
        }
        sum =
            new Details(
                sum.regions() + 1,
                sum.files() + row.getLong("FilesLeft"),
                sum.bytes() + row.getLong("BytesLeft"),
                sum.bytesPerSecond() + row.getLong("BytesPerSecond"));
      }
    }
    return sum;
  }

  /** Checks that the cloud has every point, and deletes the data at both ends. */
  void finish(Session cloud) throws IoTDBConnectionException, StatementExecutionException {
    long arrived = 0;
    try (SessionDataSet rows =
        cloud.executeQueryStatement("SELECT count(v) FROM root." + name + "*.d")) {
      while (rows.hasNext()) {
        arrived += rows.next().getFields().stream().mapToLong(count -> count.getLongV()).sum();
      }
    }
    if (arrived != points) {
      throw new IllegalStateException(name + ": " + arrived + " of " + points + " points arrived");
    }
    edge.executeNonQueryStatement("DELETE DATABASE root." + name + "*");
    cloud.executeNonQueryStatement("DELETE DATABASE root." + name + "*");
  }
}

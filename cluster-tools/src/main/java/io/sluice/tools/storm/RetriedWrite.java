package io.sluice.tools.storm;

import io.sluice.cli.time.ElapsedClock;
import io.sluice.tools.storm.cluster.Refusals;
import io.sluice.tools.storm.cluster.StormClient;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/**
 * Repeats a write until it is acknowledged. An attempt without an answer may have taken effect, but
 * writing the same values again changes nothing. Confined to one thread.
 */
final class RetriedWrite implements AutoCloseable {
  private static final long RETRY_MS = 200;
  private static final long WRITE_MS_MAX = 300_000;

  private final InetSocketAddress dataNode;
  private final Refusals refusals;
  private StormClient client;

  /** A write of one's own making. */
  @FunctionalInterface
  interface Write {
    void to(StormClient client) throws IoTDBConnectionException, StatementExecutionException;
  }

  RetriedWrite(InetSocketAddress dataNode, Refusals refusals) {
    this.dataNode = dataNode;
    this.refusals = refusals;
  }

  /**
   * @throws StuckException when it has been refused for a time no restart explains
   */
  void untilAcknowledged(Write write) throws InterruptedException, StuckException {
    long startedMs = ElapsedClock.SYSTEM.nowMs();
    while (true) {
      long sentMs = ElapsedClock.SYSTEM.nowMs();
      try {
        if (client == null) {
          client = StormClient.at(dataNode);
        }
        write.to(client);
        return;
      } catch (IoTDBConnectionException | StatementExecutionException | RuntimeException e) {
        refusals.add(e);
        close();
        if (ElapsedClock.SYSTEM.nowMs() - startedMs > WRITE_MS_MAX) {
          throw new StuckException(dataNode, e);
        }
      } finally {
        refusals.slow(ElapsedClock.SYSTEM.nowMs() - sentMs, dataNode);
      }
      TimeUnit.MILLISECONDS.sleep(RETRY_MS);
    }
  }

  @Override
  public void close() {
    if (client != null) {
      try {
        client.close();
      } catch (IoTDBConnectionException e) {
        refusals.add(e);
      }
      client = null;
    }
  }

  /** A write was refused for too long. */
  static final class StuckException extends Exception {
    StuckException(InetSocketAddress dataNode, Exception last) {
      super("a write to " + dataNode + " was refused for " + WRITE_MS_MAX + " ms", last);
    }
  }
}

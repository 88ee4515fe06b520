package io.sluice.tools.bench;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Delivers the readings of a {@link SensorLoad} to an edge. Not thread-safe. */
abstract class Readings implements AutoCloseable {
  final SensorLoad load;

  Readings(SensorLoad load) {
    this.load = load;
  }

  /**
   * Delivers the readings of a period at even intervals. It takes longer if the edge does not keep
   * up.
   */
  final void run(int seconds) throws IOException {
    long startNs = System.nanoTime();
    for (long atMs = 0; atMs < 1_000L * seconds; atMs += load.intervalMs) {
      sendNext();
      long dueNs = startNs + TimeUnit.MILLISECONDS.toNanos(atMs + load.intervalMs);
      while (System.nanoTime() < dueNs) {
        LockSupport.parkNanos(dueNs - System.nanoTime());
      }
    }
  }

  abstract void sendNext() throws IOException;

  /** Returns the number of values that the cloud must get. */
  abstract long points();

  abstract double sum();

  void awaitAcknowledgements() throws IOException {}

  @Override
  public abstract void close() throws IOException;
}

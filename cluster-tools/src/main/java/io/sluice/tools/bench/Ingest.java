package io.sluice.tools.bench;

import io.sluice.tools.local.LocalSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writes a workload by tablets from several clients, a device at a time each.
 *
 * @param compressing see {@link BenchClient#at(String, int, String, boolean)}
 */
record Ingest(Workload workload, int threads, boolean compressing) {
  Ingest(Workload workload, int threads) {
    this(workload, threads, true);
  }

  /** How many seconds it took. */
  double into(String host, int port) throws Exception {
    return into(host, port, LocalSecrets.ROOT_PASSWORD);
  }

  /** The same for a server that this process has not started. */
  double into(String host, int port, String rootPassword) throws Exception {
    AtomicInteger nextDevice = new AtomicInteger();
    ExecutorService clients = Executors.newFixedThreadPool(threads);
    try {
      List<Future<?>> writers = new ArrayList<>();
      long from = System.nanoTime();
      for (int i = 0; i < threads; i++) {
        writers.add(clients.submit(() -> write(host, port, rootPassword, nextDevice)));
      }
      for (Future<?> writer : writers) {
        writer.get();
      }
      return (System.nanoTime() - from) / 1e9;
    } finally {
      clients.shutdownNow();
    }
  }

  private Void write(String host, int port, String rootPassword, AtomicInteger nextDevice)
      throws Exception {
    try (BenchClient client = BenchClient.at(host, port, rootPassword, compressing)) {
      for (int device = nextDevice.getAndIncrement();
          device < workload.devices();
          device = nextDevice.getAndIncrement()) {
        double[][] walk = workload.walk(device);
        for (int row = 0; row < workload.rows(); row += workload.tabletRows()) {
          client.session().insertTablet(workload.tablet(device, walk, row), true);
        }
      }
    }
    return null;
  }
}

package io.sluice.tools.bench;

import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A process of VictoriaMetrics on this machine, without its cache of results. */
record Peer(Process process, LocalHttp http) {
  static final String PROGRAM = "victoria-metrics";

  /** Starts the program with its data below a directory, unless it is not installed. */
  static Optional<Peer> start(int port, Path directory) throws IOException, InterruptedException {
    Peer peer;
    try {
      peer =
          new Peer(
              new ProcessBuilder(
                      PROGRAM,
                      "-httpListenAddr=127.0.0.1:" + port,
                      "-storageDataPath=" + directory.resolve("peer"),
                      "-retentionPeriod=10y",
                      "-search.disableCache",
                      "-search.maxSamplesPerSeries=100000000",
                      "-loggerLevel=ERROR")
                  .inheritIO()
                  .start(),
              new LocalHttp(port));
    } catch (IOException e) {
      System.err.println("Measuring Sluice alone: " + e.getMessage());
      return Optional.empty();
    }
    peer.awaitReady();
    return Optional.of(peer);
  }

  private void awaitReady() throws IOException, InterruptedException {
    Backoff backoff = Backoff.within(MonotonicClock.SYSTEM, 60_000, 50);
    while (true) {
      try {
        http.post("/health", "");
        return;
      } catch (IOException e) {
        if (backoff.expired() || !process.isAlive()) {
          stop();
          throw new IOException(PROGRAM + " has not started", e);
        }
        backoff.pause();
      }
    }
  }

  /** Writes the points of a series. */
  void write(String name, String device, long[] timesMs, List<?> values) throws IOException {
    http.post(
        "/api/v1/import",
        "{\"metric\":{\"__name__\":\"%s\",\"device\":\"%s\"},\"values\":%s,\"timestamps\":%s}"
            .formatted(name, device, values, Arrays.toString(timesMs)));
  }

  void flush() throws IOException {
    http.post("/internal/force_flush", "");
  }

  /** Merges the files of each month, and checks that they have so many points. */
  void merge(long points) throws IOException, InterruptedException, WrongResultException {
    Backoff backoff =
        Backoff.within(MonotonicClock.SYSTEM, 1_000L * BenchClient.ARRIVAL_SECONDS_MAX, 100);
    do {
      if (backoff.expired()) {
        throw new WrongResultException(PROGRAM + " has not stored all " + points + " points");
      }
      backoff.pause();
      flush();
    } while (http.metric("vm_rows{type=\"storage/") != (double) points);
    http.post("/internal/force_merge", "");
    do {
      backoff.pause();
    } while (http.metric("vm_active_force_merges") + http.metric("vm_active_merges") > 0);
  }

  /** Returns the size of the files with points, without the index of the series. */
  double storedBytes() throws IOException {
    return http.metric("vm_data_size_bytes{type=\"storage/");
  }

  double cpuSeconds() {
    return (double) process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3;
  }

  void stop() {
    process.destroyForcibly().onExit().join();
  }
}

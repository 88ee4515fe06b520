package io.sluice.tools.bench;

import static io.sluice.tools.bench.AgedCloud.WARM_UP_DEVICE;

import io.sluice.common.file.ProcessIo;
import io.sluice.tools.figures.Figures;
import io.sluice.tools.fleet.StreamingFleet;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Streams two years of a fleet to a new DataNode that keeps one year, and measures the node. */
final class YearsRun {
  /** The TTL removes old points this many times during the second year. */
  private static final int EXPIRIES = 4;

  /**
   * The check of the points leaves out this much time after the cutoff, which follows the clock.
   */
  private static final long MARGIN_MS = TimeUnit.DAYS.toMillis(7);

  private final Shape shape;
  private final LocalCluster cloud;
  private final LocalNode node;
  private final Timeline timeline;
  private final Figures figures = new Figures();

  /**
   * The size of a fleet.
   *
   * @param series of each edge
   * @param readings of each series
   * @param batch the number of readings that an edge sends together
   */
  record Shape(int edges, int databases, int series, long readings, int batch) {
    long seriesOfAllEdges() {
      return (long) edges * series;
    }
  }

  /** Creates the run for a cluster with one DataNode, which has started. */
  YearsRun(Shape shape, LocalCluster cloud) {
    this.shape = shape;
    this.cloud = cloud;
    this.node = cloud.dataNodes().get(0);
    this.timeline = new Timeline(shape.readings(), System.currentTimeMillis());
  }

  Figures run() throws Exception {
    figures.put("edges", shape.edges());
    figures.put("points", (double) shape.seriesOfAllEdges() * shape.readings());
    try (BenchClient client = BenchClient.of(cloud)) {
      client.execute("INSERT INTO " + WARM_UP_DEVICE + "(time, s0) VALUES (1, 1.5)");
    }
    stream();
    figures.put("load_cpu_s", node.cpuSeconds());
    figures.put("heap_under_load_mb", (double) node.liveHeapBytes() / 1e6);
    long writtenBytes = ProcessIo.of(node.pid()).writtenBytes();

    node.kill9();
    figures.put("log_mb", (double) logBytes() / 1e6);
    restart("restart_after_kill");
    try (BenchClient client = BenchClient.of(cloud)) {
      client.flush();
    }
    node.awaitQuiet();
    measureFiles(writtenBytes + ProcessIo.of(node.pid()).writtenBytes());

    node.stop();
    restart("restart");
    figures.put("heap_mb", (double) node.liveHeapBytes() / 1e6);
    node.awaitQuiet();
    queryAndCheck();
    return figures;
  }

  /** Sends the readings as fast as the node accepts them. No edge is ahead of the others. */
  private void stream() throws Exception {
    try (var fleet =
        new StreamingFleet(
            shape.edges(),
            shape.databases(),
            shape.series(),
            timeline::timestampMs,
            cloud.clientPort(0))) {
      long expiryEvery = Math.max(1, shape.readings() / 2 / EXPIRIES);
      long expiredAt = shape.readings() / 2;
      for (long sent = 0; sent < shape.readings(); ) {
        long count = Math.min(shape.batch(), shape.readings() - sent);
        for (int edge = 0; edge < shape.edges(); edge++) {
          fleet.write(edge, count);
        }
        sent += count;
        if (!fleet.awaitAcknowledged(BenchClient.ARRIVAL_SECONDS_MAX)) {
          throw new WrongResultException("reading " + sent + " has not arrived from all edges");
        }
        if (sent >= Math.min(expiredAt + expiryEvery, shape.readings())) {
          expiredAt = sent;
          expireBefore(timeline.arrivalMs(sent) - Timeline.YEAR_MS);
        }
      }
    }
  }

  /** The node's clock does not follow the timeline, so the TTL shrinks instead. */
  private void expireBefore(long cutoffMs) throws Exception {
    try (BenchClient client = BenchClient.of(cloud)) {
      for (int i = 0; i < shape.databases(); i++) {
        client.execute(
            "SET TTL TO "
                + StreamingFleet.database(i)
                + " "
                + (System.currentTimeMillis() - cutoffMs)
                + "ms");
      }
    }
  }

  private long logBytes() throws IOException {
    try (Stream<Path> all = Files.walk(node.home().resolve("data"))) {
      return bytesOf(all.filter(path -> path.getFileName().toString().startsWith("log_")).toList());
    }
  }

  private static long bytesOf(List<Path> files) {
    return files.stream().mapToLong(file -> file.toFile().length()).sum();
  }

  private void restart(String name) throws Exception {
    long startNs = System.nanoTime();
    node.start();
    figures.put(name + "_s", Figures.secondsSince(startNs));
    figures.put(name + "_cpu_s", node.cpuSeconds());
  }

  private void measureFiles(long writtenBytes) throws IOException {
    List<Path> files = node.tsFiles();
    double storedBytes = (double) bytesOf(files);
    figures.put("files", files.size());
    figures.put("stored_mb", storedBytes / 1e6);
    figures.put("files_per_gb", files.size() / (storedBytes / 1e9));
    figures.put("written_mb", (double) writtenBytes / 1e6);
    figures.put("written_per_stored", (double) writtenBytes / storedBytes);
  }

  private void queryAndCheck() throws Exception {
    long fromMs = timeline.endMs() - Timeline.YEAR_MS + MARGIN_MS;
    long readings = timeline.readingsFrom(fromMs);
    try (BenchClient client = BenchClient.of(cloud)) {
      // The first query loads classes, which also counts as reading.
      client.rows("SELECT s0 FROM " + WARM_UP_DEVICE + " WHERE time >= 0");
      long before = ProcessIo.of(node.pid()).readBytes();
      long rows =
          client.rows(
              "SELECT s0 FROM %s.edge0.d0 WHERE time >= %s"
                  .formatted(StreamingFleet.database(0), fromMs));
      figures.put(
          "cold_query_read_kb", (double) (ProcessIo.of(node.pid()).readBytes() - before) / 1e3);
      require("one series", rows, readings);
      for (int edge = 0; edge < shape.edges(); edge++) {
        String path = StreamingFleet.database(edge % shape.databases()) + ".edge" + edge;
        require(
            path,
            client.sum("SELECT count(*) FROM %s.** WHERE time >= %s".formatted(path, fromMs)),
            readings * shape.series());
      }
    }
  }

  private static void require(String what, long found, long expected) throws WrongResultException {
    if (found != expected) {
      throw new WrongResultException(what + " has " + found + " of " + expected + " points");
    }
  }
}

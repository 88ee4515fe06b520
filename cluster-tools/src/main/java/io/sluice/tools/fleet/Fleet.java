package io.sluice.tools.fleet;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.sluice.sync.sender.report.FeedReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** All edges, and the threads that they share. Confined to one thread. */
final class Fleet implements AutoCloseable {
  private static final int THREADS = 2;
  private static final long POLL_MS = 2;

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(THREADS, NioIoHandler.newFactory());
  private final ExecutorService openers = Executors.newFixedThreadPool(THREADS);
  private final List<SimulatedEdge> edges = new ArrayList<>();

  /** The receiver did not take everything in time. */
  static final class NotDrainedException extends Exception {
    NotDrainedException(String message) {
      super(message);
    }
  }

  /**
   * @param databases over which the edges are spread
   */
  Fleet(int edges, int databases, EdgeRows rows, Path folder, int port) {
    for (int i = 0; i < edges; i++) {
      String database = "root.fleet" + i % databases;
      this.edges.add(
          new SimulatedEdge(
              database, database + ".edge" + i, folder, rows, port, loops.next(), openers));
    }
  }

  /** Has each edge write this many further files. */
  void write(int files) throws IOException {
    for (int file = 0; file < files; file++) {
      for (SimulatedEdge edge : edges) {
        edge.write();
      }
    }
  }

  void start() {
    edges.forEach(SimulatedEdge::start);
  }

  /**
   * Waits until the receiver has everything.
   *
   * @return how long each edge waited for that, in seconds, the fastest first
   */
  double[] drain(long msMax) throws NotDrainedException, InterruptedException {
    long from = System.nanoTime();
    List<SimulatedEdge> left = new ArrayList<>(edges);
    double[] seconds = new double[edges.size()];
    while (!left.isEmpty()) {
      double now = (System.nanoTime() - from) / 1e9;
      int before = left.size();
      left.removeIf(SimulatedEdge::drained);
      int done = edges.size() - left.size();
      Arrays.fill(seconds, edges.size() - before, done, now);
      if (now * 1_000 > msMax) {
        FeedReport first = left.get(0).report();
        throw new NotDrainedException(
            left.size()
                + " edges still have something to send, the first of them "
                + first.database()
                + ": "
                + first.health());
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
    }
    return seconds;
  }

  /** Tries that failed, of all edges since they started. */
  long failures() {
    return edges.stream()
        .flatMap(edge -> edge.report().failures().values().stream())
        .mapToLong(Long::longValue)
        .sum();
  }

  @Override
  public void close() {
    edges.forEach(SimulatedEdge::close);
    openers.shutdownNow();
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}

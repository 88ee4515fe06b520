package io.sluice.tools.fleet;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.net.RegionFeed;
import io.sluice.tools.figures.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;

/** Simulated edges that stream rows to one receiver. Confined to one thread. */
public final class StreamingFleet implements AutoCloseable {
  private static final long POLL_MS = 2;

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final List<Edge> edges = new ArrayList<>();

  private record Edge(LiveRegion region, RegionFeed feed) {}

  /**
   * Starts the edges.
   *
   * @param databases the number of databases over which the edges are spread
   * @param series the number of series of each edge
   * @param timeOfReading returns the timestamp of the n-th reading, counted from 1
   * @param port of the receiver, on this machine
   */
  public StreamingFleet(
      int count, int databases, int series, LongUnaryOperator timeOfReading, int port) {
    for (int i = 0; i < count; i++) {
      var region = new LiveRegion(database(i % databases), "edge" + i, series, timeOfReading);
      EventLoop loop = loops.next();
      RegionFeed feed = SimulatedEdge.feedOf(region, port, loop, loop);
      edges.add(new Edge(region, feed));
      feed.post(new FeedEvent.Run());
    }
  }

  /** Returns the name of a database, counted from 0. */
  public static String database(int number) {
    return "root.fleet" + number;
  }

  /** Adds readings of all series of an edge. */
  public void write(int edge, long readings) {
    edges.get(edge).region().write(readings);
    edges.get(edge).feed().advanced();
  }

  /** Returns the number of readings that an edge has written. */
  long written(int edge) {
    return edges.get(edge).region().logEnd();
  }

  /** Returns the number of readings of an edge that the receiver has acknowledged. */
  long acknowledged(int edge) {
    return edges.get(edge).feed().shipped().position();
  }

  /** Waits until the receiver has acknowledged all readings, and returns false at the timeout. */
  public boolean awaitAcknowledged(long secondsMax) throws InterruptedException {
    long startNs = System.nanoTime();
    for (int edge = 0; edge < edges.size(); edge++) {
      while (acknowledged(edge) < written(edge)) {
        if (Figures.secondsSince(startNs) > secondsMax) {
          return false;
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MS);
      }
    }
    return true;
  }

  /** Returns the number of failed attempts of all edges. */
  long failures() {
    return edges.stream()
        .flatMap(edge -> edge.feed().report().failures().values().stream())
        .mapToLong(Long::longValue)
        .sum();
  }

  @Override
  public void close() {
    edges.forEach(edge -> edge.feed().close());
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}

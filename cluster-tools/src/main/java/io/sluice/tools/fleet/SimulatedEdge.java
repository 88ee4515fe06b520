package io.sluice.tools.fleet;

import io.netty.channel.EventLoop;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.SinkTerms;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.net.CurrentTerms;
import io.sluice.sync.sender.net.FeedClaims;
import io.sluice.sync.sender.net.KnownReceivers;
import io.sluice.sync.sender.net.RegionFeed;
import io.sluice.sync.sender.port.TlsContexts;
import io.sluice.sync.sender.report.FeedReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.Executor;

/**
 * A cluster of its own with one region and one pipe. Its feed is the sender's, on threads that the
 * fleet shares. Written by one thread.
 */
final class SimulatedEdge implements AutoCloseable {
  private static final long PIPE_NUMBER = 1;

  private final String device;
  private final Path folder;
  private final EdgeRows rows;
  private final EdgeRegion region;
  private final RegionFeed feed;
  private int files;

  /**
   * @param device below {@code database}
   * @param port of the receiver, on this machine
   */
  SimulatedEdge(
      String database,
      String device,
      Path folder,
      EdgeRows rows,
      int port,
      EventLoop loop,
      Executor openers) {
    this.device = device;
    this.folder = folder;
    this.rows = rows;
    this.region = new EdgeRegion(UUID.randomUUID(), database);
    this.feed = feedOf(region, port, loop, openers);
  }

  /** Returns the idle feed of a new cluster that has this one region. */
  static RegionFeed feedOf(EdgeRegion region, int port, EventLoop loop, Executor openers) {
    PipeSpec pipe =
        new PipeSpec("fleet", PIPE_NUMBER, "127.0.0.1", port, System.currentTimeMillis(), 0, false);
    FeedClaims claims = new FeedClaims();
    claims.runs(pipe, MonotonicClock.SYSTEM.nowMs());
    return new RegionFeed(
        SyncSenderOptions.DEFAULT,
        pipe,
        new CurrentTerms(SinkTerms.NONE, TlsContexts.NONE, openers),
        UUID.randomUUID(),
        region,
        claims,
        new KnownReceivers(openers),
        loop,
        openers,
        MonotonicClock.SYSTEM,
        () -> {});
  }

  /** Writes one more file, which a running feed ships at once. */
  void write() throws IOException {
    Path file = folder.resolve(device + "-" + files + ".tsfile");
    rows.write(file, device, files);
    files++;
    region.add(file, rows.rows());
    feed.advanced();
  }

  void start() {
    feed.post(new FeedEvent.Run());
  }

  /** Whether the receiver has said that it has everything. */
  boolean drained() {
    return feed.shipped().position() >= region.logEnd();
  }

  FeedReport report() {
    return feed.report();
  }

  @Override
  public void close() {
    feed.close();
  }
}

package io.sluice.sync.sender;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.common.thread.Lane;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.port.SenderRuntime;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a sender on real threads and sockets. Thread-safe. */
final class ThreadedRuntime implements SenderRuntime {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final long CLOSE_WAIT_MS = 5_000;

  private final EventLoopGroup loops;
  private final Lane openers;
  private final List<Lane> lanes = new CopyOnWriteArrayList<>();

  ThreadedRuntime(SyncSenderOptions options) {
    loops =
        new MultiThreadIoEventLoopGroup(
            options.eventLoops(),
            new DefaultThreadFactory("sync-sender", true),
            NioIoHandler.newFactory());
    openers = Lane.of("sync-opener", options.openers(), Lane.UNLIMITED);
  }

  @Override
  public EventLoop nextLoop() {
    return loops.next();
  }

  @Override
  public Channel newSocket() {
    return new NioSocketChannel();
  }

  @Override
  public Executor openers() {
    return openers;
  }

  @Override
  public Executor newLane(String name) {
    Lane lane = Lane.serial(name);
    lanes.add(lane);
    return lane::offer;
  }

  @Override
  public void close() {
    lanes.forEach(Lane::shutdown);
    // The event loops must outlive the openers, because they close files that are opened too late.
    if (!openers.drain(CLOSE_WAIT_MS)) {
      LOG.warn("files are still being opened");
    }
    loops
        .shutdownGracefully(0, CLOSE_WAIT_MS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(CLOSE_WAIT_MS);
  }
}

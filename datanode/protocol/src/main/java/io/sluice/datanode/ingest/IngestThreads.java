package io.sluice.datanode.ingest;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.DaemonThreads;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads of the MQTT service and of all {@link WriteQueue}s. One event loop owns the state of
 * the connections and queues. Blocking work runs in three lanes, so that neither logins nor large
 * messages delay ordinary messages.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The last stage logs a failure.
public final class IngestThreads implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(IngestThreads.class);
  private static final int LOGIN_THREADS = 8;

  /** Also limits the heap that parsed messages occupy, which is many times their size. */
  private static final int LARGE_WRITE_THREADS = 2;

  private static final long QUIET_MS = 100;
  private static final long IDLE_WAIT_MS = 1_000;
  private static final long STOP_WAIT_MS = 5_000;

  private final EventLoopGroup group =
      new MultiThreadIoEventLoopGroup(
          1, DaemonThreads.named("ingest-io"), NioIoHandler.newFactory());
  private final Lane logins = pool("ingest-login", LOGIN_THREADS);
  private final Lane largeWrites = pool("ingest-large-write", LARGE_WRITE_THREADS);
  private final Lane writes;
  private final SyncWindow window;

  public IngestThreads(int writeThreads, long syncWindowMs, MonotonicClock clock) {
    writes = pool("ingest-write", writeThreads);
    window = new SyncWindow(syncWindowMs, writeThreads, loop(), clock);
  }

  /** The limit of connections bounds the queue, because each has at most one task. */
  private static Lane pool(String name, int threads) {
    return Lane.of(name, threads, Lane.UNLIMITED);
  }

  SyncWindow window() {
    return window;
  }

  public EventLoop loop() {
    return group.next();
  }

  public Executor logins() {
    return logins;
  }

  public Executor writes() {
    return writes;
  }

  Executor largeWrites() {
    return largeWrites;
  }

  /** Runs {@code work} in a pool and passes its result to {@code next} on the event loop. */
  public <T> void call(Executor pool, Supplier<T> work, Consumer<T> next) {
    CompletableFuture.supplyAsync(work, pool)
        .thenAcceptAsync(next, loop())
        .exceptionally(
            failure -> {
              if (!group.isShuttingDown()) {
                LOG.error("An ingestion task failed", failure);
              }
              return null;
            });
  }

  /** Writes the waiting messages, waits briefly for them, and closes all connections. */
  @Override
  public void close() {
    if (!group.isShuttingDown()) {
      // Unless they are acknowledged, the waiting messages would be delivered and stored again.
      loop().submit(window::close).awaitUninterruptibly(STOP_WAIT_MS);
      awaitIdleWrites();
      // The event loop then sends the acknowledgements.
      loop().submit(() -> {}).awaitUninterruptibly(STOP_WAIT_MS);
    }
    group.shutdownGracefully(QUIET_MS, STOP_WAIT_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    List<Lane> lanes = List.of(logins, writes, largeWrites);
    lanes.forEach(Lane::shutdown);
    lanes.forEach(lane -> lane.stop(STOP_WAIT_MS));
  }

  private void awaitIdleWrites() {
    Backoff backoff = Backoff.within(MonotonicClock.SYSTEM, IDLE_WAIT_MS, 5);
    try {
      while (writes.tasks() > 0 && !backoff.expired()) {
        backoff.pause();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

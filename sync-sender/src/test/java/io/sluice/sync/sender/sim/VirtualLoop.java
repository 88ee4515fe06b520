package io.sluice.sync.sender.sim;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.AbstractScheduledEventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.ScheduledFuture;
import io.netty.util.concurrent.Ticker;
import io.sluice.common.time.MonotonicClock;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/** An event loop on the caller's thread, whose clock jumps from one task to the next. */
public final class VirtualLoop extends AbstractScheduledEventExecutor
    implements EventLoop, MonotonicClock {
  private static final int TASKS_AT_ONCE_MAX = 1_000_000;

  private final MockTicker ticker = Ticker.newMockTicker();
  private final Queue<Runnable> ready = new ArrayDeque<>();

  /** Runs the tasks that are due within a time, and throws the first failure. */
  public void run(long durationMs) {
    long endNs = ticker.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs);
    runDueTasks();
    while (ticker.nanoTime() < endNs) {
      long nextNs = nextScheduledTaskDeadlineNanos();
      ticker.advance(
          (nextNs < 0 ? endNs : Math.min(nextNs, endNs)) - ticker.nanoTime(), TimeUnit.NANOSECONDS);
      runDueTasks();
    }
  }

  private void runDueTasks() {
    for (int tasks = 0; tasks < TASKS_AT_ONCE_MAX; tasks++) {
      Runnable task = ready.isEmpty() ? pollScheduledTask() : ready.remove();
      if (task == null) {
        return;
      }
      task.run();
      if (task instanceof ScheduledFuture<?> timer
          && !timer.isCancelled()
          && timer.cause() != null) {
        throw new AssertionError("at " + nowMs() + " ms: " + timer.cause(), timer.cause());
      }
    }
    throw new AssertionError("tasks spin at " + nowMs() + " ms");
  }

  /** Runs a task after a delay. */
  @SuppressWarnings("FutureReturnValueIgnored") // run() throws a failure.
  public void after(double delayMs, Runnable task) {
    schedule(task, Math.round(delayMs * 1_000), TimeUnit.MICROSECONDS);
  }

  /** Repeats a task, and returns what ends that. */
  public Runnable every(long intervalMs, Runnable task) {
    ScheduledFuture<?> timer =
        scheduleAtFixedRate(task, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    return () -> timer.cancel(false);
  }

  /** Begins at 1, because reports use 0 for never. */
  @Override
  public long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(ticker.nanoTime()) + 1;
  }

  @Override
  public Ticker ticker() {
    return ticker;
  }

  @Override
  public void execute(Runnable task) {
    ready.add(task);
  }

  @Override
  public boolean inEventLoop(Thread thread) {
    return true;
  }

  @Override
  public EventLoop next() {
    return this;
  }

  @Override
  public EventLoopGroup parent() {
    return this;
  }

  @Override
  public ChannelFuture register(Channel channel) {
    return register(new DefaultChannelPromise(channel, this));
  }

  @Override
  public ChannelFuture register(ChannelPromise promise) {
    promise.channel().unsafe().register(this, promise);
    return promise;
  }

  @Override
  @SuppressWarnings("deprecation") // The interface requires it.
  public ChannelFuture register(Channel channel, ChannelPromise promise) {
    return register(promise);
  }

  @Override
  public boolean isShuttingDown() {
    return false;
  }

  @Override
  public boolean isShutdown() {
    return false;
  }

  @Override
  public boolean isTerminated() {
    return false;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return false;
  }

  @Override
  public Future<?> terminationFuture() {
    return newPromise();
  }

  @Override
  public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    throw new UnsupportedOperationException();
  }

  @Override
  @SuppressWarnings("deprecation") // The interface requires it.
  public void shutdown() {
    discardTasks();
  }

  /** Frees what the tasks refer to, because Netty keeps a reference to each loop. */
  public void discardTasks() {
    cancelScheduledTasks();
    ready.clear();
  }
}

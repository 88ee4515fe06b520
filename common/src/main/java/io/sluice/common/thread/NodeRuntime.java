package io.sluice.common.thread;

import io.sluice.common.time.MonotonicClock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the timer and the worker threads of a process. The timer only hands work to a {@link Lane},
 * so a slow task never delays another component. Work goes to the worker that became idle last,
 * which keeps few threads alive and their caches warm. The limits of the lanes bound the number of
 * workers. Thread-safe.
 */
public final class NodeRuntime {
  /** The name of a worker between tasks. During a task it has the name of the lane. */
  static final String IDLE = "idle";

  static final NodeRuntime PROCESS = new NodeRuntime(DaemonThreads.named(IDLE));

  private static final Logger LOG = LoggerFactory.getLogger(NodeRuntime.class);

  /** These workers never end, so that a node makes progress when the system refuses threads. */
  private static final int PERMANENT_WORKERS = 8;

  private static final long IDLE_SECONDS = 10;
  private static final long START_RETRY_MS = 100;
  private static final long GRID_MS = 250;

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, DaemonThreads.named("timer"));

  private final ThreadPoolExecutor workers;
  private final Lane timeouts = new Lane(this, "timeout", 16, Lane.UNLIMITED);

  NodeRuntime(ThreadFactory threads) {
    workers =
        new ThreadPoolExecutor(
            PERMANENT_WORKERS,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            threads);
    timer.setRemoveOnCancelPolicy(true);
    timer.prestartCoreThread();
  }

  /** Returns a copy of {@code result} that completes with {@code fallback} after the timeout. */
  public static <T> CompletableFuture<T> orAfter(
      long timeoutMs, T fallback, CompletableFuture<T> result) {
    CompletableFuture<T> bounded = result.copy();
    if (!bounded.isDone()) {
      Runnable expire = () -> PROCESS.timeouts.execute(() -> bounded.complete(fallback));
      Future<?> timeout = PROCESS.after(timeoutMs, expire);
      var unused = bounded.whenComplete((value, failure) -> timeout.cancel(false));
    }
    return bounded;
  }

  /** Runs a task on a worker. If the system refuses a new thread, the timer tries again. */
  void start(Runnable task) {
    try {
      workers.execute(task);
    } catch (OutOfMemoryError e) {
      LOG.debug("No thread is available yet", e);
      var unused = after(START_RETRY_MS, () -> start(task));
    }
  }

  /** Runs a task that neither blocks nor throws on the timer's thread. */
  Future<?> after(long delayMs, Runnable task) {
    return timer.schedule(task, delayMs, TimeUnit.MILLISECONDS);
  }

  /**
   * Returns the delay until the next turn of a repeated task. Multiples of 250 ms end on a common
   * grid, so that the checks of an idle node wake it together.
   */
  static long untilNextTurn(long intervalMs) {
    if (intervalMs % GRID_MS != 0) {
      return intervalMs;
    }
    long offGridMs = Math.floorMod(MonotonicClock.SYSTEM.nowMs() + intervalMs, GRID_MS);
    return intervalMs - offGridMs + (offGridMs > GRID_MS / 2 ? GRID_MS : 0);
  }
}

package io.sluice.datanode.http;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.common.thread.ThreadPool;
import io.sluice.common.time.MonotonicClock;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads that run handlers, in one pool for each {@link Workload}. Thread-safe. */
final class Workers {
  private final Map<Workload, ThreadPoolExecutor> pools = new EnumMap<>(Workload.class);

  Workers(int idleSeconds) {
    for (Workload workload : Workload.values()) {
      String name = "http-" + workload.name().toLowerCase(Locale.ROOT);
      pools.put(
          workload,
          ThreadPool.withQueue(
              new DefaultThreadFactory(name, true),
              workload.runningMax,
              workload.waitingMax,
              idleSeconds));
    }
  }

  /** Runs a handler, or throws an error with status 503 if too many of its kind wait. */
  void execute(Workload workload, Runnable handler) throws HttpException {
    try {
      pools.get(workload).execute(handler);
    } catch (RejectedExecutionException e) {
      throw HttpException.overloaded(
          "Too many requests of this kind wait for the %d that can run at once. Retry later."
              .formatted(workload.runningMax));
    }
  }

  /** Discards the waiting handlers, and interrupts those that still run after the given time. */
  void stop(int waitSeconds, MonotonicClock clock) {
    for (ThreadPoolExecutor pool : pools.values()) {
      pool.getQueue().clear();
      pool.shutdown();
    }
    long deadlineMs = clock.nowMs() + TimeUnit.SECONDS.toMillis(waitSeconds);
    try {
      for (ThreadPoolExecutor pool : pools.values()) {
        pool.awaitTermination(deadlineMs - clock.nowMs(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    pools.values().forEach(ThreadPoolExecutor::shutdownNow);
  }
}

package io.sluice.datanode.replication.replica;

import io.sluice.common.time.MonotonicClock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The threads and the time of a node's replicas. The simulation runs all of them on one thread, in
 * an order that a seed determines.
 */
public interface HostRuntime extends AutoCloseable {
  MonotonicClock clock();

  /** One thread for short work that may wait for the log, but never for the flusher. */
  Executor chores();

  /** Makes ranges durable. */
  Executor flusher();

  /** Runs what depends on the outcome of a proposal. */
  Executor answers();

  /**
   * Makes blocking calls to other nodes. It has no queue, and rejects a task if all threads are
   * busy.
   */
  Executor copies();

  /** Merges and removes files. */
  Executor mergers();

  /** One thread that closes and opens logs. */
  Executor restarts();

  /** Runs a task on {@link #chores} once, after a delay. */
  void schedule(long delayMs, Runnable task);

  /** Runs a task on {@link #chores} repeatedly, also after it has thrown. */
  void repeat(long pauseMs, Runnable task);

  /** Runs a step repeatedly on one thread. The step returns its next pause. */
  void scrub(LongSupplier step);

  /** Waits for a limited time, and returns whether the future has completed. */
  boolean await(CompletableFuture<?> future, long waitMs) throws InterruptedException;

  @Override
  void close();
}

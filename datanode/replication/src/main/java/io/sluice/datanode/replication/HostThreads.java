package io.sluice.datanode.replication;

import io.sluice.common.thread.DaemonThreads;
import io.sluice.common.thread.ThreadPool;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.replication.replica.HostRuntime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads all regions of a node share. */
public final class HostThreads implements HostRuntime {
  private static final Logger LOG = LoggerFactory.getLogger(HostThreads.class);

  private static final long STOP_WAIT_MS = 30_000;

  /** What depends on a write's outcome runs on these: short work, or it delays other writers. */
  private static final int ANSWER_THREADS = 4;

  /** Blocking calls to other nodes, all regions together; there is no queue for more. */
  private static final int COPY_THREADS_MAX = 16;

  private static final int COPY_THREAD_IDLE_SECONDS = 60;

  /** Writing a small file is waiting for the disk, which serves several at once as fast as one. */
  private static final int FLUSHER_THREADS = 16;

  /** One long merge does not keep all other regions waiting. */
  private static final int MERGE_THREADS = 2;

  /**
   * What comes in every two seconds at an idle node goes to the thread that waited longest: those
   * that a busy time has left must go sooner than their turn comes.
   */
  private static final int THREAD_IDLE_SECONDS = 5;

  private final ScheduledExecutorService chores =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.numbered("region-chores"));
  private final ExecutorService flusher =
      atMost(FLUSHER_THREADS, DaemonThreads.numbered("region-flusher"));
  private final ExecutorService answers =
      atMost(ANSWER_THREADS, DaemonThreads.numbered("region-answers"));
  private final ExecutorService copies =
      ThreadPool.withoutQueue(
          DaemonThreads.numbered("region-copies"), COPY_THREADS_MAX, COPY_THREAD_IDLE_SECONDS);
  private final ExecutorService mergers =
      atMost(MERGE_THREADS, DaemonThreads.numbered("region-merger").ofLowPriority());
  private final ExecutorService restarts =
      ThreadPool.started(DaemonThreads.numbered("region-restarts"), 1);

  private final ScheduledExecutorService scrub =
      Executors.newSingleThreadScheduledExecutor(
          DaemonThreads.named("region-scrub").ofLowPriority());

  private static ExecutorService atMost(int threads, ThreadFactory made) {
    return ThreadPool.withQueue(made, threads, Integer.MAX_VALUE, THREAD_IDLE_SECONDS);
  }

  @Override
  public MonotonicClock clock() {
    return MonotonicClock.SYSTEM;
  }

  @Override
  public Executor chores() {
    return chores;
  }

  @Override
  public Executor flusher() {
    return flusher;
  }

  @Override
  public Executor answers() {
    return answers;
  }

  @Override
  public Executor copies() {
    return copies;
  }

  @Override
  public Executor mergers() {
    return mergers;
  }

  @Override
  public Executor restarts() {
    return restarts;
  }

  @Override
  public void repeat(long pauseMs, Runnable task) {
    chores.scheduleWithFixedDelay(() -> runCaught(task), pauseMs, pauseMs, TimeUnit.MILLISECONDS);
  }

  @Override
  public void scrub(LongSupplier step) {
    scrubAfter(0, step);
  }

  private void scrubAfter(long pauseMs, LongSupplier step) {
    try {
      scrub.schedule(() -> scrubAfter(step.getAsLong(), step), pauseMs, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("The host is closing", e);
    }
  }

  /** The timer would not run a task again that has thrown. */
  private static void runCaught(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      LOG.warn("Looking after the regions failed", e);
    }
  }

  @Override
  public boolean await(CompletableFuture<?> future, long waitMs) throws InterruptedException {
    try {
      future.get(waitMs, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.trace("No result", e);
    }
    return future.isDone();
  }

  @Override
  public void close() {
    // Nothing of theirs is worth waiting for: what did not arrive is fetched again.
    scrub.shutdownNow();
    copies.shutdownNow();
    restarts.shutdownNow();
    for (ExecutorService executor :
        new ExecutorService[] {scrub, copies, restarts, chores, mergers, flusher, answers}) {
      executor.shutdown();
      try {
        if (!executor.awaitTermination(STOP_WAIT_MS, TimeUnit.MILLISECONDS)) {
          executor.shutdownNow();
        }
      } catch (InterruptedException e) {
        executor.shutdownNow();
        Thread.currentThread().interrupt();
      }
    }
  }
}

package io.sluice.datanode.replication;

import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.replication.replica.HostRuntime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The lanes that all regions of a node share. */
public final class HostThreads implements HostRuntime {
  private static final Logger LOG = LoggerFactory.getLogger(HostThreads.class);

  private static final long STOP_WAIT_MS = 30_000;

  /** What depends on a write's outcome runs on these: short work, or it delays other writers. */
  private static final int ANSWER_THREADS = 4;

  /** Blocking calls to other nodes, all regions together; there is no queue for more. */
  private static final int COPY_THREADS_MAX = 16;

  /** Writing a small file is waiting for the disk, which serves several at once as fast as one. */
  private static final int FLUSHER_THREADS = 16;

  /** One long merge does not keep all other regions waiting. */
  private static final int MERGE_THREADS = 2;

  private final Lane chores = Lane.serial("region-chores");
  private final Lane flusher = Lane.of("region-flusher", FLUSHER_THREADS, Lane.UNLIMITED);
  private final Lane answers = Lane.of("region-answers", ANSWER_THREADS, Lane.UNLIMITED);
  private final Lane copies = Lane.of("region-copies", COPY_THREADS_MAX, 0);
  private final Lane mergers = Lane.of("region-merger", MERGE_THREADS, Lane.UNLIMITED);
  private final Lane restarts = Lane.serial("region-restarts");
  private final Lane scrub = Lane.serial("region-scrub");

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
  public void schedule(long delayMs, Runnable task) {
    chores.schedule(delayMs, task);
  }

  @Override
  public void repeat(long pauseMs, Runnable task) {
    chores.repeat(pauseMs, pauseMs, task);
  }

  @Override
  public void scrub(LongSupplier step) {
    scrubAfter(0, step);
  }

  private void scrubAfter(long pauseMs, LongSupplier step) {
    scrub.schedule(pauseMs, () -> scrubAfter(step.getAsLong(), step));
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
    List.of(scrub, copies, restarts, chores, mergers, flusher, answers)
        .forEach(lane -> lane.stop(STOP_WAIT_MS));
  }
}

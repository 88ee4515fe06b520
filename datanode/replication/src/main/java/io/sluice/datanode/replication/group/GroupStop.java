package io.sluice.datanode.replication.group;

import io.sluice.common.thread.DaemonThreads;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the Raft group of a log that cannot be written: Ratis would keep those who wait for an entry
 * waiting. Thread-safe.
 */
final class GroupStop {
  private static final Logger LOG = LoggerFactory.getLogger(GroupStop.class);

  /**
   * Within this a log that cannot be written has failed all entries it was given. Those left when
   * its server ends are never answered, and their leader would send nothing else for ever.
   */
  private static final long FAILING_MS = 500;

  private final UUID id;
  private final Stop stop;
  private final AtomicBoolean begun = new AtomicBoolean();

  /** Ends the group's server. Blocks. */
  @FunctionalInterface
  interface Stop {
    void run() throws IOException;
  }

  GroupStop(UUID id, Stop stop) {
    this.id = id;
    this.stop = stop;
  }

  /** Once, until {@link #forget}. Does not block. */
  void soon() {
    if (begun.compareAndSet(false, true)) {
      CompletableFuture.delayedExecutor(FAILING_MS, TimeUnit.MILLISECONDS, this::onThreadOfItsOwn)
          .execute(this::now);
    }
  }

  private void onThreadOfItsOwn(Runnable task) {
    DaemonThreads.named("log-stop-" + id).newThread(task).start();
  }

  private void now() {
    try {
      stop.run();
    } catch (IOException e) {
      LOG.warn("Log {}: its group could not be stopped", id, e);
    }
  }

  /** The group runs anew. */
  void forget() {
    begun.set(false);
  }
}

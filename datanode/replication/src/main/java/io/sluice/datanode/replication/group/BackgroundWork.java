package io.sluice.datanode.replication.group;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The background tasks of one open log. A log is opened again only after they have ended, because
 * they change its directories. Thread-safe.
 */
final class BackgroundWork {
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private int running;
  private boolean stopped;

  /** Returns an executor whose tasks are counted, and skipped after {@link #stop}. */
  Executor on(Executor executor) {
    return task -> executor.execute(() -> run(task));
  }

  private void run(Runnable task) {
    synchronized (this) {
      if (stopped) {
        return;
      }
      running++;
    }
    try {
      task.run();
    } finally {
      synchronized (this) {
        running--;
        completeIfEnded();
      }
    }
  }

  /** Starts no more tasks. The result completes when the running ones have ended. */
  synchronized CompletableFuture<Void> stop() {
    stopped = true;
    completeIfEnded();
    return ended;
  }

  private void completeIfEnded() {
    if (stopped && running == 0) {
      ended.complete(null);
    }
  }
}

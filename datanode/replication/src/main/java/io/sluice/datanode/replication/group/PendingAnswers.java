package io.sluice.datanode.replication.group;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The answers that a log owes. Raft never gives those that are pending when its log fails.
 * Thread-safe.
 */
@SuppressWarnings({"UndefinedEquals", "CollectionUndefinedEquality"}) // Futures have identity.
final class PendingAnswers {
  private final Set<CompletableFuture<?>> pending = new LinkedHashSet<>();
  private boolean failed;

  /** Returns a future that completes like the answer, or fails at {@link #failAll}. */
  <T> CompletableFuture<T> guard(CompletableFuture<T> answer) {
    CompletableFuture<T> guarded = answer.copy();
    if (add(guarded)) {
      var unused = guarded.whenComplete((message, failure) -> remove(guarded));
    } else {
      fail(guarded);
    }
    return guarded;
  }

  private synchronized boolean add(CompletableFuture<?> answer) {
    return !failed && pending.add(answer);
  }

  private synchronized void remove(CompletableFuture<?> answer) {
    pending.remove(answer);
  }

  /** Fails all pending and later answers. */
  void failAll() {
    List<CompletableFuture<?>> all;
    synchronized (this) {
      failed = true;
      all = List.copyOf(pending);
    }
    all.forEach(PendingAnswers::fail);
  }

  private static void fail(CompletableFuture<?> answer) {
    answer.completeExceptionally(new IOException("the log is closed"));
  }
}

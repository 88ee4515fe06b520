package io.sluice.common.thread;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Writes that share one sync, although they run on several threads or go to several regions. A log
 * keeps their entries until every member has proposed its own. Other writes are never delayed: they
 * take the waiting entries with them. Thread-safe.
 */
public final class WriteGroup {
  /** The longest time for which a member that is blocked delays the others. */
  private static final long WAIT_MS_MAX = 50;

  private static final ThreadLocal<WriteGroup> CURRENT = new ThreadLocal<>();

  private final AtomicInteger proposing;
  private final CompletableFuture<Void> allProposed = new CompletableFuture<>();
  private final CompletableFuture<Void> due;

  /** Creates a group in which {@link #run} is called this many times. */
  public WriteGroup(int members) {
    this(members, WAIT_MS_MAX);
  }

  /** Creates a group with another limit for the wait. */
  public WriteGroup(int members, long waitMsMax) {
    proposing = new AtomicInteger(members);
    due = NodeRuntime.orAfter(waitMsMax, null, allProposed);
  }

  /** Runs the write of one member on this thread. */
  public <T> T run(Supplier<T> write) {
    CURRENT.set(this);
    try {
      return write.get();
    } finally {
      leave();
    }
  }

  /** Returns the group for which this thread is proposing entries. */
  public static Optional<WriteGroup> current() {
    return Optional.ofNullable(CURRENT.get());
  }

  /** Ends the membership of this thread, if any. Must precede a wait for the proposed entries. */
  public static void leave() {
    WriteGroup group = CURRENT.get();
    if (group != null) {
      CURRENT.remove();
      if (group.proposing.decrementAndGet() == 0) {
        group.allProposed.complete(null);
      }
    }
  }

  /** Runs a task when the entries of the group must be synced. */
  public void whenDue(Runnable sync) {
    var unused = due.thenRun(sync);
  }
}

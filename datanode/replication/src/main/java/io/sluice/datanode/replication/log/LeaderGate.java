package io.sluice.datanode.replication.log;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Lets writers in while this replica leads and its number stands in the log. Thread-safe. */
public final class LeaderGate {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private volatile boolean open;
  private volatile long terms;
  private boolean closed;

  /** A term of this replica begins: what {@link #open} needs to be told. */
  public long begin() {
    lock.lock();
    try {
      return ++terms;
    } finally {
      lock.unlock();
    }
  }

  /** Lets writers in, unless that term has ended meanwhile. */
  public void open(long term) {
    lock.lock();
    try {
      if (term == terms && !closed) {
        open = true;
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  public void shut() {
    lock.lock();
    try {
      terms++;
      open = false;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Nobody is let in any more, and nobody waits. */
  public void close() {
    lock.lock();
    try {
      closed = true;
      open = false;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether no other term has begun since this one, and it has not ended. */
  public boolean isCurrent(long term) {
    return term == terms;
  }

  /** Another number in each term of this replica; while it is open, that of the present one. */
  long term() {
    return terms;
  }

  public boolean isOpen() {
    return open;
  }

  /** Waits until it is open, at most {@code waitMs}; false when it is not. */
  public boolean await(long waitMs) throws InterruptedException {
    if (open) {
      return true;
    }
    long leftNs = TimeUnit.MILLISECONDS.toNanos(waitMs);
    lock.lock();
    try {
      while (!open && !closed && leftNs > 0) {
        leftNs = changed.awaitNanos(leftNs);
      }
      return open;
    } finally {
      lock.unlock();
    }
  }
}

package io.sluice.storage.region.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps files while they are read. A file that was removed from the region is deleted when all
 * readers that began before have ended. Thread-safe.
 */
final class FilePins {
  private final ReentrantLock lock = new ReentrantLock();

  /** Numbers of the active readers. */
  private final TreeSet<Long> reading = new TreeSet<>();

  private final Deque<Retired> retired = new ArrayDeque<>();

  /** Completes when the last of the present readers ends. */
  private CompletableFuture<Void> none = CompletableFuture.completedFuture(null);

  private long lastNumber;
  private boolean closed;

  /**
   * @param upTo number of the last reader that may have seen it
   */
  private record Retired(long upTo, Runnable removal) {}

  /** One reader; closed once. */
  final class Pin implements AutoCloseable {
    private final long number;

    private Pin(long number) {
      this.number = number;
    }

    @Override
    public void close() {
      unpin(number);
    }
  }

  /** Begins to read; to be called before listing the files. */
  Pin pin() {
    lock.lock();
    try {
      if (reading.isEmpty()) {
        none = new CompletableFuture<>();
      }
      lastNumber++;
      reading.add(lastNumber);
      return new Pin(lastNumber);
    } finally {
      lock.unlock();
    }
  }

  private void unpin(long number) {
    List<Runnable> due;
    lock.lock();
    try {
      reading.remove(number);
      if (reading.isEmpty()) {
        none.complete(null);
      }
      due = due();
    } finally {
      lock.unlock();
    }
    due.forEach(Runnable::run);
  }

  /** Runs {@code removal} once all readers that are active now have ended. */
  void retire(Runnable removal) {
    List<Runnable> due;
    lock.lock();
    try {
      if (closed) {
        return;
      }
      retired.add(new Retired(lastNumber, removal));
      due = due();
    } finally {
      lock.unlock();
    }
    due.forEach(Runnable::run);
  }

  private List<Runnable> due() {
    List<Runnable> due = new ArrayList<>();
    while (!retired.isEmpty() && (reading.isEmpty() || reading.first() > retired.peek().upTo())) {
      due.add(retired.remove().removal());
    }
    return due;
  }

  /** Returns a future that completes when there are no readers. */
  CompletableFuture<Void> none() {
    lock.lock();
    try {
      return none.copy();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Stops all removals. The next opening of the region does them, and may create files of the same
   * names.
   */
  void close() {
    lock.lock();
    try {
      closed = true;
      retired.clear();
    } finally {
      lock.unlock();
    }
  }
}

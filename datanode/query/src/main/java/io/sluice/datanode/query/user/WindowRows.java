package io.sluice.datanode.query.user;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the rows in windows of user-defined functions, over all queries of a node. Thread-safe.
 */
public final class WindowRows {
  /** Heap for a row with one number. */
  private static final int ROW_BYTES = 100;

  private static final int HEAP_PART = 8;

  private final AtomicLong kept = new AtomicLong();
  private final long rowsMax;

  public WindowRows(long rowsMax) {
    this.rowsMax = rowsMax;
  }

  /** A limit that fits this process's heap. */
  public static WindowRows ofHeap() {
    return new WindowRows(Runtime.getRuntime().maxMemory() / HEAP_PART / ROW_BYTES);
  }

  /**
   * @throws IllegalStateException when there is no room for another one
   */
  void keep() {
    if (kept.incrementAndGet() > rowsMax) {
      kept.decrementAndGet();
      throw new IllegalStateException(
          "the windows of this node's functions have %d rows, and no more fit: shorter windows, or fewer series"
              .formatted(rowsMax));
    }
  }

  void drop(int rows) {
    kept.addAndGet(-rows);
  }

  /** Number of rows that are kept now. */
  long kept() {
    return kept.get();
  }
}

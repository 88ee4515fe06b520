package io.sluice.storage.region.store;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the memory of one kind that this node uses. Writers wait at the limit. Writers to regions
 * that use little of it have another eighth, so that neither a busy region nor a large entry blocks
 * them. The threads that apply logs, on followers and after a start, wait at a higher limit.
 * Thread-safe; the lock is only taken near the limit, since every row passes here several times.
 */
public final class MemoryBudget {
  /** A log that continues alone and does nothing for this long is considered idle. */
  private static final long IDLE_MS = 100;

  /** A region uses little when it uses less than this fraction of the limit. */
  private static final int SMALL_SHARE = 32;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition freed = lock.newCondition();
  private final long configuredBytesMax;
  private final SchemaMemory schema;
  private final long idleMs;
  private final AtomicLong usedBytes = new AtomicLong();
  private final SpareMemory spare = new SpareMemory();

  /** By how much the last taking below the limit has exceeded it. */
  private volatile long excessBytes;

  /** Number of threads that wait or are about to. */
  private volatile int waiting;

  /** Bytes in use that are being written to files. */
  private long leavingBytes;

  /** The log that may continue alone, null for none, and how often it did. */
  private volatile Object alone;

  private long steps;

  public MemoryBudget(long bytesMax) {
    this(bytesMax, IDLE_MS);
  }

  /** Creates a budget for memtables, whose limit falls as the node's schemas grow. */
  public MemoryBudget(long bytesMax, SchemaMemory schema) {
    this(bytesMax, schema, IDLE_MS);
  }

  MemoryBudget(long bytesMax, long idleMs) {
    this(bytesMax, new SchemaMemory(Long.MAX_VALUE), idleMs);
  }

  private MemoryBudget(long bytesMax, SchemaMemory schema, long idleMs) {
    this.configuredBytesMax = bytesMax;
    this.schema = schema;
    this.idleMs = idleMs;
  }

  /** Returns the account of the schemas that share the heap with this budget. */
  public SchemaMemory schema() {
    return schema;
  }

  private long bytesMax() {
    return Math.min(configuredBytesMax, schema.memtableBytesMax());
  }

  public void take(long bytes) {
    usedBytes.addAndGet(bytes);
    evictSpare();
  }

  SpareMemory spare() {
    return spare;
  }

  /** Evicts what no longer fits beside the bytes in use. */
  void evictSpare() {
    if (spare.bytes() > 0) {
      spare.shrinkTo(bytesMax() - usedBytes());
    }
  }

  public void giveBack(long bytes) {
    usedBytes.addAndGet(-bytes);
    if (waiting > 0) {
      lock.lock();
      try {
        freed.signalAll();
      } finally {
        lock.unlock();
      }
    }
  }

  /** Marks bytes in use as being written to a file; {@link #left} frees them. */
  public void leaving(long bytes) {
    lock.lock();
    try {
      leavingBytes += bytes;
    } finally {
      lock.unlock();
    }
  }

  /** Frees bytes that are in a file or not needed any more. */
  public void left(long bytes) {
    lock.lock();
    try {
      leavingBytes -= bytes;
      giveBack(bytes);
    } finally {
      lock.unlock();
    }
  }

  /**
   * To be called before a log's entry is applied. Waits while more than five quarters of the limit
   * are used. If nothing is being written to files, only the next Seal of a log can free memory:
   * then one log continues alone until it reaches a Seal or its end.
   *
   * @param log identifies the log
   * @param calledOff checked regularly; when true the wait ends
   */
  public void awaitApply(Object log, BooleanSupplier calledOff) throws InterruptedException {
    if (!farBeyond() && alone == null) {
      return;
    }
    lock.lock();
    waiting++;
    try {
      while (farBeyond() && !calledOff.getAsBoolean()) {
        if (leavingBytes == 0 && (alone == null || alone == log)) {
          alone = log;
          steps++;
          return;
        }
        long seen = steps;
        boolean woken = freed.await(idleMs, TimeUnit.MILLISECONDS);
        if (!woken && seen == steps) {
          alone = null;
        }
      }
      alone = null;
    } finally {
      waiting--;
      lock.unlock();
    }
  }

  private boolean farBeyond() {
    return usedBytes.get() - bytesMax() >= bytesMax() / 4;
  }

  /**
   * Waits until less than the limit is used, at most {@code waitMs}; false when it never was.
   *
   * @param own what the asking region uses of it now
   */
  public boolean awaitRoom(LongSupplier own, long waitMs) throws InterruptedException {
    return takeWhenRoom(0, own, waitMs);
  }

  /** Takes the bytes if less than a limit is used, and returns the new total; -1 otherwise. */
  private long takeBelow(long limitBytes, long bytes) {
    long used = usedBytes.get();
    while (used < limitBytes) {
      if (usedBytes.compareAndSet(used, used + bytes)) {
        return used + bytes;
      }
      used = usedBytes.get();
    }
    return -1;
  }

  private boolean takeBelowLimit(long bytes) {
    long total = takeBelow(bytesMax(), bytes);
    if (total >= 0) {
      excessBytes = Math.max(0, total - bytesMax());
    }
    return total >= 0;
  }

  private boolean takeFromReserve(long bytes, LongSupplier own) {
    return own.getAsLong() + bytes < bytesMax() / SMALL_SHARE
        && takeBelow(bytesMax() + excessBytes + bytesMax() / 8, bytes) >= 0;
  }

  /**
   * Waits for room as {@link #awaitRoom} does and takes {@code bytes} of it, also beyond the limit.
   */
  public boolean takeWhenRoom(long bytes, LongSupplier own, long waitMs)
      throws InterruptedException {
    if (takeBelowLimit(bytes)) {
      return true;
    }
    long leftNs = TimeUnit.MILLISECONDS.toNanos(waitMs);
    lock.lock();
    waiting++;
    try {
      while (!takeBelowLimit(bytes) && !takeFromReserve(bytes, own)) {
        if (leftNs <= 0) {
          return false;
        }
        leftNs = freed.awaitNanos(leftNs);
      }
      return true;
    } finally {
      waiting--;
      lock.unlock();
    }
  }

  public long usedBytes() {
    return usedBytes.get();
  }

  /** Whether more than half is in use, so that memtables should be written early. */
  public boolean tight() {
    return usedBytes() > bytesMax() / 2;
  }

  /** Returns whether more than three quarters are in use. */
  public boolean nearlyFull() {
    return usedBytes() > bytesMax() / 4 * 3;
  }

  /** Whether writers are waiting or about to. */
  public boolean full() {
    return usedBytes() >= bytesMax();
  }
}

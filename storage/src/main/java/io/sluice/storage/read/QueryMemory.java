package io.sluice.storage.read;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The node's memory for queries. A call reserves the memory that its query will need, and waits
 * until enough is free: wide queries run one after another instead of exhausting the heap together.
 * A paused query holds no reservation, so that no query waits for a client. Thread-safe.
 */
public final class QueryMemory {
  /**
   * Queries that need no more than this never wait, so that narrow queries are not delayed by wide
   * ones.
   */
  static final long SMALL_BYTES = 8 << 20;

  /**
   * Limit for the points that the threads of one query read at a time, each from one region with a
   * reader for each series.
   */
  private static final long POINTS_BYTES_MAX =
      (long) ReadOptions.READERS_MAX
          * ReadOptions.DEFAULT.openColumnsMax()
          * ReadOptions.OPEN_COLUMN_BYTES;

  /** Heap for each series of a query: in its plan, in a block of rows and in the reply. */
  private static final int COLUMN_BYTES = 800;

  private final Options options;
  private final ReentrantLock lock = new ReentrantLock(true);
  private final Deque<Condition> line = new ArrayDeque<>();
  private long usedBytes;

  /**
   * @param bytesMax of all queries together
   * @param waitMsMax how long a query waits for its turn
   * @param waitingMax queries that may wait, since each keeps a thread; more are refused
   */
  public record Options(long bytesMax, long waitMsMax, int waitingMax) {
    private static final int HEAP_PART = 4;

    /** Options that fit the heap of this process. */
    public static Options ofHeap() {
      return new Options(Runtime.getRuntime().maxMemory() / HEAP_PART, 120_000, 16);
    }

    /**
     * Options for scans that other nodes read here. Those nodes limit their own queries, and give
     * up waiting for an answer after 30 s.
     */
    public static Options forOthers() {
      return new Options(Runtime.getRuntime().maxMemory() / (2 * HEAP_PART), 25_000, 64);
    }
  }

  public QueryMemory(Options options) {
    this.options = options;
  }

  /** A share without limits. */
  public static Share unlimited() {
    return new QueryMemory(new Options(Long.MAX_VALUE, 0, 0)).share();
  }

  /** A share that holds nothing yet. */
  public Share share() {
    return new Share();
  }

  /** Bytes that calls hold now. */
  public long usedBytes() {
    lock.lock();
    try {
      return usedBytes;
    } finally {
      lock.unlock();
    }
  }

  /** Queries that wait for their turn. */
  int waiting() {
    lock.lock();
    try {
      return line.size();
    } finally {
      lock.unlock();
    }
  }

  private void take(long bytes) throws StatusException {
    lock.lock();
    try {
      boolean small = bytes <= SMALL_BYTES;
      if (!small && bytes > options.bytesMax()) {
        throw tooMuch(bytes);
      }
      if (!small && (!line.isEmpty() || usedBytes + bytes > options.bytesMax())) {
        await(bytes);
      }
      usedBytes += bytes;
    } finally {
      lock.unlock();
    }
  }

  private void await(long bytes) throws StatusException {
    if (line.size() >= options.waitingMax()) {
      throw busy(line.size() + " queries wait for memory already");
    }
    Condition turn = lock.newCondition();
    line.add(turn);
    try {
      long leftNs = TimeUnit.MILLISECONDS.toNanos(options.waitMsMax());
      while (line.peek() != turn || usedBytes + bytes > options.bytesMax()) {
        if (leftNs <= 0) {
          throw busy("other queries held the memory for " + options.waitMsMax() + " ms");
        }
        leftNs = turn.awaitNanos(leftNs);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw busy("the node is stopping");
    } finally {
      line.remove(turn);
      wakeNext();
    }
  }

  private void giveBack(long bytes) {
    lock.lock();
    try {
      usedBytes -= bytes;
      wakeNext();
    } finally {
      lock.unlock();
    }
  }

  private void wakeNext() {
    if (!line.isEmpty()) {
      line.peek().signal();
    }
  }

  private StatusException tooMuch(long bytes) {
    return new StatusException(
        StatusCode.EXECUTE_ERROR,
        ("the query would take about %d MB, and queries of this node may take %d MB"
                + " (dn_query_memory_bytes_max): select fewer series, or some at a time by SLIMIT"
                + " and SOFFSET")
            .formatted(bytes >> 20, options.bytesMax() >> 20));
  }

  private StatusException busy(String why) {
    return new StatusException(
        StatusCode.EXECUTE_ERROR,
        "no memory for this query within the %d MB of dn_query_memory_bytes_max: %s; try again"
            .formatted(options.bytesMax() >> 20, why));
  }

  /** What one call holds. Used by one thread at a time. */
  public final class Share implements AutoCloseable {
    private long heldBytes;

    private Share() {}

    /**
     * Reserves the memory to return this many series. Waits without holding anything, so that two
     * waiting calls cannot block each other.
     *
     * @throws StatusException when that is more than there is, or the wait was too long
     */
    public void needColumns(int columns) throws StatusException {
      need(columns, POINTS_BYTES_MAX);
    }

    /** Like {@link #needColumns}, for the series of one region, which one thread reads. */
    public void needColumnsOfRegion(int columns) throws StatusException {
      need(columns, ReadOptions.DEFAULT.wideBytesMax());
    }

    private void need(int columns, long pointsBytesMax) throws StatusException {
      long points = Math.min(pointsBytesMax, (long) columns * ReadOptions.OPEN_COLUMN_BYTES);
      need(points + (long) columns * COLUMN_BYTES);
    }

    void need(long bytes) throws StatusException {
      if (bytes > heldBytes) {
        close();
        take(bytes);
        heldBytes = bytes;
      }
    }

    /** An empty reservation for what the query keeps between calls. */
    public Kept kept() {
      return new Kept();
    }

    /** Gives everything back; the share can be used again. */
    @Override
    public void close() {
      if (heldBytes > 0) {
        giveBack(heldBytes);
        heldBytes = 0;
      }
    }
  }

  /**
   * Memory that an open query keeps while its client pauses, such as sorted rows. It is granted at
   * once or refused: a query that waited while it holds memory could wait for itself. Used by one
   * thread at a time.
   */
  public final class Kept implements AutoCloseable {
    private long heldBytes;

    private Kept() {}

    /**
     * @throws StatusException when the node's queries would have more than there is
     */
    public void add(long bytes) throws StatusException {
      lock.lock();
      try {
        if (heldBytes + bytes > SMALL_BYTES && usedBytes + bytes > options.bytesMax()) {
          throw new StatusException(
              StatusCode.EXECUTE_ERROR,
              ("the rows that this query has to keep take more than is left of the %d MB of"
                      + " dn_query_memory_bytes_max: select fewer rows, or give a LIMIT")
                  .formatted(options.bytesMax() >> 20));
        }
        usedBytes += bytes;
        heldBytes += bytes;
      } finally {
        lock.unlock();
      }
    }

    /** Gives a part back. */
    public void release(long bytes) {
      giveBack(bytes);
      heldBytes -= bytes;
    }

    /** Gives everything back; more can be added again. */
    public void clear() {
      giveBack(heldBytes);
      heldBytes = 0;
    }

    @Override
    public void close() {
      clear();
    }
  }
}

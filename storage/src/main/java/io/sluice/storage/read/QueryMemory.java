package io.sluice.storage.read;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.NanoClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The node's memory for queries. Each query has a {@link Share}, which grows with its {@link
 * Reservation}s, and waits if too little is free.
 *
 * <ul>
 *   <li>A small query waits only if the limit is exceeded by an eighth, so large queries do not
 *       delay it.
 *   <li>Queries become large in the order of their requests. All except the largest share a third
 *       of the limit, so that the largest has room to finish.
 *   <li>If no large query proceeds, the largest of those that wait may use all that is free.
 *   <li>If that cannot become enough, the waiting query that holds the least fails. Queries
 *       therefore never wait for each other in a cycle.
 * </ul>
 *
 * <p>Thread-safe.
 */
public final class QueryMemory {
  /** A lower limit would reject ordinary queries. */
  private static final long BYTES_MIN = 8 << 20;

  private static final long SMALL_BYTES_MAX = 8 << 20;

  /** A running query takes this much more than it needs, so that it rarely takes the lock. */
  private static final long SPARE_BYTES = 64 << 10;

  /** A waiting query notices its cancellation, and that others have stalled, within this time. */
  private static final long POLL_MS = 100;

  private final Options options;
  private final NanoClock clock;
  private final long bytesMax;
  private final long smallBytes;

  // The following fields, and those of the shares that say so, are guarded by this object.
  private final Set<Share> holders = new HashSet<>();

  /** The large queries by descending size, and then the others in the order of their arrival. */
  private final List<Share> line = new ArrayList<>();

  private long usedBytes;

  /**
   * The limits of the memory.
   *
   * @param bytesMax of all queries together
   * @param waitMsMax how long a query waits for one reservation. After an eighth of it, a query
   *     whose client reads no rows is no longer expected to release anything.
   * @param waitingMax queries that may wait, since each keeps a thread; more are refused
   */
  public record Options(long bytesMax, long waitMsMax, int waitingMax) {
    private static final int HEAP_PART = 3;

    /** Options that fit the heap of this process. */
    public static Options ofHeap() {
      return new Options(Runtime.getRuntime().maxMemory() / HEAP_PART, 120_000, 16);
    }

    /**
     * Options for what other nodes read here. They give up waiting for an answer after 30 s. The
     * memory is separate, because the queries of two nodes could otherwise wait for each other.
     */
    public static Options forOthers() {
      return new Options(Runtime.getRuntime().maxMemory() / HEAP_PART, 25_000, 64);
    }
  }

  public QueryMemory(Options options) {
    this(options, NanoClock.SYSTEM);
  }

  QueryMemory(Options options, NanoClock clock) {
    this.options = options;
    this.clock = clock;
    this.bytesMax = Math.max(BYTES_MIN, options.bytesMax());
    this.smallBytes = Math.min(SMALL_BYTES_MAX, bytesMax / 32);
  }

  /** A share without limits. */
  public static Share unlimited() {
    return new QueryMemory(new Options(Long.MAX_VALUE, 0, 0)).share();
  }

  /** A share that holds nothing yet. */
  public Share share() {
    return new Share();
  }

  /** Bytes that queries hold now. */
  public synchronized long usedBytes() {
    return usedBytes;
  }

  /** Queries that wait for their turn. */
  synchronized int waiting() {
    return line.size();
  }

  private synchronized void grow(Share share, long bytes) throws StatusException {
    if (bytes > bytesMax) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "The query needs more than the %d MB of dn_query_memory_bytes_max, which by default is a third of SLUICE_HEAP. Select fewer series or rows, with a narrower pattern, SLIMIT or LIMIT, or raise the limit."
              .formatted(bytesMax >> 20));
    }
    share.wantedBytes = Math.min(bytesMax, bytes + SPARE_BYTES);
    if (!mayGrow(share)) {
      await(share);
    }
    grant(share, share.wantedBytes);
  }

  private boolean mayGrow(Share share) {
    long total = usedBytes - share.grantedBytes + share.wantedBytes;
    if (share.wantedBytes <= smallBytes) {
      return total - bytesMax <= bytesMax / 8;
    } else if (total > bytesMax || (!share.isLarge() && isBehindAnother(share))) {
      return false;
    }
    long largest = share.wantedBytes;
    boolean othersProceed = false;
    for (Share other : holders) {
      if (other != share && other.isLarge()) {
        largest = Math.max(largest, other.grantedBytes);
        othersProceed |= other.proceeds();
      }
    }
    return total - largest <= bytesMax / 3 || (!othersProceed && !isBehindAnother(share));
  }

  /** Returns whether another query is ahead in the line for much memory. */
  private boolean isBehindAnother(Share share) {
    for (Share other : line) {
      if (other == share || other.rank() < share.rank()) {
        return false;
      } else if (other.wantedBytes > smallBytes) {
        return true;
      }
    }
    return false;
  }

  private void await(Share share) throws StatusException {
    long deadlineNs = clock.nowNs() + TimeUnit.MILLISECONDS.toNanos(options.waitMsMax());
    share.waiting = true;
    line.add(share);
    line.sort(Comparator.comparingLong(Share::rank).reversed());
    if (line.size() > options.waitingMax()) {
      refuse(line.get(line.size() - 1), options.waitingMax() + " queries are already waiting");
    }
    notifyAll();
    try {
      while (share.refusal == null && !mayGrow(share)) {
        if (clock.nowNs() - deadlineNs >= 0) {
          refuse(share, "it has waited for " + options.waitMsMax() + " ms");
        } else if (!isBehindAnother(share) && !mayBecomeFree(share)) {
          refuse(lastHolderOr(share), "they are waiting for more memory or for their clients");
        } else {
          Cancellation.check();
          wait(POLL_MS);
        }
      }
      if (share.refusal != null) {
        throw busy(share.refusal);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw busy("the node is stopping");
    } finally {
      share.refusal = null;
      share.waiting = false;
      line.remove(share);
      notifyAll();
    }
  }

  /** Returns whether a request will fit when all queries that proceed have ended. */
  private boolean mayBecomeFree(Share share) {
    return share.wantedBytes <= smallBytes
        || share.wantedBytes
                + holders.stream()
                    .filter(other -> other != share && !other.proceeds())
                    .mapToLong(other -> other.grantedBytes)
                    .sum()
            <= bytesMax;
  }

  /** Returns the query that must fail for the first in line, which is itself if none can help. */
  private Share lastHolderOr(Share first) {
    long stalledBytes =
        holders.stream().filter(Share::hasStalled).mapToLong(other -> other.grantedBytes).sum();
    return first.wantedBytes + stalledBytes > bytesMax
        ? first
        : line.stream()
            .filter(other -> other != first && other.grantedBytes > 0)
            .reduce((earlier, later) -> later)
            .orElse(first);
  }

  /** A refused query counts as proceeding, because it is about to release its memory. */
  private void refuse(Share share, String reason) {
    share.refusal = reason;
    share.waiting = false;
    line.remove(share);
    notifyAll();
  }

  private StatusException busy(String reason) {
    return new StatusException(
        StatusCode.EXECUTE_ERROR,
        "Other queries are using the %d MB of dn_query_memory_bytes_max, and %s. Try again later."
            .formatted(bytesMax >> 20, reason));
  }

  private synchronized void grant(Share share, long bytes) {
    if (bytes == 0) {
      holders.remove(share);
    } else {
      holders.add(share);
    }
    if (bytes < share.grantedBytes && !line.isEmpty()) {
      notifyAll();
    }
    usedBytes += bytes - share.grantedBytes;
    share.grantedBytes = bytes;
  }

  /** The memory of one query. One call at a time works on it, perhaps with several threads. */
  public final class Share implements AutoCloseable {
    private final Demand demand = new Demand();
    private final Reservation all = Reservation.of(demand);
    private final Reservation query = all.part();
    private volatile boolean running;
    private volatile long idleSinceNs;

    /** Changed only with the locks of both the demand and the memory. */
    private long grantedBytes;

    // These are guarded by the memory.
    private long wantedBytes;
    private boolean waiting;
    private String refusal;

    private Share() {}

    /** Runs work whose reservations belong to this share. They remain when it returns. */
    public <T, E extends Exception> T run(Cancellation.Work<T, E> work) throws StatusException, E {
      running = true;
      try {
        return query.run(work);
      } finally {
        idleSinceNs = clock.nowNs();
        running = false;
        demand.releaseSpare();
      }
    }

    /** Returns a reservation that outlasts the share, for a reply. The caller must close it. */
    public Reservation forReply() {
      return all.part();
    }

    private boolean isLarge() {
      return grantedBytes > smallBytes;
    }

    private long rank() {
      return isLarge() ? grantedBytes : 0;
    }

    private boolean hasStalled() {
      return !running
          && clock.nowNs() - idleSinceNs >= TimeUnit.MILLISECONDS.toNanos(options.waitMsMax()) / 8;
    }

    private boolean proceeds() {
      return !waiting && !hasStalled();
    }

    /** Releases all reservations of the query. Idempotent. */
    @Override
    public void close() {
      query.close();
    }

    /** What the reservations of the share add up to. */
    private final class Demand implements Reservation.Account {
      private long neededBytes;

      @Override
      public void growTo(long bytes) throws StatusException {
        if (bytes > grantedBytes) {
          grow(Share.this, bytes);
        }
        neededBytes = bytes;
      }

      @Override
      public void shrinkTo(long bytes) {
        neededBytes = bytes;
        if (!running) {
          releaseSpare();
        } else if (grantedBytes - bytes > 4 * SPARE_BYTES) {
          grant(Share.this, bytes + SPARE_BYTES);
        }
      }

      synchronized void releaseSpare() {
        if (grantedBytes > neededBytes) {
          grant(Share.this, neededBytes);
        }
      }

      @Override
      public long bytesMax() {
        return bytesMax;
      }
    }
  }
}

package io.sluice.common.memory;

import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation.Work;

/**
 * The heap that one part of a query uses. Code reserves bytes before it allocates them, or before
 * it keeps what another part is about to release.
 *
 * <p>The reservations of a query form a tree. Closing one releases all below it, so a failure
 * cannot leak memory. One of them is bound to each thread that works for the query, like its
 * cancellation. Outside of a query, nothing is counted.
 *
 * <p>Thread-safe, except that only one thread at a time may call {@link #resize} or {@link
 * #replace}.
 */
public final class Reservation implements AutoCloseable {
  private static final Reservation UNCOUNTED = new Reservation(null, null);
  private static final ThreadLocal<Reservation> BOUND = ThreadLocal.withInitial(() -> UNCOUNTED);

  /** The lock of the whole tree. Null if nothing is counted. */
  private final Account account;

  private final Reservation parent;

  /** Includes the parts. */
  private long bytes;

  private boolean closed;

  /** The last argument of {@link #resize}. */
  private long size;

  /** The part for the last call of {@link #replace}, or null. */
  private Reservation replaced;

  /** Grants the memory of a tree. It is called while its monitor is held. */
  public interface Account {
    /** Returns when the tree may use this many bytes in total, which may take long. */
    void growTo(long bytes) throws StatusException;

    /** Notes that the tree uses only this many bytes now. */
    void shrinkTo(long bytes);

    /** Returns the most that {@link #growTo} ever grants. */
    long bytesMax();
  }

  private Reservation(Account account, Reservation parent) {
    this.account = account;
    this.parent = parent;
  }

  /** Returns the root of a new tree. */
  public static Reservation of(Account account) {
    return new Reservation(account, null);
  }

  /** Returns the reservation for work that must not wait or fail because of queries. */
  public static Reservation uncounted() {
    return UNCOUNTED;
  }

  /** Returns the reservation that is bound to this thread. Whoever bound it closes it. */
  public static Reservation current() {
    return BOUND.get();
  }

  /** Returns an empty part of the reservation that is bound to this thread. */
  public static Reservation open() {
    return current().part();
  }

  /** Runs work, and then releases all that it has reserved. */
  public static <T, E extends Exception> T scoped(Work<T, E> work) throws StatusException, E {
    try (Reservation scope = open()) {
      return scope.run(work);
    }
  }

  /** Returns an empty reservation that is closed with this one at the latest. */
  public Reservation part() {
    return account == null ? this : new Reservation(account, this);
  }

  /** Runs work with this reservation bound to the thread. */
  public <T, E extends Exception> T run(Work<T, E> work) throws StatusException, E {
    Reservation before = BOUND.get();
    BOUND.set(this);
    try {
      return work.run();
    } finally {
      BOUND.set(before);
    }
  }

  /** Runs work whose memory stays reserved until the next call of this method. */
  public <T, E extends Exception> T replace(Work<T, E> work) throws StatusException, E {
    if (account == null) {
      return work.run();
    }
    if (replaced != null) {
      replaced.close();
    }
    replaced = part();
    return replaced.run(work);
  }

  /**
   * Reserves more bytes, and waits for them if necessary.
   *
   * @throws StatusException if they are not available; nothing was added then
   */
  public void add(long more) throws StatusException {
    if (account != null && more != 0) {
      synchronized (account) {
        Reservation root = openRoot();
        if (root != null) {
          account.growTo(root.bytes + more);
          change(more);
        }
      }
    }
  }

  /** Releases bytes that were added. */
  public void release(long fewer) {
    if (account != null && fewer != 0) {
      synchronized (account) {
        Reservation root = openRoot();
        if (root != null) {
          change(-fewer);
          account.shrinkTo(root.bytes);
        }
      }
    }
  }

  /** Reserves this many bytes in place of those of the previous call. */
  public void resize(long wanted) throws StatusException {
    if (account == null) {
      return;
    } else if (wanted > size) {
      add(wanted - size);
    } else {
      release(size - wanted);
    }
    size = wanted;
  }

  /** Returns whether this reservation has more than one in so many bytes of a query's limit. */
  public boolean exceedsFraction(int divisor) {
    if (account == null) {
      return false;
    }
    synchronized (account) {
      return bytes > account.bytesMax() / divisor;
    }
  }

  /** Returns null if this reservation or one above it is closed. */
  private Reservation openRoot() {
    Reservation one = this;
    while (!one.closed && one.parent != null) {
      one = one.parent;
    }
    return one.closed ? null : one;
  }

  private void change(long difference) {
    for (Reservation one = this; one != null; one = one.parent) {
      one.bytes += difference;
    }
  }

  /** Releases this reservation and its parts, which count nothing afterwards. Idempotent. */
  @Override
  public void close() {
    if (account != null) {
      synchronized (account) {
        release(bytes);
        closed = true;
      }
    }
  }
}

package io.sluice.common.thread;

import io.sluice.common.status.StatusException;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Tells long work that its result is no longer wanted. It is bound to the working thread. An
 * interrupt cannot serve this purpose, because it closes the files that other threads are reading.
 */
public final class Cancellation {
  private static final Cancellation NEVER = new Cancellation(Optional::empty);
  private static final ThreadLocal<Cancellation> BOUND = ThreadLocal.withInitial(() -> NEVER);

  private final Supplier<Optional<StatusException>> reason;
  private final long id = ThreadLocalRandom.current().nextLong();

  /** Work that calls {@link #check} from time to time. */
  @FunctionalInterface
  public interface Work<T, E extends Exception> {
    T run() throws StatusException, E;
  }

  /** Creates a cancellation. Any thread may call {@code reason}, which must not block. */
  public Cancellation(Supplier<Optional<StatusException>> reason) {
    this.reason = reason;
  }

  /** Returns the cancellation of this thread's work. */
  public static Cancellation current() {
    return BOUND.get();
  }

  /** Throws if this thread's work has been cancelled. */
  public static void check() throws StatusException {
    Optional<StatusException> cancelled = current().reason.get();
    if (cancelled.isPresent()) {
      throw cancelled.get();
    }
  }

  /** Returns the number by which other nodes know the work. */
  public long id() {
    return id;
  }

  public boolean isCancelled() {
    return reason.get().isPresent();
  }

  /** Runs work on this thread, subject to this cancellation. */
  public <T, E extends Exception> T run(Work<T, E> work) throws StatusException, E {
    Cancellation before = BOUND.get();
    BOUND.set(this);
    try {
      return work.run();
    } finally {
      BOUND.set(before);
    }
  }
}

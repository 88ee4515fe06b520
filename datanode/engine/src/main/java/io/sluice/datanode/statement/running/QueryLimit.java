package io.sluice.datanode.statement.running;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.routing.ParallelCalls;
import java.util.Optional;

/**
 * Enforces the time-out that a client has set for a call. The limit is bound to the thread that
 * serves the call, so that the query ends wherever it reads. Thread-safe.
 */
public final class QueryLimit {
  private final ThreadLocal<End> ends = new ThreadLocal<>();

  /**
   * @param atMs on {@code clock}; Long.MAX_VALUE for never
   */
  private record End(RunningQuery query, MonotonicClock clock, long atMs) {
    /** Statements that are not listed as queries, such as writes, are never cancelled. */
    Optional<StatusException> reason() {
      if (query.listing() == null) {
        return Optional.empty();
      }
      return query
          .killed()
          .or(
              () ->
                  atMs < Long.MAX_VALUE && clock.nowMs() > atMs
                      ? Optional.of(
                          new StatusException(
                              StatusCode.QUERY_TIMEOUT, "Query execution is time out"))
                      : Optional.empty());
    }
  }

  /** The work of a call. */
  @FunctionalInterface
  public interface Work<T> {
    T run() throws StatusException;
  }

  /**
   * @param query that the work belongs to @param leftMs time limit, measured by {@code clock};
   *     Long.MAX_VALUE for none
   * @throws StatusException 720 when the work reads rows after the time limit, 715 when the query
   *     was killed
   */
  public <T> T within(RunningQuery query, long leftMs, MonotonicClock clock, Work<T> work)
      throws StatusException {
    query.check();
    long atMs = Long.MAX_VALUE;
    if (leftMs < Long.MAX_VALUE) {
      long nowMs = clock.nowMs();
      atMs = nowMs + Math.min(leftMs, Long.MAX_VALUE - nowMs);
    }
    try {
      var end = new End(query, clock, atMs);
      ends.set(end);
      return new Cancellation(end::reason).run(work::run);
    } finally {
      ends.remove();
    }
  }

  /** Returns a call that has the limits of this thread's call, on whichever thread it runs. */
  <A, B> ParallelCalls.Call<A, B> carried(ParallelCalls.Call<A, B> call) {
    End end = ends.get();
    Cancellation cancellation = Cancellation.current();
    return one -> {
      End before = ends.get();
      ends.set(end);
      try {
        return cancellation.run(() -> call.of(one));
      } finally {
        ends.set(before);
      }
    };
  }

  void check() throws StatusException {
    End end = ends.get();
    if (end == null) {
      return;
    }
    end.query().reads();
    Cancellation.check();
  }
}

package io.sluice.datanode.routing;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.storage.read.ReadOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Makes the same call for many regions on several threads: the caller's, and free ones from a small
 * pool that all queries share. No caller waits for a thread. Thread-safe.
 */
public final class ParallelCalls implements AutoCloseable {

  private final int helpersMax;
  private final Lane helpers;

  /** The call for one item. */
  @FunctionalInterface
  public interface Call<A, B> {
    B of(A one) throws StatusException;
  }

  /** Sizes the pool by the processors of this machine. */
  public ParallelCalls() {
    this(
        ReadOptions.READERS_MAX - 1,
        // More threads than processors, since some wait for other nodes.
        Math.max(ReadOptions.READERS_MAX, 2 * Runtime.getRuntime().availableProcessors()));
  }

  /**
   * @param helpersMax threads that work for one caller, besides its own
   * @param threads for all callers together
   */
  public ParallelCalls(int helpersMax, int threads) {
    this.helpersMax = helpersMax;
    this.helpers = Lane.of("query-part", threads, 0);
  }

  /**
   * Makes all calls and returns when none is under way. After a failure no further call begins.
   *
   * @return the results in the order of {@code all}
   * @throws StatusException the failure of the first item that failed
   */
  public <A, B> List<B> each(List<A> all, Call<A, B> call) throws StatusException {
    Reservation memory = Reservation.current();
    Batch<A, B> batch = new Batch<>(all, one -> memory.run(() -> call.of(one)));
    for (int i = 1; i < Math.min(all.size(), helpersMax + 1); i++) {
      if (!helpers.offer(batch)) {
        // All threads are busy: those that have begun do the rest.
        break;
      }
    }
    batch.run();
    return batch.results();
  }

  @Override
  public void close() {
    helpers.shutdownNow();
  }

  private static final class Batch<A, B> implements Runnable {
    private final List<A> all;
    private final Call<A, B> call;

    /** The results. Guarded by itself, like the following fields. */
    private final List<B> results;

    private int begun;
    private int underWay;
    private int failedAt = Integer.MAX_VALUE;
    private Throwable failure;

    Batch(List<A> all, Call<A, B> call) {
      this.all = all;
      this.call = call;
      this.results = new ArrayList<>(Collections.nCopies(all.size(), null));
    }

    @Override
    public void run() {
      for (int i = begin(); i < all.size(); i = begin()) {
        B result = null;
        Throwable thrown = null;
        try {
          result = call.of(all.get(i));
        } catch (Throwable e) {
          thrown = e; // for the caller of each
        }
        end(i, result, thrown);
      }
    }

    private int begin() {
      synchronized (results) {
        if (failure != null || begun == all.size()) {
          return all.size();
        }
        underWay++;
        return begun++;
      }
    }

    private void end(int place, B result, Throwable thrown) {
      synchronized (results) {
        results.set(place, result);
        if (thrown != null && place < failedAt) {
          failedAt = place;
          failure = thrown;
        }
        underWay--;
        results.notifyAll();
      }
    }

    List<B> results() throws StatusException {
      synchronized (results) {
        awaitEnd();
        if (failure instanceof StatusException refused) {
          throw refused;
        } else if (failure instanceof Error error) {
          throw error;
        } else if (failure != null) {
          throw (RuntimeException) failure;
        }
        return results;
      }
    }

    /** Waits for all calls, even when interrupted, since they use the caller's objects. */
    private void awaitEnd() {
      boolean interrupted = false;
      while (underWay > 0) {
        try {
          results.wait();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}

package io.sluice.storage.read.series;

import io.sluice.common.status.StatusException;
import io.sluice.storage.rollup.Bucket;

/**
 * One memtable's or file's points of one series, loaded piece by piece, each as late as possible.
 * It always knows a lower bound for the key of its next point, so that a merge reads only the
 * sources that it needs. Not thread-safe.
 */
abstract class SeriesSource {
  private final long rank;
  private long bound;
  private KeyedPoints loaded;

  /**
   * @param rank of two points at one time, the one from the higher rank wins
   * @param bound a first lower bound
   */
  SeriesSource(long rank, long bound) {
    this.rank = rank;
    this.bound = bound;
  }

  final long rank() {
    return rank;
  }

  /** A lower bound for the next point's key; exactly that key once {@link #ready}. */
  final long bound() {
    return bound;
  }

  /** Whether the next points are in memory. */
  final boolean ready() {
    return loaded != null;
  }

  /** The next points, at least one. Only when {@link #ready}. */
  final KeyedPoints points() {
    return loaded;
  }

  /** Skips the points before a position of {@link #points}; returns false when none is left. */
  final boolean skipTo(int position) {
    if (position < loaded.to()) {
      loaded = loaded.startingAt(position);
      bound = loaded.firstKey();
      return true;
    }
    loaded = null;
    return hasMore();
  }

  /** Reads just enough for a better bound, or for points; returns false when none is left. */
  abstract boolean refine() throws StatusException;

  /**
   * Returns whether the bound comes from the series itself, and not from a whole file or memtable.
   */
  abstract boolean isLocated();

  /** Returns the first point if it is known without loading points, else null. */
  KeyedPoints peek() {
    return null;
  }

  /**
   * Returns points that begin with the first one, or null if its key is above {@code lastKey}. The
   * source cannot be used afterwards.
   */
  final KeyedPoints first(long lastKey) throws StatusException {
    do {
      KeyedPoints first = ready() ? loaded : peek();
      if (first != null) {
        return first.firstKey() <= lastKey ? first : null;
      }
    } while (refine() && bound <= lastKey);
    return null;
  }

  /**
   * Returns the statistics of the next bucket, chunk or page if all its points are visible and have
   * the type of the series, else null. Only while not {@link #ready}.
   */
  Bucket statistics() {
    return null;
  }

  /** Skips the points that {@link #statistics} describes; returns false when none is left. */
  boolean skipUnread() {
    throw new IllegalStateException("This source has no statistics");
  }

  /** Releases the memory of the points that were provided last. */
  void release() {}

  /** Whether there are points behind the skipped ones; if so, sets the bound. */
  abstract boolean hasMore();

  final void raiseBound(long key) {
    bound = Math.max(bound, key);
  }

  final void provide(KeyedPoints points) {
    loaded = points;
    bound = points.firstKey();
  }
}

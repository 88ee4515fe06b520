package io.sluice.storage.read.series;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.rollup.Bucket;
import io.sluice.storage.rollup.BucketCoder;
import java.util.function.Function;

/**
 * The points of one series in a file that has a rollup, in ascending order. It offers the buckets
 * of the rollup as statistics, and reads the file only for those that cannot be used.
 */
final class RolledUpSource extends SeriesSource {
  private final BucketCoder.Decoder buckets;
  private final DeletedRanges hidden;
  private final Function<TimeRange, SeriesSource> file;

  /** The first bucket that is neither skipped nor part of {@link #stored}; null at the end. */
  private Bucket next;

  /** The points of some buckets before {@link #next}, or null. */
  private SeriesSource stored;

  /** Doubles while no bucket is usable, because each read decodes the pages at its ends again. */
  private long bucketsPerRead = 1;

  private boolean located;

  /** The last value of {@link #stored}, whose points may still be in use; or null. */
  private SeriesSource spent;

  /** Creates a source. {@code file} opens the visible points of a time range. */
  RolledUpSource(
      long rank,
      long bound,
      BucketCoder.Decoder buckets,
      DeletedRanges hidden,
      Function<TimeRange, SeriesSource> file) {
    super(rank, bound);
    this.buckets = buckets;
    this.hidden = hidden;
    this.file = file;
  }

  @Override
  boolean isLocated() {
    return located;
  }

  @Override
  boolean refine() throws StatusException {
    if (!located) {
      located = true;
      advance();
      return hasMore();
    }
    if (stored == null) {
      stored = file.apply(takeBuckets());
    }
    if (!stored.refine()) {
      closeStored();
    } else if (stored.ready()) {
      provide(stored.points());
      return true;
    }
    return hasMore();
  }

  private void closeStored() {
    release();
    spent = stored;
    stored = null;
  }

  @Override
  void release() {
    if (spent != null) {
      spent.release();
      spent = null;
    }
  }

  private TimeRange takeBuckets() {
    TimeRange times = next.times();
    for (long i = 0; i < bucketsPerRead && next != null; i++) {
      times = times.span(next.times());
      advance();
    }
    bucketsPerRead *= 2;
    return times;
  }

  private void advance() {
    do {
      next = buckets.next();
    } while (next != null && hidden.cover(next.times()));
  }

  @Override
  Bucket statistics() {
    if (stored != null) {
      return stored.statistics();
    }
    return located && !hidden.touch(next.times()) ? next : null;
  }

  @Override
  boolean skipUnread() {
    if (stored == null) {
      bucketsPerRead = 1;
      advance();
    } else if (!stored.skipUnread()) {
      closeStored();
    }
    return hasMore();
  }

  @Override
  boolean hasMore() {
    if (stored != null && stored.ready() && !stored.skipTo(stored.points().to())) {
      closeStored();
    }
    if (stored == null && next == null) {
      return false;
    }
    raiseBound(stored == null ? next.times().first() : stored.bound());
    return true;
  }
}

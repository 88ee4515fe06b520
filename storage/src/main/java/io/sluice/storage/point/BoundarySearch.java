package io.sluice.storage.point;

import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.common.value.QualityMarks;
import io.sluice.storage.point.Boundary.Point;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds a {@link Boundary} in one or more sources of points. Of two points with the same timestamp,
 * that of the source which was read first counts. Not thread-safe.
 */
public final class BoundarySearch {
  /** Beyond this number, a bad quality counts although a good one has overwritten it. */
  private static final int GOOD_TIMES_MAX = 1_000;

  private final SeriesKey series;
  private final SeriesKey qualities;
  private final long time;
  private final Set<Long> goodTimes = new HashSet<>();
  private Point value;
  private Point ending;
  private Point quality;
  private Point valueAt;
  private Point qualityAt;

  /** A region or a file. */
  @FunctionalInterface
  public interface Points<E extends Exception> {
    /** Offers the points of a range, the latest first, while the consumer returns true. */
    void descend(SeriesKey series, TimeRange times, Predicate<Point> consumer) throws E;
  }

  /**
   * Prepares the search.
   *
   * @param qualities null if the series has no numeric qualities
   */
  public BoundarySearch(SeriesKey series, SeriesKey qualities, long time) {
    this.series = series;
    this.qualities = qualities;
    this.time = time;
  }

  /** Returns the times at which further points can change the result. */
  public TimeRange wanted() {
    return qualities == null ? wantedValues() : wantedValues().span(wantedQualities());
  }

  private TimeRange wantedValues() {
    return new TimeRange(value == null ? Long.MIN_VALUE : value.time() + 1, time);
  }

  private TimeRange wantedQualities() {
    return new TimeRange(
        quality == null ? Long.MIN_VALUE : Math.min(firstRelevant(), quality.time()), time);
  }

  /** Returns the earliest time at which a quality can be the last one that ends the value. */
  private long firstRelevant() {
    return Math.max(
        value == null ? Long.MIN_VALUE : value.time(),
        ending == null ? Long.MIN_VALUE : ending.time());
  }

  public <E extends Exception> void read(Points<E> points) throws E {
    points.descend(series, wantedValues(), this::takeValue);
    if (qualities != null) {
      points.descend(qualities, wantedQualities(), this::takeQuality);
    }
  }

  /** Reads the points of an earlier boundary, which stand for all points before its time. */
  public void read(Boundary earlier) {
    if (earlier.value() != null && wantedValues().contains(earlier.value().time())) {
      takeValue(earlier.value());
    }
    if (earlier.quality() != null) {
      takeQuality(earlier.quality());
    }
    // It can be a shared quality, which no good quality of the series overwrites.
    if (earlier.ending() != null && (ending == null || ending.time() < earlier.ending().time())) {
      ending = earlier.ending();
    }
  }

  private boolean takeValue(Point point) {
    if (point.time() < time) {
      value = point;
    } else if (valueAt == null) {
      valueAt = point;
    }
    return point.time() == time;
  }

  private boolean takeQuality(Point point) {
    if (point.time() == time) {
      qualityAt = qualityAt == null ? point : qualityAt;
      return true;
    }
    if (quality == null || quality.time() < point.time()) {
      quality = point;
    }
    if (!Quality.isUnknown(point.number()) && !QualityMarks.isLast(point.number())) {
      if (goodTimes.size() < GOOD_TIMES_MAX) {
        goodTimes.add(point.time());
      }
    } else if (!goodTimes.contains(point.time())
        && (ending == null || ending.time() < point.time())) {
      ending = point;
    }
    return point.time() > firstRelevant();
  }

  public Boundary result() {
    boolean ended = value != null && ending != null && ending.time() >= value.time();
    return new Boundary(time, value, ended ? ending : null, quality, valueAt, qualityAt);
  }
}

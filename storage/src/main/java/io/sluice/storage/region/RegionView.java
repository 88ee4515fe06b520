package io.sluice.storage.region;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TagFilter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A region as of one log index, for readers. Files in it are pinned until {@link #close}. Not
 * thread-safe; its parts are immutable.
 */
public interface RegionView extends AutoCloseable {
  /** The last applied index this view shows. */
  long appliedIndex();

  /** Returns whether somebody else holds its parts, so that closing it releases nothing. */
  default boolean isBorrowed() {
    return false;
  }

  /** Series that any of the patterns matches, by path or alias, ordered by key. */
  List<SeriesInfo> series(List<PathPattern> patterns);

  /**
   * Like {@link #series(List)}, for patterns that may match more than fits into memory.
   *
   * @param filter the tag that the series must have; null for any or none
   */
  List<SeriesInfo> listSeries(List<PathPattern> patterns, TagFilter filter, ListingMeter meter)
      throws StatusException;

  Optional<SeriesInfo> series(SeriesKey key);

  /** Returns the number of series of a device, for estimates of memory; 0 if that is unknown. */
  default int seriesCount(String device) {
    return 0;
  }

  /** In-memory points of ranges not yet in a file, oldest range first. */
  List<Memory> memory();

  /** Sealed files that hold points, by ascending end. */
  List<SealedFile> files();

  /**
   * Returns the directory of the region if the view has all its files. Only such a view uses
   * rollups.
   */
  default Optional<Path> directory() {
    return Optional.empty();
  }

  /** Deletions of this series, oldest first. */
  List<Hidden> hidden(SeriesKey key);

  /** Log index of the newest deletion of any series, 0 for none. */
  long lastDeletion();

  /**
   * A deletion. It hides points of log ranges with {@code end < atIndex}.
   *
   * @param range what is hidden
   * @param atIndex log index of the deletion
   * @param route the clusters that it has passed: it hides only points that came the same way;
   *     {@link Route#HERE}: it hides all points
   * @param series whether the series was removed from the schema. Such a deletion covers all times
   *     and then hides points of every route, because any that it spared would reappear in a new
   *     series of the same name. Only versions before 0.3.0 stored one with a limited range.
   * @param marks how far the sources of the deleted points had come
   */
  record Hidden(
      TimeRange range,
      long atIndex,
      Route route,
      boolean series,
      List<SourceProgress.Mark> marks,
      DeletionEffect effect) {
    /** A deletion whose meaning follows from its range. */
    public Hidden(
        TimeRange range,
        long atIndex,
        Route route,
        boolean series,
        List<SourceProgress.Mark> marks) {
      this(range, atIndex, route, series, marks, DeletionEffect.implied(range));
    }

    /** A deletion that concerns no tracked source. */
    public Hidden(TimeRange range, long atIndex, Route route, boolean series) {
      this(range, atIndex, route, series, List.of());
    }

    /** A deletion of points, wherever they came from. */
    public Hidden(TimeRange range, long atIndex) {
      this(range, atIndex, Route.HERE, false);
    }

    /**
     * Returns whether the last deletion of the series had a limited range. It can have left points
     * of another type, which do not belong to the present series.
     *
     * @param deletions those of one series, oldest first
     */
    public static boolean leaveRemnants(List<Hidden> deletions) {
      boolean limited = false;
      for (Hidden deletion : deletions) {
        limited = deletion.series ? !deletion.range.equals(TimeRange.ALL) : limited;
      }
      return limited;
    }

    public Hidden with(DeletionEffect other) {
      return other.equals(effect) ? this : new Hidden(range, atIndex, route, series, marks, other);
    }

    /** Whether it hides points of a range with this end that came by this route. */
    public boolean hides(long end, Route from) {
      return end < atIndex && ((series && range.equals(TimeRange.ALL)) || from.endsWith(route));
    }
  }

  /** A memtable that only views keep on the heap. All of them return equal instances. */
  record Flushed(Object table, long bytes) {}

  /** One memtable, open or being flushed. */
  interface Memory {
    /** Returns a log index below all its rows, as {@link SealedFile#start} does. */
    default long start() {
      return 0;
    }

    /** End of its range; Long.MAX_VALUE while it is open. */
    long end();

    /** How its points came here. */
    default Route route() {
      return Route.HERE;
    }

    /** Rows written, those of equal times counted each. */
    long rows();

    /** Returns whether it may have rows of the device. */
    boolean holds(String device);

    /** Sorted points of one series without duplicates, null when it has none here. */
    PointBatch points(SeriesKey key);

    /** Returns the most points that {@link #points} copies, for estimates of memory. */
    default long copiedPoints(SeriesKey key) {
      return 0;
    }

    /** Returns the memtable if it has been flushed since the view was taken. */
    default Optional<Flushed> flushed() {
      return Optional.empty();
    }

    /** Like {@link #points}, but may omit all points except the latest. */
    default PointBatch lastPoints(SeriesKey key) {
      return points(key);
    }

    /** Like {@link #points}, but may omit the points of the entries up to a log index. */
    default PointBatch pointsAfter(SeriesKey key, long index) {
      return points(key);
    }

    /** Returns a timestamp that no point of the entries after a log index precedes. */
    default long earliestAfter(long index) {
      return Long.MIN_VALUE;
    }

    /** Returns the points of the entries after a log index. */
    default List<SeriesPoints> writtenAfter(long index) {
      return List.of();
    }
  }

  @Override
  void close();
}

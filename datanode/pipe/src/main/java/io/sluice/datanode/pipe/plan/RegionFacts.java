package io.sluice.datanode.pipe.plan;

import io.sluice.common.feature.Feature;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.rows.RowSizes;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimePrecision;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.RegionImage;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * What the {@link Planner} knows of a region. The components must be read in their order, so that
 * the image has every entry to which the others refer.
 *
 * @param durableIndex the end of the last range that is in files
 * @param parts the files and memtables, as of one moment
 * @param rows what the pipe can stream next
 * @param heldStart the start of the next closed range that the pipe has begun to stream
 * @param unsentPoints the points in memory after the pipe's position
 * @param newestTime the latest timestamp in the open range, or Long.MIN_VALUE
 * @param expiredBefore the pipe skips the history of its baseline before this timestamp
 * @param freed what the region can no longer send
 * @param features accepts those that the cluster supports
 */
public record RegionFacts(
    String database,
    long durableIndex,
    Parts parts,
    Optional<Rows> rows,
    OptionalLong heldStart,
    long unsentPoints,
    long newestTime,
    TimePrecision precision,
    RegionImage image,
    Baseline baseline,
    long expiredBefore,
    List<FreedRange> freed,
    Predicate<Feature> features) {

  /**
   * The stored points as of a log index.
   *
   * @param memtables the log ranges of the memtables that have rows
   */
  public record Parts(long index, List<SealedFile> files, List<Memtable> memtables) {
    /** Returns the parts of a view. */
    public static Parts of(RegionView view) {
      return new Parts(
          view.appliedIndex(),
          view.files(),
          view.memory().stream()
              .filter(memory -> memory.rows() > 0)
              .map(memory -> new Memtable(memory.start(), memory.end()))
              .toList());
    }

    /** Returns the index up to which all rows after a position are in files. */
    long flushedTo(long position) {
      return memtables.stream()
          .filter(memtable -> memtable.end() > position)
          .mapToLong(Memtable::start)
          .reduce(index, Math::min);
    }
  }

  /** The log range of a memtable; {@code end} is Long.MAX_VALUE while it is open. */
  public record Memtable(long start, long end) {}

  /**
   * The rows from the pipe's position up to {@code end}.
   *
   * @param closed whether their range is closed, so that a later deletion may hide them
   */
  public record Rows(long end, Route route, boolean closed, List<SeriesPoints> columns) {
    /**
     * Returns whether the filter would pass more than {@code bytes} of this many points, if all are
     * like these.
     */
    boolean exceed(long bytes, long points, PointFilter filter) {
      long own = columns.stream().mapToLong(SeriesPoints::count).sum();
      long share = own >= points ? bytes : (long) ((double) bytes * (double) own / (double) points);
      return RowSizes.mayExceed(columns, share)
          && RowSizes.exceed(
              columns.stream()
                  .filter(column -> filter.includes(SeriesInfo.of(column.series()).key()))
                  .toList(),
              share);
    }
  }

  /** Returns an index at or above that of every entry that these facts reflect. */
  long logEnd() {
    return Math.max(image.index(), durableIndex);
  }

  boolean canDefer() {
    return features.test(Feature.DEFERRED_BACKLOGS);
  }

  boolean canDivide() {
    return features.test(Feature.DIVISIBLE_BACKLOGS);
  }
}

package io.sluice.storage.region.store;

import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A closed range that is not durable yet.
 *
 * @param start the previous range's end
 * @param first log index of its first entry, {@link RegionMemory#NONE} for none
 * @param image the region exactly as of the range's end; its files are those known when it closed
 * @param points the range's memtables, which may be empty
 * @param keptToMs points up to there are always written, whatever the series' deadband
 * @param changes since the previous range's end, in order
 * @param stagedNames files to remove from the staging folder once the range is durable
 * @param fromBackup whether the rows precede a restore of the region
 */
record SealedRange(
    long start,
    long first,
    RegionImage image,
    RangeRows points,
    long keptToMs,
    List<Change> changes,
    List<String> stagedNames,
    boolean fromBackup) {
  long end() {
    return image.index();
  }

  /**
   * Returns the end of the file of one route. It is not below the route's last row, so a pipe that
   * changes from rows to files skips nothing, and no other changeset has the same end.
   */
  long endOf(RangeRows.RouteRows rows) {
    return rows.lastIndex == points.lastIndex() ? pointsEnd() : rows.lastIndex;
  }

  /**
   * Returns the start of the file of one route. A receiver takes a file that starts below its
   * position for a repeat, so the start is as late as possible.
   */
  long startOf(RangeRows.RouteRows rows) {
    return rows.firstIndex - 1;
  }

  /**
   * The log index by which the file of the last points is ordered. Pipes find what to ship next by
   * index, so that no two changesets may have the same one. Therefore it is not always the range's
   * end, which may be that of a loaded file or a deletion of other devices.
   */
  private long pointsEnd() {
    if (fromBackup || changes.stream().anyMatch(Change.DeferralsSet.class::isInstance)) {
      // Any later index of the range may be that of a slice, or belong to the new epoch.
      return points.lastIndex();
    }
    Set<Long> taken = new HashSet<>();
    for (Change change : changes) {
      if (change instanceof Change.FileAdded added) {
        taken.add(added.file().end());
      } else if (change instanceof Change.PointsHidden hidden) {
        taken.add(hidden.hidden().atIndex());
      }
    }
    long end = end();
    while (taken.contains(end)) {
      end--;
    }
    return end;
  }
}

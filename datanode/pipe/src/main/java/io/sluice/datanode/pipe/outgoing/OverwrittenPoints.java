package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.Omissions;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.TimeRuns;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.memtable.TimeOrder;
import io.sluice.sync.sender.port.Wanted;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the points of one repeated changeset that the sender has overwritten since. The receiver
 * may have the newer value already, and could not tell which of the two is newer (ADR 74).
 */
final class OverwrittenPoints {
  private final RegionReader reader;
  private final RegionView later;
  private final boolean repeats;
  private boolean found;

  /** Creates the search for the changeset with this end. */
  OverwrittenPoints(RegionReader reader, RegionView view, long end, Wanted wanted) {
    this.reader = reader;
    this.repeats = wanted.deliveredAfter(end);
    this.later =
        new ViewPart(
            view,
            file -> end < file.end() && wanted.deliveredAfter(file.start()),
            memory -> end < memory.end() && wanted.deliveredAfter(memory.start()));
  }

  /** Returns whether the changeset needs the search at all. */
  boolean possible() {
    return repeats;
  }

  /**
   * Returns whether any point has been found, so that the changeset depends on later log entries.
   */
  boolean found() {
    return found;
  }

  /** Returns the times to omit from a series of the changeset. */
  List<TimeRange> in(
      RegionView changeset, SeriesInfo series, TimeRange times, List<RegionView.Hidden> deletions)
      throws StatusException {
    if (!repeats) {
      return List.of();
    }
    var overwritten = new TimeRuns();
    try (var newer =
        new StoredTimes(
            reader,
            new PartsView(later.files(), later.memory(), key -> deletions),
            series,
            times)) {
      if (newer.isEmpty()) {
        return List.of();
      }
      try (var points = new SeriesWalk(reader, changeset, series, times)) {
        while (points.next()) {
          overwritten.add(points.time(), newer.contradicts(points.time(), points.value()));
        }
      }
    }
    List<TimeRange> runs = overwritten.finish();
    found |= !runs.isEmpty();
    return runs;
  }

  /** Returns streamed rows without the overwritten points. */
  List<SeriesPoints> removeFrom(List<SeriesPoints> columns, Omissions omissions)
      throws StatusException {
    if (!repeats) {
      return columns;
    }
    List<SeriesPoints> rest = new ArrayList<>();
    for (SeriesPoints column : columns) {
      SeriesInfo series = SeriesInfo.of(column.series());
      PointBatch points = TimeOrder.sorted(PointBatch.of(column));
      DeletedRanges.of(
              in(PartsView.of(series, points), series, points.range(), omissions.deletions(series)))
          .leaveOut(points)
          .as(column.series())
          .ifPresent(rest::add);
    }
    return rest;
  }
}

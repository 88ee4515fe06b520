package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.PointFilter;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DeletionAt;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.replica.LocalRegion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Decides how much of a deletion a pipe sends (ADR 39).
 *
 * <p>A new pipe repeats the deletions in the region's history, and so does a restored one. The
 * receiver applies them to everything that this cluster has sent, including points that were
 * written after the deletion and delivered by an earlier pipe. A repeated deletion must therefore
 * spare the times that the new pipe cannot send again. Thread-safe.
 */
final class DeletionScope {
  private final LocalRegion region;
  private final RegionReader reader;

  DeletionScope(LocalRegion region, RegionReader reader) {
    this.region = region;
    this.reader = reader;
  }

  /**
   * Returns the deletion to send. Its range is empty if there is nothing to send.
   *
   * @param view contains the deletion
   * @param filter the points that the pipe sends
   * @param alteredAt the log index of the last change of the selection; 0 for none
   */
  Deletion of(RegionView view, DeletionAt at, Baseline baseline, PointFilter filter, long alteredAt)
      throws IOException {
    Deletion deletion = selectedSeries(at.deletion(), filter);
    if (deletion.devices().isEmpty()) {
      return new Deletion(TimeRange.NONE, false, List.of());
    }
    // An earlier pipe may have sent other times of a deleted series.
    TimeRange times = deletion.series() ? TimeRange.ALL : filter.times();
    // A file expires only after its delivery, so the pipe has passed the deletions before it.
    boolean repeated =
        at.index() <= baseline.certainIndex()
            || at.index() < Math.max(baseline.lastDataIndex(), region.lastExpiredIndex());
    List<SeriesInfo> existing =
        repeated || at.index() < alteredAt ? existingSeries(view, deletion) : List.of();
    if (repeated && !existing.isEmpty()) {
      if (hasDroppedFiles(at.index())) {
        // The timestamps of their points are unknown, so no range is safe to delete.
        return new Deletion(TimeRange.NONE, false, deletion.devices());
      }
      long firstMs = Math.max(baseline.firstUnexpiredTime(), region.expiredPoints().ofAny());
      times = times.intersect(new TimeRange(firstMs, Long.MAX_VALUE));
    }
    // An earlier pipe or selection may have sent the points in these files and memtables.
    long historyEnd = Math.max(baseline.index(), alteredAt);
    ViewPart history =
        new ViewPart(
            view, file -> file.start() < historyEnd, memory -> memory.start() < historyEnd);
    times = withoutUnselectedPoints(history, existing, times, filter.times());
    return new Deletion(
        deletion.range().intersect(times),
        deletion.series() && times.equals(TimeRange.ALL),
        deletion.devices(),
        deletion.effect().within(times));
  }

  /**
   * Returns an old deletion for the points that ALTER PIPE has added. It removes no series, because
   * the backfill sends only the added points again.
   *
   * @param index the log index at which the deletion is repeated
   */
  Deletion forBackfill(
      RegionView view, DeletionAt at, PointFilter added, long index, Baseline baseline)
      throws IOException {
    Deletion points =
        new Deletion(at.deletion().range(), false, at.deletion().devices(), at.deletion().effect());
    Baseline history =
        new Baseline(index, EpochHistory.NONE, index, baseline.firstUnexpiredTime(), false);
    return of(view, new DeletionAt(at.index(), at.route(), points), history, added, 0);
  }

  private static Deletion selectedSeries(Deletion deletion, PointFilter filter) {
    List<Deletion.Device> devices = new ArrayList<>();
    for (Deletion.Device device : deletion.devices()) {
      List<String> selected =
          device.measurements().stream()
              .filter(measurement -> filter.includes(new SeriesKey(device.device(), measurement)))
              .toList();
      if (!selected.isEmpty()) {
        devices.add(new Deletion.Device(device.device(), selected));
      }
    }
    return deletion.with(devices);
  }

  private static List<SeriesInfo> existingSeries(RegionView view, Deletion deletion) {
    List<SeriesInfo> existing = new ArrayList<>();
    for (Deletion.Device device : deletion.devices()) {
      for (String measurement : device.measurements()) {
        view.series(new SeriesKey(device.device(), measurement)).ifPresent(existing::add);
      }
    }
    return existing;
  }

  /**
   * Returns whether files that follow the deletion were removed to free space, or lost. A drop does
   * not record where its files began, so any of them may have had points of the history.
   */
  private boolean hasDroppedFiles(long deletionIndex) {
    return region.image().unsentDrops().stream().anyMatch(drop -> drop.last() > deletionIndex)
        || region.image().removals().ownLosses().anyMatch(loss -> loss.last() > deletionIndex);
  }

  /** Narrows a range until it contains no stored point before or after the selected times. */
  private TimeRange withoutUnselectedPoints(
      RegionView history, List<SeriesInfo> series, TimeRange times, TimeRange selected)
      throws IOException {
    long firstMs = times.first();
    long lastMs = times.last();
    for (SeriesInfo one : series) {
      if (firstMs < selected.first()) {
        OptionalLong before =
            firstTime(history, one, new TimeRange(firstMs, selected.first() - 1), true);
        firstMs = before.isPresent() ? before.getAsLong() + 1 : firstMs;
      }
      if (lastMs > selected.last()) {
        OptionalLong after =
            firstTime(history, one, new TimeRange(selected.last() + 1, lastMs), false);
        lastMs = after.isPresent() ? after.getAsLong() - 1 : lastMs;
      }
    }
    return new TimeRange(firstMs, lastMs);
  }

  /** Returns the first timestamp that a scan in the given direction finds. */
  private OptionalLong firstTime(
      RegionView view, SeriesInfo series, TimeRange times, boolean descending) throws IOException {
    try {
      return reader.firstTime(view, series, times, descending);
    } catch (StatusException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}

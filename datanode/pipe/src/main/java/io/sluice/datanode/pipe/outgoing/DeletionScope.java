package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DeletionAt;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.replica.LocalRegion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Decides how much of a deletion a pipe sends (ADR 39).
 *
 * <p>A new pipe repeats the deletions in the region's history. The receiver applies them to
 * everything that this cluster has sent, including points that were written after the deletion and
 * delivered by an earlier pipe. A repeated deletion must therefore spare the times that the new
 * pipe cannot send again. Thread-safe.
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
   * @param startTimeMs the pipe's start time
   */
  Deletion of(RegionView view, DeletionAt at, Baseline baseline, long startTimeMs)
      throws IOException {
    Deletion deletion = at.deletion();
    // An earlier pipe may have sent other times of a deleted series.
    long firstMs = deletion.series() ? Long.MIN_VALUE : startTimeMs;
    List<SeriesInfo> existing =
        at.index() < baseline.lastDataIndex() ? existingSeries(view, deletion) : List.of();
    if (!existing.isEmpty()) {
      if (hasDroppedFiles(at.index(), baseline)) {
        // The timestamps of their points are unknown, so no range is safe to delete.
        return new Deletion(TimeRange.NONE, false, deletion.devices());
      }
      firstMs = Math.max(firstMs, Math.max(baseline.firstUnexpiredMs(), region.expiredBeforeMs()));
      firstMs = firstAfterUnselectedPoints(view, existing, baseline, firstMs, startTimeMs);
    }
    return new Deletion(
        deletion.range().intersect(new TimeRange(firstMs, Long.MAX_VALUE)),
        deletion.series() && firstMs == Long.MIN_VALUE,
        deletion.devices());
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

  /** Returns whether files of the history that follow the deletion were removed to free space. */
  private boolean hasDroppedFiles(long deletionIndex, Baseline baseline) {
    return region.image().unsentDrops().stream()
        .anyMatch(drop -> drop.after() < baseline.index() && drop.last() > deletionIndex);
  }

  /** Raises {@code firstMs} above the history's points that precede the pipe's start time. */
  private long firstAfterUnselectedPoints(
      RegionView view, List<SeriesInfo> series, Baseline baseline, long firstMs, long startTimeMs)
      throws IOException {
    ViewPart history = new ViewPart(view, file -> file.start() < baseline.index(), false);
    long raisedMs = firstMs;
    for (int i = 0; i < series.size() && raisedMs < startTimeMs; i++) {
      SeriesInfo one = series.get(i);
      TimeRange times = new TimeRange(raisedMs, startTimeMs - 1);
      ScanRequest lastPoint =
          new ScanRequest(List.of(one.key()), List.of(one.spec().type()), times, true, 1);
      try (RowBlocks rows = reader.scan(history, lastPoint)) {
        TsBlock block = rows.next();
        raisedMs = block == null ? raisedMs : block.getTimeByIndex(0) + 1;
      } catch (StatusException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
    return raisedMs;
  }
}

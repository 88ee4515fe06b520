package io.sluice.datanode.restore;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TimeRuns;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.region.SealedFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the points of a file at whose times a region already has a value. Used once. */
final class PresentPoints {
  /** Limits the memory of a comparison. */
  private static final int RUNS_MAX = 500_000;

  /** So many series are tested for any point together. Usually none of them has one. */
  private static final int PROBED_SERIES_MAX = 64;

  private final RegionAccess region;
  private final RegionReader reader;
  private final SealedFile file;
  private final Map<SeriesKey, List<TimeRange>> runs = new HashMap<>();
  private long runCount;
  private long count;

  /** A series as the file stores it, and as the region defines it. */
  record Pair(SeriesInfo stored, SeriesInfo here) {}

  PresentPoints(RegionAccess region, RegionReader reader, SealedFile file) {
    this.region = region;
    this.reader = reader;
    this.file = file;
  }

  /** Compares series of one device, and returns false if the result is too large. */
  boolean compare(List<Pair> series, TimeRange times) throws StatusException {
    try {
      return compareInGroups(series, times);
    } catch (StatusException e) {
      throw new StatusException(
          e.code(),
          "Cannot read the present points: "
              + e.getMessage()
              + ". If SCRUB REGIONS cannot repair a file, run REPAIR REGIONS FORCE first.",
          e);
    }
  }

  private boolean compareInGroups(List<Pair> series, TimeRange times) throws StatusException {
    for (int from = 0; from < series.size(); from += PROBED_SERIES_MAX) {
      List<Pair> some = series.subList(from, Math.min(series.size(), from + PROBED_SERIES_MAX));
      if (hasAny(some, times)) {
        for (Pair one : some) {
          if (!compare(one, times)) {
            return false;
          }
        }
      }
    }
    return true;
  }

  private boolean hasAny(List<Pair> series, TimeRange times) throws StatusException {
    try (RowBlocks rows = region.scan(request(series, times, 1))) {
      return rows.next() != null;
    }
  }

  private static ScanRequest request(List<Pair> series, TimeRange times, long limitRows) {
    return new ScanRequest(
        series.stream().map(one -> one.here().key()).toList(),
        series.stream().map(one -> one.here().spec().type()).toList(),
        times,
        false,
        limitRows);
  }

  private boolean compare(Pair series, TimeRange times) throws StatusException {
    var present = new TimeRuns();
    try (var restored = new SeriesWalk(reader, PartsView.of(file), series.stored(), times);
        var existing = new SeriesWalk(region.scan(request(List.of(series), times, 0)))) {
      boolean previous = false;
      while (restored.next() && runCount <= RUNS_MAX) {
        boolean found = existing.valueAt(restored.time()) != null;
        present.add(restored.time(), found);
        count += found ? 1 : 0;
        runCount += found && !previous ? 1 : 0;
        previous = found;
      }
    }
    runs.put(series.here().key(), present.finish());
    return runCount <= RUNS_MAX;
  }

  /** Returns ranges that contain the present points of a series, and no other point of the file. */
  List<TimeRange> of(SeriesKey series) {
    return runs.getOrDefault(series, List.of());
  }

  long count() {
    return count;
  }
}

package io.sluice.datanode.management;

import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Finds the time from which this node still stores all points of the databases that a pipe selects.
 * Not thread-safe.
 */
final class ReportedHistory {
  private static final long INTERVAL_MS = 10_000;

  private final LocalRegions regions;
  private final Map<PipeSelection, OptionalLong> starts = new HashMap<>();
  private long dueAtMs = Long.MIN_VALUE;

  ReportedHistory(LocalRegions regions) {
    this.regions = regions;
  }

  OptionalLong start(PipeSelection selection, long nowMs) {
    if (nowMs >= dueAtMs) {
      dueAtMs = nowMs + INTERVAL_MS;
      starts.clear();
    }
    return starts.computeIfAbsent(selection, this::measure);
  }

  private OptionalLong measure(PipeSelection selection) {
    List<LocalRegion> selected =
        regions.all().stream()
            .filter(
                region ->
                    !region.image().dropped() && selection.overlapsDatabase(region.database()))
            .toList();
    OptionalLong oldest = selected.stream().flatMapToLong(ReportedHistory::firstTimes).min();
    return LongStream.concat(
            oldest.stream(), selected.stream().flatMapToLong(ReportedHistory::cutoffs))
        .max();
  }

  private static LongStream firstTimes(LocalRegion region) {
    return LongStream.concat(
        region.memoryRows().firstTimeAfter(region.durableIndex()).stream(),
        region.image().files().stream().mapToLong(file -> file.times().first()));
  }

  /** Returns a timestamp after each removal that is known. */
  private static LongStream cutoffs(LocalRegion region) {
    LongStream drops =
        region.image().unsentDrops().stream()
            .map(UnsentDrop::times)
            .filter(times -> !times.empty())
            .mapToLong(times -> TimeRange.after(times.last()).first());
    try {
      return LongStream.concat(drops, LongStream.of(region.expiredPoints().ofAny()))
          .filter(time -> time != Long.MIN_VALUE && time != Long.MAX_VALUE);
    } catch (IOException unreadable) {
      return drops;
    }
  }
}

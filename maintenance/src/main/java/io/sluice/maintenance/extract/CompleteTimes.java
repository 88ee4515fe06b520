package io.sluice.maintenance.extract;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.SourceHorizon;
import io.sluice.storage.region.image.KnownTimes;
import io.sluice.storage.region.image.RegionImage;
import java.util.List;

/** Finds the times of which a region of a backup has all points (ADR 138). Not thread-safe. */
final class CompleteTimes {
  private final KnownTimes known;
  private final TimePrecision precision;
  private final long backupMs;
  private final TimeSet freed;
  private final Removals removals;

  CompleteTimes(RegionImage image, TimePrecision precision, long backupMs) {
    this.known = new KnownTimes(image, precision);
    this.precision = precision;
    this.backupMs = backupMs;
    this.removals = image.removals();
    this.freed = new TimeSet(removals.freed().stream().map(FreedRange::times).toList());
  }

  /** Returns those of a series within a range. */
  TimeSet of(SeriesKey series, TimeRange times) {
    List<SourceHorizon> senders = known.sendersOf(series.device());
    long deliveredMs =
        senders.stream()
            .filter(sender -> known.selects(sender, series))
            .mapToLong(sender -> sender.completeUntilMs(series.path()))
            .max()
            .orElse(senders.isEmpty() ? backupMs : Long.MIN_VALUE);
    long last = precision.fromMs(Math.min(deliveredMs, backupMs));
    return TimeSet.of(times.intersect(new TimeRange(Long.MIN_VALUE, last)))
        .minus(freed)
        .minus(removals.outagesOf(series).times())
        .minus(known.lost(series));
  }
}

package io.sluice.storage.region.image;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.SyncBytes;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.Recovery;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.RemovedOutages;
import io.sluice.storage.region.SourceHorizon;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the image of a region says about the completeness of its series (ADR 127 and 138). Reads no
 * points. Not thread-safe.
 */
public final class KnownTimes {
  private final RegionImage image;
  private final TimePrecision precision;
  private final TimeSet holes;
  private final Map<List<PathPattern>, Predicate<String>> selections = new HashMap<>();

  public KnownTimes(RegionImage image, TimePrecision precision) {
    this.image = image;
    this.precision = precision;
    this.holes = timesOf(Holes.of(image, precision));
  }

  private static TimeSet timesOf(List<FreedRange> ranges) {
    return new TimeSet(ranges.stream().map(FreedRange::times).toList());
  }

  /** Keeps only what is lost now, so that the entry cannot hide a later loss. */
  static List<Change> decide(RegionImage image, long index, LogEntry.RecoverTimes copy) {
    var known = new KnownTimes(image, copy.precision());
    Map<SeriesKey, TimeSet> recovered = new HashMap<>();
    copy.series().forEach(one -> recovered.put(one, known.lost(one).intersect(copy.times())));
    recovered.values().removeIf(TimeSet::isEmpty);
    TimeSet times =
        recovered.values().stream()
            .distinct()
            .reduce(TimeSet.EMPTY, TimeSet::union)
            .latest(SyncBytes.RANGES_MAX);
    List<Change> changes = new ArrayList<>();
    if (!times.isEmpty()) {
      changes.add(new Change.TimesRecovered(new Recovery(index, recovered.keySet(), times)));
    }
    Map<SeriesKey, RemovedOutages> outages = new HashMap<>(image.removals().outages());
    outages.keySet().retainAll(Set.copyOf(copy.series()));
    outages.replaceAll((series, removed) -> removed.without(copy.times()));
    if (!outages.isEmpty()) {
      changes.add(new Change.RemovalsRecorded(Removals.NONE.withOutages(outages)));
    }
    return changes;
  }

  /** Returns the senders that have written to a device and have reported. */
  public List<SourceHorizon> sendersOf(String device) {
    DeviceSchema schema = image.schema().get(device);
    return schema == null || image.horizons().all().isEmpty()
        ? List.of()
        : schema.origins().stream()
            .sorted()
            .flatMap(origin -> image.horizons().of(origin, device).stream())
            .toList();
  }

  public boolean selects(SourceHorizon sender, SeriesKey series) {
    return sender.slots().stream()
        .allMatch(
            slot ->
                selections
                    .computeIfAbsent(slot.selection(), KnownTimes::matcher)
                    .test(series.path()));
  }

  private static Predicate<String> matcher(List<PathPattern> patterns) {
    return new PipeSelection(patterns, TimeRange.ALL).withGaps().series()::matches;
  }

  /** Returns the timestamps at which a series may lack points that no pipe will bring. */
  public TimeSet lost(SeriesKey series) {
    return unrecovered(series, holes.union(reported(series)));
  }

  /** Returns the part of {@link #lost} that the senders have reported. */
  public TimeSet lostBySenders(SeriesKey series) {
    return unrecovered(series, reported(series));
  }

  private TimeSet reported(SeriesKey series) {
    return new TimeSet(
        sendersOf(series.device()).stream()
            .filter(sender -> !sender.lost().isEmpty())
            .flatMap(sender -> sender.lost().of(series.path()).ranges().stream())
            .map(ms -> new TimeRange(precision.fromMs(ms.first()), lastOf(ms.last())))
            .toList());
  }

  private long lastOf(long ms) {
    return ms == Long.MAX_VALUE ? ms : precision.fromMs(ms + 1) - 1;
  }

  private TimeSet unrecovered(SeriesKey series, TimeSet lost) {
    return lost.isEmpty()
        ? lost
        : recoveriesOf(series).map(Recovery::times).reduce(lost, TimeSet::minus);
  }

  /** Returns the times of a series that a recovery after a log index may have changed. */
  public TimeRange recoveredAfter(long index, SeriesKey series) {
    return recoveriesOf(series)
        .filter(one -> one.index() > index)
        .map(one -> new TimeRange(one.times().span().first(), Long.MAX_VALUE))
        .reduce(TimeRange.NONE, TimeRange::span);
  }

  private Stream<Recovery> recoveriesOf(SeriesKey series) {
    return image.horizons().recoveries().stream().filter(one -> one.series().contains(series));
  }
}

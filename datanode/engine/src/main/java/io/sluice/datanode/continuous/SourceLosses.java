package io.sluice.datanode.continuous;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.continuous.ResultState;
import io.sluice.common.continuous.SkippedWindows.Cause;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.ImplausibleTimes;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.common.time.TimeSet;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.datanode.continuous.core.Loss;
import io.sluice.datanode.continuous.core.SourceFacts;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.query.plan.SenderHorizons;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.change.RemovalHistory;
import io.sluice.storage.change.SeriesHorizon;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.DeletionEffect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates the records of regions and the TTLs into the losses of each series. Not thread-safe.
 */
final class SourceLosses implements SourceFacts {

  private final ClusterRegions regions;
  private final SelectedSeries series;
  private final RegionHistories histories;
  private final KnownRegions known;
  private final List<Loss.Restored> restores;
  private final long now;
  private final SourceRows rows;
  private final Map<UUID, LogPosition> positions;

  /** Null until it is needed. */
  private Map<SeriesKey, SeriesHorizon> horizons;

  /** The series that no longer exist, by measurement. */
  private final Map<String, List<Departure>> departures = new HashMap<>();

  private record Departure(List<String> path, Loss.Reset reset) {}

  /** Reads the facts of a run whose range ends at {@code toMs}. */
  SourceLosses(
      RunContext context,
      List<PathPattern> patterns,
      Sources sources,
      KnownRegions known,
      QueryProgress before,
      long toMs)
      throws StatusException {
    this.regions = context.regions();
    this.series = sources.series();
    this.known = known;
    this.positions = before.positions();
    // The series that record gaps are in the same regions, but do not match the patterns.
    List<PathPattern> deleted = series.gaps() == null ? patterns : List.of(PathPattern.ALL);
    this.histories = new RegionHistories(regions, deleted, before.positions());
    this.rows = new SourceRows(series, context.isUpgraded(before));
    if (context.isUpgraded(before)) {
      histories.include(patterns);
    }
    this.restores =
        before.lostAt(toMs).stream()
            .map(TimeScale.fromMs(regions.precision())::toFine)
            .map(Loss.Restored::new)
            .toList();
    this.now = regions.precision().fromMs(toMs);
    known.add(histories);
    histories
        .all()
        .forEach(
            (region, history) ->
                history
                    .deletions()
                    .forEach(
                        (key, deletions) -> {
                          if (series.source(key) == null
                              && !sources.isExcluded().test(key.path())) {
                            addDeparture(region, key, deletions);
                          }
                        }));
  }

  private void addDeparture(UUID region, SeriesKey key, List<RemovalHistory.Entry> deletions) {
    if (deletions.stream().noneMatch(RemovalHistory.Entry::series)) {
      return; // It exists, but the user of the query may not read it.
    }
    deletions.stream()
        .filter(one -> !isCorrection(one))
        .forEach(
            one ->
                departures
                    .computeIfAbsent(key.measurement(), absent -> new ArrayList<>())
                    .add(
                        new Departure(
                            PathPattern.split(key.path()), reset(region, one, TimeSet.EMPTY))));
  }

  /** Applies the TTL as of this moment. */
  @Override
  public List<Loss> losses(SeriesKey key) {
    SelectedSeries.Found found = series.source(key);
    UUID region = found.region().id();
    List<Loss> losses = new ArrayList<>(restores);
    losses.add(
        expiry(
            key.device(),
            histories.of(region).map(RemovalHistory::expired).orElse(ExpiredPoints.NONE)));
    histories
        .of(region)
        .ifPresent(
            history ->
                history
                    .drops()
                    .forEach(
                        drop ->
                            losses.add(
                                new Loss.Removed(
                                    drop.kind() == DeletionEffect.Kind.CLEANUP
                                        ? Cause.DROPPED
                                        : Cause.LEFT_OUT,
                                    pastRows(drop)))));
    for (RemovalHistory.Entry deletion : deletionsOf(key)) {
      DeletionEffect effect = deletion.effect();
      // A cleanup of an earlier version with a limit in the future would stop the query.
      if (effect.kind() == DeletionEffect.Kind.CLEANUP
          && (effect.isDated() || effect.rows().last() < now)) {
        losses.add(new Loss.Removed(Cause.CLEANED_UP, pastRows(effect)));
      } else if (!isCorrection(deletion)) {
        losses.add(reset(region, deletion, corrections(key, deletion.index())));
      }
    }
    known.departed().stream()
        .filter(one -> key.path().startsWith(one.database() + "."))
        .forEach(one -> losses.add(reset(one, corrections(key))));
    losses.removeIf(loss -> loss.rows().empty());
    return losses;
  }

  private Loss expiry(String device, ExpiredPoints expired) {
    TimeRange hidden = TimeRange.before(regions.firstShownTime(device));
    long removedBefore = expired.ofDevice(device);
    if (removedBefore == Long.MIN_VALUE) {
      return new Loss.Hidden(hidden);
    }
    return new Loss.Removed(
        Cause.EXPIRED,
        removedBefore == Long.MAX_VALUE ? hidden : hidden.span(TimeRange.before(removedBefore)));
  }

  /** Rows that were in the future when they were deleted are in no result. */
  private TimeRange pastRows(DeletionEffect effect) {
    return effect.rows().intersect(TimeRange.before(timeOf(effect)));
  }

  private long timeOf(DeletionEffect effect) {
    return effect.isDated() && effect.atMs() >= ImplausibleTimes.CLOCK_SET_MS
        ? regions.precision().fromMs(effect.atMs())
        : Long.MAX_VALUE;
  }

  private Loss.Reset reset(UUID region, RemovalHistory.Entry deletion, TimeSet correctedSince) {
    return new Loss.Reset(
        deletion.effect().rows(),
        timeOf(deletion.effect()),
        known.precedesQuery(region, deletion.index()),
        correctedSince);
  }

  private static Loss.Reset reset(ResultState.Departed database, TimeSet correctedSince) {
    return new Loss.Reset(
        database.rows(), database.until(), /* beforeQuery= */ false, correctedSince);
  }

  @Override
  public TimeRange completed(SeriesKey key) throws StatusException {
    if (horizons == null) {
      horizons = SenderHorizons.of(regions, series.all(), positions);
    }
    var shown = new TimeRange(regions.firstShownTime(key.device()), Long.MAX_VALUE);
    return horizons.get(key).advanced().intersect(shown);
  }

  @Override
  public List<Loss.Reset> departures(PathPattern group) {
    Stream<Departure> candidates =
        group.lastNode().equals("*")
            ? departures.values().stream().flatMap(List::stream)
            : departures.getOrDefault(group.lastNode(), List.of()).stream();
    return Stream.concat(
            candidates.filter(one -> group.matches(one.path())).map(Departure::reset),
            known.departed().stream()
                .filter(one -> group.couldMatchBelow(PathPattern.split(one.database())))
                .map(one -> reset(one, TimeSet.EMPTY)))
        .distinct()
        .toList();
  }

  @Override
  public Rows rows() {
    return rows;
  }

  @Override
  public TimeSet corrections(SeriesKey key) {
    return corrections(key, 0);
  }

  private TimeSet corrections(SeriesKey key, long afterIndex) {
    return new TimeSet(
        deletionsOf(key).stream()
            .filter(one -> isCorrection(one) && one.index() > afterIndex)
            .map(one -> one.effect().rows())
            .toList());
  }

  private List<RemovalHistory.Entry> deletionsOf(SeriesKey key) {
    return histories
        .of(series.source(key).region().id())
        .map(history -> history.deletions().get(key))
        .orElse(List.of());
  }

  private static boolean isCorrection(RemovalHistory.Entry deletion) {
    return deletion.effect().kind() == DeletionEffect.Kind.CORRECTION;
  }

  /** Returns the regions that can have series of the query. */
  Set<UUID> regions() {
    return histories.all().keySet();
  }

  /** Learns of the deletions that have happened while the rows of some series were read. */
  void refresh(List<SelectedSeries.Found> read) throws StatusException {
    rows.forget();
    histories.refresh(
        series.withGaps(read).stream().map(one -> one.region().id()).collect(Collectors.toSet())
            ::contains);
  }
}

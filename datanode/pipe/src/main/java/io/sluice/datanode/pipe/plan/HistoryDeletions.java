package io.sluice.datanode.pipe.plan;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.RegionView.Hidden;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which deletions apply to the history that one step sends (ADR 12).
 *
 * <p>A pipe without SyncDelOp owes its receiver each point from the moment at which it selects it.
 * A later deletion therefore spares the points that a backfill adds, and those that were omitted
 * for a quarantined series. It applies to all others, because the receiver has got them before.
 */
final class HistoryDeletions {
  private final Outlook outlook;
  private final long stepIndex;

  /** Those up to the step, in log order. */
  private final List<Backfill> backfills;

  private record Backfill(long index, long switchIndex, PointFilter added) {}

  HistoryDeletions(Outlook outlook, long stepIndex) {
    this.outlook = outlook;
    this.stepIndex = stepIndex;
    SelectionHistory selections = outlook.selections;
    this.backfills =
        selections.steps().stream()
            .filter(step -> step.index() <= stepIndex && !step.isSwitch() && !step.isDeletion())
            .map(
                step ->
                    new Backfill(
                        step.index(), selections.switchOf(step), selections.filterOf(step)))
            .toList();
  }

  /** Returns whether the step may have points that queries no longer return. */
  boolean sparesAny() {
    long lastDeletion = outlook.image.lastDeletion();
    return lastDeletion > outlook.deletedUpTo()
        && (lastDeletion > backfillSwitch()
            || outlook
                .quarantined
                .all()
                .filter(series -> series.rejoinIndex() == stepIndex)
                .anyMatch(
                    series -> !ofReleased(series).equals(upTo(series.key(), Long.MAX_VALUE))));
  }

  /** Returns the deletions that apply to a series. */
  List<Hidden> of(SeriesKey key) {
    return outlook
        .quarantined
        .find(key)
        .filter(series -> series.rejoinIndex() == stepIndex)
        .map(this::ofReleased)
        .orElseGet(() -> upTo(key, Math.max(outlook.deletedUpTo(), backfillSwitch())));
  }

  /** Returns the index at which the step's points were selected if it is a backfill. */
  private long backfillSwitch() {
    return backfills.stream()
        .filter(backfill -> backfill.index == stepIndex)
        .mapToLong(Backfill::switchIndex)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  private List<Hidden> ofReleased(QuarantinedSeries series) {
    long deletedUpTo = series.deletedUpTo(outlook.deletedUpTo());
    return upTo(series.key(), Long.MAX_VALUE).stream()
        .flatMap(one -> one.atIndex() <= deletedUpTo ? Stream.of(one) : ofDelivered(one, series))
        .toList();
  }

  /** Narrows a deletion to the points that were sent before the series was omitted. */
  private Stream<Hidden> ofDelivered(Hidden deletion, QuarantinedSeries series) {
    List<TimeRange> omitted =
        backfills.stream()
            .filter(
                backfill ->
                    backfill.index >= series.sinceIndex()
                        && backfill.switchIndex < deletion.atIndex()
                        && backfill.added.includes(series.key()))
            .map(backfill -> backfill.added.times())
            .toList();
    long index = Math.min(deletion.atIndex(), series.sinceIndex());
    return DeletedRanges.of(omitted).spared(deletion.range()).stream()
        .map(
            times ->
                new Hidden(
                    times,
                    index,
                    deletion.route(),
                    deletion.series(),
                    deletion.marks(),
                    deletion.effect()));
  }

  private List<Hidden> upTo(SeriesKey key, long index) {
    return Omissions.deletionsUpTo(outlook.image, key, index);
  }
}

package io.sluice.datanode.pipe.plan;

import io.sluice.common.feature.Feature;
import io.sluice.common.value.Quality;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.defer.Gap;
import io.sluice.storage.region.defer.PriorityClass;
import io.sluice.storage.region.defer.Slice;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps {@code @sequence} from overtaking a backlog, because a receiver takes each of its points as
 * proof that the earlier values have arrived (ADR 75).
 *
 * <p>While a gap is unfinished, an open gap of {@link PriorityClass#PROGRESS} takes these series.
 * It sends a file only after the other gaps have.
 */
record ProgressRules(Outlook outlook) {
  /** Returns the entry that opens or ends the gap, if one is due. */
  Optional<Deferral> change() {
    List<Gap> open = ownGaps().filter(gap -> gap.upTo() == Gap.OPEN).toList();
    OptionalLong doneTo = outlook.deferrals.backlogDoneTo();
    if (doneTo.isEmpty()) {
      return open.isEmpty() ? Optional.empty() : Optional.of(new Deferral.Resume());
    }
    long from = Math.min(outlook.position, doneTo.getAsLong());
    return open.stream().noneMatch(gap -> gap.after() <= from) && sendsProgress()
        ? Optional.of(outlook.defer(List.of(PriorityClass.PROGRESS), /* keepsBulkOpen= */ false))
        : Optional.empty();
  }

  private boolean sendsProgress() {
    PointFilter selected = outlook.selections.filterAt(Long.MAX_VALUE);
    return outlook.facts.features().test(Feature.HELD_VALUES)
        && outlook.image.schema().values().stream()
            .filter(device -> device.spec(Quality.SEQUENCE) != null)
            .anyMatch(
                device -> selected.includes(new SeriesKey(device.device(), Quality.SEQUENCE)));
  }

  /** Returns whether the other gaps have logged all their slices of a file. */
  boolean mayFollow(Slice.FileRange file) {
    return file.end() <= outlook.deferrals.backlogDoneTo().orElse(Long.MAX_VALUE);
  }

  /** Returns the series that a slice of a gap sends. */
  Predicate<SeriesKey> seriesOf(Gap gap, Slice slice) {
    boolean taken =
        !gap.series().isProgress()
            && ownGaps().anyMatch(own -> own.after() <= slice.doneTo() && gap.upTo() <= own.upTo());
    return key -> gap.series().includes(key) && !(taken && PriorityClass.PROGRESS.includes(key));
  }

  private Stream<Gap> ownGaps() {
    return outlook.deferrals.gaps().stream().filter(gap -> gap.series().isProgress());
  }
}

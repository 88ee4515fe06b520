package io.sluice.storage.region;

import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The points that a region may remove from its delivered files.
 *
 * @param kept series that stay although they are selected
 */
public record FreeablePoints(PipeSelection selection, Set<SeriesKey> kept) {
  public FreeablePoints {
    kept = Set.copyOf(kept);
  }

  public TimeRange times() {
    return selection.times();
  }

  /** Returns a test for the series. Keep it for repeated use. */
  public Predicate<SeriesKey> series() {
    PatternSet selected = selection.series();
    return key -> !kept.contains(key) && selected.matches(key.path());
  }

  public FreeablePoints within(TimeRange times) {
    return new FreeablePoints(
        new PipeSelection(selection.patterns(), times().intersect(times)), kept);
  }

  /** Returns whether these are all points of a file, as far as that is known without reading it. */
  public boolean includeAllOf(SealedFile file) {
    return kept.isEmpty()
        && selection.patterns().equals(PipeSelection.ALL.patterns())
        && times().contains(file.times());
  }
}

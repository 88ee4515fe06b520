package io.sluice.storage.region;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The points that a region may remove from its delivered files.
 *
 * @param kept series that stay although they are selected. The set must be immutable. It is not
 *     copied, because it can have most of a region's series.
 */
public record FreeablePoints(PipeSelection selection, Set<SeriesKey> kept) {
  private static final int FEW_KEPT = 1_000;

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

  /** Returns the same points of a file with these series, naming as few series as possible. */
  public FreeablePoints in(List<SeriesKey> ofFile) {
    List<SeriesKey> staying = ofFile.stream().filter(kept::contains).toList();
    if (staying.size() <= Math.max(FEW_KEPT, ofFile.size() / 2)) {
      return new FreeablePoints(selection, new HashSet<>(staying));
    }
    List<PathPattern> going =
        ofFile.stream().filter(series()).map(key -> PathPattern.parse(key.path())).toList();
    return new FreeablePoints(new PipeSelection(going, times()), Set.of());
  }

  /** Returns whether these are all points of a file, as far as that is known without reading it. */
  public boolean includeAllOf(SealedFile file) {
    return kept.isEmpty()
        && selection.patterns().equals(PipeSelection.ALL.patterns())
        && times().contains(file.times());
  }
}

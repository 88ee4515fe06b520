package io.sluice.datanode.pipe;

import io.sluice.common.path.PatternSet;
import io.sluice.common.value.Quality;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds a series that a pipe sends without the series that record its gaps. At the receiver, its
 * values would seem to hold through these gaps.
 */
final class UnselectedGaps {
  private final PatternSet selected;

  /** The paths of the {@code @online} series that are not selected. */
  private final Set<String> unselected;

  /** The paths of a selected series and of one that should be selected with it. */
  record Omission(String series, String omitted) {}

  /** Creates a search, given the devices that have an {@code @online}. */
  UnselectedGaps(PatternSet selected, Collection<String> sources) {
    this.selected = selected;
    this.unselected =
        sources.stream()
            .map(device -> device + "." + Quality.ONLINE)
            .filter(path -> !selected.matches(path))
            .collect(Collectors.toSet());
  }

  Optional<Omission> in(String device, Set<String> measurements) {
    // The outermost one concerns the most series.
    Optional<String> online =
        Quality.pathsAbove(device, Quality.ONLINE)
            .filter(unselected::contains)
            .reduce((inner, outer) -> outer);
    for (String measurement : measurements) {
      String quality = Quality.measurementOf(measurement);
      String path = device + "." + measurement;
      if ((online.isPresent() || measurements.contains(quality))
          && !Quality.isReserved(measurement)
          && selected.matches(path)) {
        Optional<String> omitted =
            measurements.contains(quality) && !selected.matches(device + "." + quality)
                ? Optional.of(device + "." + quality)
                : online;
        if (omitted.isPresent()) {
          return Optional.of(new Omission(path, omitted.get()));
        }
      }
    }
    return Optional.empty();
  }
}

package io.sluice.datanode.pipe;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.value.Quality;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds a series that a pipe sends without the series that record its gaps. At the receiver, its
 * values would seem to hold through these gaps.
 */
final class UnselectedGaps {
  private final PatternSet selected;

  /** The devices whose {@code @online} is not selected. */
  private final Set<String> sources;

  /** The paths of a selected series and of one that should be selected with it. */
  record Omission(String series, String omitted) {}

  /** Creates a search, given the devices that have an {@code @online}. */
  UnselectedGaps(PatternSet selected, Collection<String> sources) {
    this.selected = selected;
    this.sources =
        sources.stream()
            .filter(device -> !selected.matches(device + "." + Quality.ONLINE))
            .collect(Collectors.toSet());
  }

  Optional<Omission> in(String device, Set<String> measurements) {
    Optional<String> online = onlineAbove(device);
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

  private Optional<String> onlineAbove(String device) {
    List<String> nodes = PathPattern.split(device);
    return IntStream.rangeClosed(2, nodes.size())
        .mapToObj(size -> String.join(".", nodes.subList(0, size)))
        .filter(sources::contains)
        .map(source -> source + "." + Quality.ONLINE)
        .findFirst();
  }
}

package io.sluice.common.value;

import io.sluice.common.path.PathPattern;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the series that record when others are unknown, from their patterns alone (ADR 129). */
public final class GapPatterns {
  private GapPatterns() {}

  /**
   * Returns what must be added to some patterns, so that they also match the qualities of their
   * series, and those of {@link Quality#OF_SOURCES} at and above their possible devices.
   */
  public static List<PathPattern> of(List<PathPattern> patterns) {
    Set<PathPattern> added = new LinkedHashSet<>();
    for (PathPattern pattern : patterns) {
      if (!Quality.isReserved(pattern.lastNode())) {
        Stream.concat(Stream.of(qualitiesOf(pattern)), sourcesOf(pattern))
            .filter(other -> !pattern.includes(other))
            .forEach(added::add);
      }
    }
    patterns.forEach(added::remove);
    return List.copyOf(added);
  }

  private static PathPattern qualitiesOf(PathPattern pattern) {
    String name = pattern.lastNode();
    return name.endsWith("*") ? pattern : pattern.sibling(Quality.measurementOf(name));
  }

  /** Returns the patterns of {@link Quality#OF_SOURCES} at and above the devices of a pattern. */
  public static Stream<PathPattern> sourcesOf(PathPattern pattern) {
    return IntStream.range(2, pattern.nodes().size())
        .mapToObj(pattern::prefix)
        .flatMap(level -> Quality.OF_SOURCES.stream().map(level::child));
  }
}

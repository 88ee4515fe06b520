package io.sluice.common.continuous;

import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimePrecision;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Finds the continuous queries of 0.6.0 that an operator should review. A ConfigNode has their
 * texts but no parser, so it finds the implementation with {@link java.util.ServiceLoader}.
 */
@FunctionalInterface
public interface QueryReview {
  /**
   * A cause to review a query.
   *
   * @param query its name, or empty if its statement is invalid
   * @param text the reason and the step
   */
  record Finding(String query, String text) {}

  /** Reviews a stored statement, or the value of the setting {@code continuous_queries}. */
  List<Finding> of(String stored, TimePrecision precision);

  /** Returns the reason and the step if a pattern has a wildcard within a name. */
  static Optional<String> ofPatterns(Collection<PathPattern> patterns) {
    return patterns.stream()
        .flatMap(pattern -> pattern.nodes().stream())
        .filter(node -> !node.startsWith("`") && node.contains("*") && !node.matches("\\*+"))
        .findFirst()
        .map(
            node ->
                "The wildcard %s now also matches names in backquotes, such as those with a blank. If it should not select these series, name the paths instead."
                    .formatted(node));
  }
}

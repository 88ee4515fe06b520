package io.sluice.datanode.range;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.SelectedSeries.Found;
import io.sluice.datanode.routing.ClusterRegions;
import java.util.List;

/** Ensures that all replicas delete the same series, whichever version they run (ADR 134). */
public final class DeletionPatterns {
  private DeletionPatterns() {}

  /**
   * Returns the patterns for the log entry of a deletion.
   *
   * @param found the series that the patterns match
   * @throws StatusException if a node of an earlier version would keep one of these series
   */
  public static List<PathPattern> forLog(
      ClusterRegions regions, List<PathPattern> patterns, List<Found> found)
      throws StatusException {
    List<PathPattern> common = patterns.stream().map(PathPattern::skippingQuoted).toList();
    if (common.equals(patterns) || regions.features().supports(Feature.QUOTED_NAMES)) {
      return patterns;
    }
    if (found.stream().anyMatch(one -> common.stream().noneMatch(one.series()::matchedBy))) {
      regions.features().require(Feature.QUOTED_NAMES);
    }
    return common;
  }
}

package io.sluice.datanode.routing;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesInfo;
import java.util.List;
import java.util.stream.Stream;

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
      ClusterRegions regions, List<PathPattern> patterns, Stream<SeriesInfo> found)
      throws StatusException {
    List<PathPattern> common = patterns.stream().map(PathPattern::skippingQuoted).toList();
    if (common.equals(patterns) || regions.features().supports(Feature.QUOTED_NAMES)) {
      return patterns;
    }
    if (found.anyMatch(one -> common.stream().noneMatch(one::matchedBy))) {
      regions.features().require(Feature.QUOTED_NAMES);
    }
    return common;
  }
}

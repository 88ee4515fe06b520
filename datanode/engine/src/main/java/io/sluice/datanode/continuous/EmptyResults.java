package io.sluice.datanode.continuous;

import io.sluice.common.continuous.SkippedWindows;
import io.sluice.common.path.PathPattern;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.datanode.continuous.core.WindowGrid;
import io.sluice.datanode.routing.ClusterRegions;
import java.util.Optional;

/**
 * Finds out why a query with windows stores no results although its runs succeed.
 *
 * @param delayMs the time from the end of a window until it is computed
 */
record EmptyResults(String name, WindowGrid grid, long delayMs, ClusterRegions regions) {
  /** Judges the state after a run that has finished the windows before {@code finishedTo}. */
  Optional<Finding> find(RunnableUnits units, SkippedWindows skipped, long finishedTo) {
    if (units.targets().isEmpty()) {
      return finding(ProblemCode.SUMMARY_EMPTY, "stores nothing, because it matches no series");
    }
    long neededMs = regions.precision().toMs(grid.shortestTicks()) + delayMs;
    boolean expires =
        units.all().stream()
            .flatMap(unit -> unit.series().stream())
            .mapToLong(one -> one.region().ttlMs(one.series().device()))
            .anyMatch(ttlMs -> ttlMs != DatabaseTtl.FOREVER && ttlMs <= neededMs);
    if (expires) {
      return finding(
          ProblemCode.SUMMARY_SKIPPED,
          "skips its windows, because they outlast the TTL of their rows");
    }
    long latest = grid.startAtOrBefore(grid.firstEndingAfter(finishedTo) - 1);
    if (units.targets().stream()
        .map(target -> PartialQuery.deviceOf(PathPattern.parse(target)))
        .distinct()
        .anyMatch(device -> regions.firstShownTime(device) > latest)) {
      return finding(
          ProblemCode.SUMMARY_SKIPPED,
          "skips its windows, because they outlast the TTL of its targets");
    }
    return skipped.entries().stream()
        .filter(entry -> entry.windows().contains(latest) && entry.windows().contains(latest - 1))
        .findFirst()
        .flatMap(
            entry ->
                finding(
                    ProblemCode.SUMMARY_SKIPPED,
                    "skips its windows, because " + entry.cause().text()));
  }

  private Optional<Finding> finding(ProblemCode code, String predicate) {
    return Optional.of(new Finding(code, "the continuous query " + name + " " + predicate));
  }
}

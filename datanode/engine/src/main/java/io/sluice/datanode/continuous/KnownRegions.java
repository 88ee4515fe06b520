package io.sluice.datanode.continuous;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.continuous.ResultState;
import io.sluice.common.continuous.SkippedWindows;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.routing.ClusterRegions;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Carries what a query remembers of regions and deleted databases from one run to the next. Not
 * thread-safe.
 */
final class KnownRegions {
  private final Map<UUID, ResultState.Region> regions = new HashMap<>();
  private final Map<String, ResultState.Departed> departed = new LinkedHashMap<>();
  private final Set<String> justDeleted = new HashSet<>();

  /** Compares the regions of the previous run with the catalog. */
  KnownRegions(ClusterRegions cluster, QueryProgress before) {
    before
        .results()
        .departed()
        .forEach(one -> departed.merge(one.database(), one, ResultState.Departed::with));
    Set<String> existing =
        cluster.catalog().getRegions().stream()
            .map(RegionInfo::getUuid)
            .collect(Collectors.toSet());
    long until = cluster.precision().fromMs(before.finishedToMs());
    before
        .results()
        .regions()
        .forEach(
            (id, region) -> {
              if (existing.contains(id.toString())) {
                regions.put(id, region);
                return;
              }
              justDeleted.add(region.database());
              if (!region.rows().empty()) {
                departed.merge(
                    region.database(),
                    new ResultState.Departed(region.database(), region.rows(), until),
                    ResultState.Departed::with);
              }
            });
  }

  /** Adds the regions that the query sees for the first time. */
  void add(RegionHistories histories) {
    histories
        .all()
        .forEach(
            (id, history) ->
                regions.putIfAbsent(
                    id,
                    new ResultState.Region(
                        histories.databaseOf(id), TimeRange.NONE, history.position().index())));
  }

  /** Records that the query reads rows of a region. */
  void read(UUID region, TimeRange rows) {
    regions.computeIfPresent(
        region,
        (id, known) ->
            new ResultState.Region(known.database(), known.rows().span(rows), known.firstIndex()));
  }

  /** Returns whether a log entry precedes the query's first look at its region. */
  boolean precedesQuery(UUID region, long index) {
    return index <= regions.get(region).firstIndex();
  }

  /** Returns whether the database of a series was deleted since the previous run. */
  boolean wasJustDeleted(String path) {
    return justDeleted.stream().anyMatch(database -> path.startsWith(database + "."));
  }

  Collection<ResultState.Departed> departed() {
    return departed.values();
  }

  /** Returns the state after a run. */
  ResultState state(SkippedWindows skipped, List<PathPattern> excluded) {
    return new ResultState(
        ResultState.Stage.RUNNING,
        regions,
        List.copyOf(departed.values()),
        skipped,
        excluded,
        Optional.empty());
  }
}

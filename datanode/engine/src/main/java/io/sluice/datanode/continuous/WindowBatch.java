package io.sluice.datanode.continuous;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.into.IntoQueries;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Brings consecutive windows of some series up to date. It writes only what differs, so a pipe
 * sends nothing for a window that has not changed.
 */
record WindowBatch(
    PartialQuery query, RunContext context, List<SelectedSeries.Found> series, WindowRules rules) {
  /** Limits the results that are in memory at one time. */
  private static final int RESULTS_MAX = 20_000;

  /** Computes all windows that start in a range. */
  void refresh(TimeRange starts) throws StatusException {
    for (TimeRange rest = starts; !rest.empty(); ) {
      rest = refreshFirstPart(rest, true);
    }
  }

  /** Computes only the windows that have results, so the range may be arbitrarily long. */
  void refreshStored(TimeRange starts) throws StatusException {
    Set<String> targets =
        context.compute(query, series, new TimeRange(starts.first(), starts.first())).targets();
    for (TimeRange rest = starts; !rest.empty() && !targets.isEmpty(); ) {
      OptionalLong first = StoredResults.first(context, targets, rest);
      if (first.isEmpty()) {
        return;
      }
      rest =
          refreshFirstPart(
              new TimeRange(rules.grid().startAtOrBefore(first.getAsLong()), rest.last()), false);
    }
  }

  /** Returns the windows that remain. */
  private TimeRange refreshFirstPart(TimeRange starts, boolean adds) throws StatusException {
    WindowGrid grid = rules.grid();
    long windows =
        Math.min(
            RESULTS_MAX / series.size(), (starts.last() - starts.first()) / grid.stepTicks() + 1);
    long lastStart =
        grid.startAtOrBefore(Math.min(starts.last(), starts.first() + windows * grid.stepTicks()));
    var part = new TimeRange(starts.first(), lastStart);
    IntoQueries.Computed computed =
        context.compute(query, series, new TimeRange(part.first(), grid.end(lastStart) - 1));
    if (!computed.targets().isEmpty()) {
      store(computed, part, adds);
    }
    return lastStart == starts.last()
        ? TimeRange.NONE
        : new TimeRange(grid.firstEndingAfter(grid.end(lastStart)), starts.last());
  }

  private void store(IntoQueries.Computed computed, TimeRange starts, boolean adds)
      throws StatusException {
    // Rows can expire while they are read, so the TTL is evaluated afterwards.
    ClusterRegions regions = context.regions();
    WindowRules now =
        rules.expiredBefore(
            series.stream()
                .map(one -> one.series().device())
                .distinct()
                .mapToLong(regions::firstShownTime)
                .max()
                .orElseThrow());
    var stored = new StoredResults(context, computed.targets(), starts);
    Map<String, Long> firstShownTime = new HashMap<>();
    List<LogEntry.Row> changed = new ArrayList<>();
    for (LogEntry.Row row : computed.rows()) {
      // Overlapping windows after the last one are cut off, and expired results would be invisible.
      if (starts.contains(row.time())
          && row.time() >= firstShownTime.computeIfAbsent(row.device(), regions::firstShownTime)) {
        changed.add(
            stored.difference(row, adds && now.mayAdd(row.time()), now.mayChange(row.time())));
      }
    }
    context.user().copies().write(changed.stream().filter(row -> !row.values().isEmpty()).toList());
    for (Map.Entry<TimeRange, List<String>> obsolete :
        stored.obsolete(rules.grid(), now::mayChange).entrySet()) {
      context
          .everything()
          .schema()
          .deleteData(
              obsolete.getValue().stream().map(PathPattern::parse).toList(), obsolete.getKey());
    }
  }
}

package io.sluice.datanode.continuous;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.into.IntoQueries;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.UserView;
import io.sluice.sql.statement.SelectInto;
import io.sluice.storage.read.QueryMemory;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the steps of one run share.
 *
 * @param user the cluster as the query's user may read and write it
 * @param everything reads and removes the query's own results, for which the user needs no
 *     privilege
 */
record RunContext(
    ClusterRegions regions, UserView user, UserView everything, ZoneId zone, QueryMemory memory) {
  /** Returns the results of some units in a time range. */
  IntoQueries.Computed compute(
      PartialQuery query, List<SelectedSeries.Found> series, TimeRange times)
      throws StatusException {
    SelectedSeries part = query.only(series);
    Optional<SelectInto> statement = query.on(part, times);
    if (statement.isEmpty()) {
      return new IntoQueries.Computed(Set.of(), List.of());
    }
    try (QueryMemory.Share share = memory.share()) {
      return user.copies().compute(statement.get(), part, zone, share);
    }
  }
}

package io.sluice.datanode.continuous;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.continuous.core.WindowGrid;
import io.sluice.datanode.query.into.ContinuousCopies;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.UserView;
import io.sluice.sql.statement.SelectInto;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * What the steps of one run share.
 *
 * @param user the cluster as the query's user may read and write it
 * @param everything reads and removes the query's own results, for which the user needs no
 *     privilege
 */
record RunContext(
    ClusterRegions regions,
    UserView user,
    UserView everything,
    ZoneId zone,
    QueryDefinitions definitions) {
  ContinuousCopies copies() {
    return user.copies().continuous(zone);
  }

  /** Returns whether all nodes know {@link ResultState} and the requests that it needs. */
  boolean isUpgraded(QueryProgress progress) {
    return progress.hasResultState() || regions.features().supports(Feature.RESULT_STATES);
  }

  /** Returns the targets of some units. */
  ContinuousCopies.Plan plan(PartialQuery query, List<SelectedSeries.Found> series)
      throws StatusException {
    SelectedSeries part = query.only(series);
    Optional<SelectInto> statement =
        query.on(part, new TimeRange(WindowGrid.TIMES.first(), WindowGrid.TIMES.first()));
    return statement.isEmpty() ? ContinuousCopies.Plan.EMPTY : copies().plan(statement.get(), part);
  }

  /** Computes the results of some units in a time range. */
  void compute(
      PartialQuery query,
      List<SelectedSeries.Found> series,
      TimeRange times,
      ContinuousCopies.RowConsumer consumer)
      throws StatusException {
    SelectedSeries part = query.only(series);
    Optional<SelectInto> statement = query.on(part, times);
    if (statement.isPresent()) {
      copies().compute(statement.get(), part, consumer);
    }
  }
}

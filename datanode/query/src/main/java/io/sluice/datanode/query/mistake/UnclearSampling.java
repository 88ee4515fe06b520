package io.sluice.datanode.query.mistake;

import io.sluice.common.status.StatusException;
import io.sluice.common.value.Quality;
import io.sluice.datanode.query.HoldRule;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.Queries;
import io.sluice.datanode.query.Term;
import io.sluice.datanode.query.aggregate.CountTime;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.query.plan.PointCounts;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.QueryText;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Select;
import io.sluice.storage.point.SeriesInfo;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a query without HOLD and RAW for which the sampling does not tell what is meant. */
record UnclearSampling(CheckedQuery query, Queries queries) {
  private static final String ADVICE =
      "Add HOLD after FROM to let each value last until its next point, or RAW for the stored points.";

  /** Each can cost a request to the regions. */
  private static final int AGGREGATES_MAX = 20;

  Optional<Mistake> check() throws StatusException {
    Select select = query.select();
    if (!select.isAutomatic()) {
      return Optional.empty();
    }
    Optional<String> refusal = HoldRule.refusal(select, query.series());
    if (refusal.isPresent()) {
      return Optional.of(
          new Mistake(
              refusal.get(), "RAW after FROM reads the stored points.", List.of(QueryText::raw)));
    }
    Optional<String> problem = HoldRule.bridgedByLines(select, query.series());
    if (!query.series().isHeld()) {
      for (Expression aggregate :
          Term.allOf(select)
              .filter(Term::hasSeveralPaths)
              .map(Term::value)
              .filter(AggregateCalls::is)
              .limit(AGGREGATES_MAX)
              .toList()) {
        problem = problem.isPresent() ? problem : withRarePoints(aggregate);
      }
    }
    return problem.map(why -> new Mistake(why, ADVICE, List.of(QueryText::held)));
  }

  /**
   * A state or a setpoint can have too few points for a decision. It then cannot have the
   * timestamps of a series that is sampled at an interval. The first device stands for the others.
   */
  private Optional<String> withRarePoints(Expression aggregate) throws StatusException {
    Optional<SelectedSeries.Found> first =
        query.seriesOf(Stream.of(aggregate), 1).stream().findFirst();
    if (first.isEmpty() || CountTime.is(aggregate)) {
      return Optional.empty();
    }
    List<SelectedSeries.Found> own = seriesWith(first.get(), Stream.of(aggregate));
    List<SelectedSeries.Found> all =
        seriesWith(first.get(), Stream.of(aggregate, query.select().where()));
    if (all.size() < 2 || all.stream().allMatch(one -> one.series().sampling().isDecided())) {
      return Optional.empty();
    }
    List<Long> points = PointCounts.of(query.series().regions(), all);
    List<SeriesInfo> decided = queries.decided(all);
    for (int frequent = 0; frequent < own.size(); frequent++) {
      String interval = decided.get(frequent).sampling().intervalText();
      for (int rare = 0; rare < all.size() && interval != null; rare++) {
        if (!decided.get(rare).sampling().isDecided()
            && points.get(rare) > 0
            && 2 * points.get(rare) < points.get(frequent)) {
          return Optional.of(
              "%s is sampled every %s, and %s has too few points to tell whether it is sent on change. The query would combine them only at equal timestamps. ALTER TIMESERIES ... SET SAMPLING decides this for all queries."
                  .formatted(all.get(frequent).key().path(), interval, all.get(rare).key().path()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns a series for each path that goes with the first. IS NULL expects missing values. */
  private List<SelectedSeries.Found> seriesWith(
      SelectedSeries.Found first, Stream<Expression> expressions) {
    return expressions
        .filter(one -> Expression.flatten(one).noneMatch(Expression.IsNull.class::isInstance))
        .flatMap(Paths::in)
        .flatMap(path -> query.seriesOf(query.prefixesOf(first), path).limit(1))
        .filter(one -> !Quality.isReserved(one.key().measurement()))
        .distinct()
        .toList();
  }
}

package io.sluice.datanode.query.note;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.Queries;
import io.sluice.datanode.query.plan.ScanPlan;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * A valid query and its series.
 *
 * @param select with resolved calls
 * @param now the timestamp of the start of the statement
 */
record CheckedQuery(
    Select select,
    boolean continuous,
    SelectedSeries series,
    Queries queries,
    TimeBase timeBase,
    long now) {
  Stream<SelectedSeries.Found> seriesOf(Expression.Path path) {
    return seriesOf(select.prefixes(), path);
  }

  Stream<SelectedSeries.Found> seriesOf(List<List<String>> prefixes, Expression.Path path) {
    return Paths.patterns(prefixes, path).stream().flatMap(series::search).distinct();
  }

  /** Returns at most some of the series of some expressions. */
  List<SelectedSeries.Found> seriesOf(Stream<? extends Expression> expressions, int most) {
    return expressions.flatMap(Paths::in).flatMap(this::seriesOf).distinct().limit(most).toList();
  }

  /** Returns the paths of FROM that are evaluated together with a series. */
  List<List<String>> prefixesOf(SelectedSeries.Found one) {
    return select.byDevice()
        ? List.of(PathPattern.split(one.series().device()))
        : select.prefixes();
  }

  /** Returns the calls in all clauses. */
  Stream<Expression.Call> calls() {
    return select
        .expressions()
        .flatMap(Expression::flatten)
        .filter(Expression.Call.class::isInstance)
        .map(Expression.Call.class::cast);
  }

  Stream<Expression> columns() {
    return select.columns().stream().map(Select.Column::value);
  }

  /** Returns the times that the query reads. Those of a continuous query have no limits. */
  TimeRange times() {
    if (continuous) {
      return TimeRange.ALL;
    }
    return select.groupBy().rows() instanceof GroupBy.Windows windows
        ? select.times().intersect(windows.times())
        : select.times();
  }

  /**
   * Returns the timestamp of the first or the last point of each series that has one in a range.
   */
  Map<SelectedSeries.Found, Long> pointTimes(
      List<SelectedSeries.Found> some, TimeRange range, Statistic which) throws StatusException {
    Map<SelectedSeries.Found, Long> times = new LinkedHashMap<>();
    if (some.isEmpty() || range.empty()) {
      return times;
    }
    var plan = new ScanPlan(series.regions());
    some.forEach(plan::place);
    try (RowBlocks rows = plan.summarize(range, Panes.ONE, List.of(which))) {
      TsBlock block = rows.next();
      for (SelectedSeries.Found one : block == null ? List.<SelectedSeries.Found>of() : some) {
        Column time = block.getColumn(plan.place(one));
        if (!time.isNull(0)) {
          times.put(one, time.getLong(0));
        }
      }
    }
    return times;
  }
}

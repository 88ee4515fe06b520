package io.sluice.datanode.query.mistake;

import io.sluice.common.path.PathPattern;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Select;
import java.util.List;
import java.util.stream.Stream;

/**
 * A query and its series.
 *
 * @param select with resolved calls
 */
record CheckedQuery(Select select, boolean continuous, SelectedSeries series) {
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

  Stream<Expression> columns() {
    return select.columns().stream().map(Select.Column::value);
  }
}

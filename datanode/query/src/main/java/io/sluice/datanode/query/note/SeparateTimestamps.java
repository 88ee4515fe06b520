package io.sluice.datanode.query.note;

import io.sluice.common.status.StatusException;
import io.sluice.common.value.Quality;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.aggregate.CountTime;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.query.plan.ScanPlan;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Select;
import io.sluice.storage.read.RowBlocks;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** Finds series that a query combines although they rarely have points at the same time. */
final class SeparateTimestamps {
  private static final int SAMPLE_ROWS = 500;
  private static final int SAMPLES_MAX = 4;

  private final CheckedQuery query;
  private final Select select;

  /** The series of an expression, and those that it needs in the same row, including its own. */
  private record Combination(List<SelectedSeries.Found> own, List<SelectedSeries.Found> all) {}

  SeparateTimestamps(CheckedQuery query) {
    this.query = query;
    this.select = query.select();
  }

  Optional<Doubt> check() throws StatusException {
    if (select.hasHold()) {
      return Optional.empty();
    }
    for (Combination combination :
        query
            .columns()
            .flatMap(
                column ->
                    AggregateCalls.in(column)
                        ? Expression.flatten(column).filter(AggregateCalls::is)
                        : Stream.of(column))
            .flatMap(this::combinations)
            .distinct()
            .limit(SAMPLES_MAX)
            .toList()) {
      Optional<Doubt> doubt = check(combination);
      if (doubt.isPresent()) {
        return doubt;
      }
    }
    return Optional.empty();
  }

  private Stream<Combination> combinations(Expression expression) {
    List<Expression.Path> own = required(expression).distinct().toList();
    List<Expression.Path> all =
        Stream.of(expression, select.where(), select.groupBy().value())
            .flatMap(SeparateTimestamps::required)
            .distinct()
            .toList();
    if (own.isEmpty() || all.size() < 2) {
      return Stream.empty();
    }
    return query
        .seriesOf(own.get(0))
        .filter(first -> !Quality.isReserved(first.key().measurement()))
        .limit(SAMPLES_MAX)
        .map(first -> new Combination(seriesWith(first, own), seriesWith(first, all)))
        .filter(one -> one.all().size() > 1)
        .filter(one -> one.all().stream().noneMatch(series -> series.type() == TSDataType.BLOB));
  }

  /** Returns a series of the first path, and one of each other path that goes with it. */
  private List<SelectedSeries.Found> seriesWith(
      SelectedSeries.Found first, List<Expression.Path> paths) {
    return Stream.concat(
            Stream.of(first),
            paths.stream()
                .skip(1)
                .flatMap(path -> query.seriesOf(query.prefixesOf(first), path).limit(1)))
        .distinct()
        .toList();
  }

  /** Omits the parts that are meant to work with missing values. */
  private static Stream<Expression.Path> required(Expression expression) {
    if (expression instanceof Expression.Path) {
      return Paths.in(expression);
    } else if (expression == null || expression instanceof Expression.IsNull) {
      return Stream.empty();
    } else if (isNullSafe(expression)) {
      return Stream.empty();
    } else if (acceptsNulls(expression) && Paths.in(expression).distinct().count() > 1) {
      return Stream.empty();
    }
    return expression.parts().stream().flatMap(SeparateTimestamps::required);
  }

  private static boolean isNullSafe(Expression expression) {
    return (expression instanceof Expression.Or || expression instanceof Expression.Case)
        && Expression.flatten(expression).anyMatch(Expression.IsNull.class::isInstance);
  }

  private static boolean acceptsNulls(Expression expression) {
    if (expression instanceof Expression.Call call) {
      return call.name().equalsIgnoreCase("concat")
          || CountTime.is(call)
          || !(ScalarFunctions.ofRows(call.name()) || AggregateCalls.is(call));
    }
    return expression instanceof Expression.Or || expression instanceof Expression.UserAggregate;
  }

  private Optional<Doubt> check(Combination combination) throws StatusException {
    var plan = new ScanPlan(query.series().regions());
    combination.all().forEach(plan::place);
    int own = 0;
    int complete = 0;
    try (RowBlocks rows = plan.open(query.times(), /* descending= */ true, SAMPLE_ROWS)) {
      int left = SAMPLE_ROWS;
      for (TsBlock block = rows.next(); block != null; block = left > 0 ? rows.next() : null) {
        for (int row = 0; row < block.getPositionCount(); row++, left--) {
          own += present(block, row, combination.own().size()) > 0 ? 1 : 0;
          complete +=
              present(block, row, combination.all().size()) == combination.all().size() ? 1 : 0;
        }
      }
    }
    if (own == 0 || 2 * complete > own) {
      return Optional.empty();
    }
    return Optional.of(
        Doubt.ofHeldValues(
            "%s share only %d of %d examined timestamps, but the query combines them only at equal ones."
                .formatted(names(combination.all()), complete, own)));
  }

  private static String names(List<SelectedSeries.Found> series) {
    boolean oneDevice = series.stream().map(one -> one.key().device()).distinct().count() == 1;
    return series.stream()
        .limit(3)
        .map(one -> oneDevice ? one.key().measurement() : one.key().path())
        .collect(Collectors.joining(" and "));
  }

  /** Returns how many of the first columns have a value. */
  private static int present(TsBlock block, int row, int columns) {
    int count = 0;
    for (int column = 0; column < columns; column++) {
      count += block.getColumn(column).isNull(row) ? 0 : 1;
    }
    return count;
  }
}

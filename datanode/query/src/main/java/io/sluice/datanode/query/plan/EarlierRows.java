package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.query.operator.EarlierValues;
import io.sluice.datanode.query.operator.TimeWindow;
import io.sluice.datanode.query.operator.TimeWindows;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.CalendarDuration;
import io.sluice.sql.statement.GroupBy;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Looks up the values that the columns of a query would have in earlier rows, so that FILL does not
 * depend on where the time range begins. With RAW, it finds none before that range.
 *
 * @param within how far back a value is of use; null for no limit
 */
record EarlierRows(RowsWanted wanted, Scans scans, CalendarDuration within)
    implements EarlierValues {
  @Override
  public Map<Integer, PointLookup.Row> beforeRange(List<Integer> columns) throws StatusException {
    if (!wanted.aggregated()) {
      return before(wanted.times().first(), columns);
    }
    // HAVING would have to be applied to ever earlier windows.
    return wanted.groups() instanceof GroupBy.Windows windows
            && wanted.having() == null
            && wanted.times().first() == windows.times().first()
        ? ofWindows(windows, independent(columns))
        : Map.of();
  }

  @Override
  public Map<Integer, PointLookup.Row> before(long time, List<Integer> columns)
      throws StatusException {
    List<Integer> searched = independent(columns);
    Map<Expression, PointLookup.Row> latest =
        latest(searched.stream().map(wanted.columns()::get).toList(), searchedBefore(time));
    Map<Integer, PointLookup.Row> values = new HashMap<>();
    searched.forEach(column -> values.put(column, latest.get(wanted.columns().get(column))));
    values.values().removeIf(Objects::isNull);
    return values;
  }

  /** Omits the columns whose values depend on the rows that the query reads. */
  private List<Integer> independent(List<Integer> columns) {
    return columns.stream()
        .filter(i -> !RowsPlan.comparesRows(wanted.where()))
        .filter(i -> !RowsPlan.comparesRows(wanted.columns().get(i)))
        .filter(i -> !TransformedSeries.in(wanted.columns().get(i)))
        .toList();
  }

  private TimeRange searchedBefore(long time) {
    TimeRange times = TimeRange.before(time);
    return wanted.context().hold() == null ? times.intersect(wanted.times()) : times;
  }

  /** Returns the last value that each expression has in a row that the WHERE clause accepts. */
  private Map<Expression, PointLookup.Row> latest(List<Expression> expressions, TimeRange range)
      throws StatusException {
    Map<Expression, PointLookup.Row> rows = new HashMap<>();
    if (range.empty() || expressions.isEmpty()) {
      return rows;
    }
    TimeRange times = wanted.aggregated() ? range : limited(range);
    Map<Expression, SelectedSeries.Found> plain = new HashMap<>();
    for (Expression expression :
        expressions.stream().distinct().filter(scans::has).filter(Scans::reads).toList()) {
      if (wanted.where() == null && expression instanceof Expression.Series series) {
        plain.put(expression, scans.found(series));
      } else {
        new ArgumentLookup(scans, expression, wanted.where())
            .findRow(times, /* latest= */ true)
            .ifPresent(row -> rows.put(expression, row));
      }
    }
    Map<SeriesKey, PointLookup.Row> points = scans.latest(List.copyOf(plain.values()), times);
    plain.forEach((expression, series) -> rows.put(expression, points.get(series.key())));
    rows.values().removeIf(Objects::isNull);
    return rows;
  }

  private TimeRange limited(TimeRange times) {
    return within == null || within.months() != 0 || times.last() < Long.MIN_VALUE + within.ticks()
        ? times
        : times.intersect(new TimeRange(times.last() - within.ticks(), Long.MAX_VALUE));
  }

  /** Computes each column in the latest window by which all of its aggregates have had points. */
  private Map<Integer, PointLookup.Row> ofWindows(GroupBy.Windows windows, List<Integer> columns)
      throws StatusException {
    Map<Expression, PointLookup.Row> latest =
        latest(
            columns.stream().flatMap(this::callsOf).flatMap(EarlierRows::argumentsOf).toList(),
            searchedBefore(wanted.times().first()));
    var grid = new TimeWindows(windows, wanted.timeBase());
    Map<TimeWindow, List<Integer>> byWindow = new HashMap<>();
    for (int column : columns) {
      callsOf(column)
          .flatMapToLong(
              calls ->
                  argumentsOf(calls)
                      .filter(latest::containsKey)
                      .mapToLong(argument -> latest.get(argument).time())
                      .max()
                      .stream())
          .min()
          .ifPresent(
              time ->
                  byWindow
                      .computeIfAbsent(grid.latestBy(time), first -> new ArrayList<>())
                      .add(column));
    }
    Map<Integer, PointLookup.Row> values = new HashMap<>();
    for (Map.Entry<TimeWindow, List<Integer>> one : byWindow.entrySet()) {
      compute(windows, one.getKey(), one.getValue(), values);
    }
    return values;
  }

  /** Returns the calls from which each aggregate of a column is computed. */
  private Stream<Set<Expression.Call>> callsOf(int column) {
    return wanted.calls().usedBy(List.of(wanted.columns().get(column))).inputs().values().stream();
  }

  private static Stream<Expression> argumentsOf(Set<Expression.Call> calls) {
    return calls.stream().flatMap(call -> call.arguments().stream());
  }

  private void compute(
      GroupBy.Windows all,
      TimeWindow window,
      List<Integer> columns,
      Map<Integer, PointLookup.Row> values)
      throws StatusException {
    var times = new TimeRange(window.firstMs(), window.lastMs());
    var one =
        new GroupBy.Windows(times, all.length(), all.step(), all.endsIncluded(), all.calendar());
    List<Expression> expressions = columns.stream().map(wanted.columns()::get).toList();
    try (RowBlocks rows =
        scans.planOf(wanted.with(expressions, times, one)).open(/* descending= */ false, 0)) {
      TsBlock block = rows.next();
      for (int i = 0; i < columns.size(); i++) {
        if (!block.getColumn(i).isNull(0)) {
          values.put(
              columns.get(i),
              new PointLookup.Row(block.getTimeByIndex(0), block.getColumn(i).getRegionCopy(0, 1)));
        }
      }
    }
  }
}

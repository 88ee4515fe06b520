package io.sluice.datanode.query.note;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.operator.TimeWindows;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.QueryText;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Fill;
import io.sluice.sql.statement.GroupBy;
import io.sluice.storage.read.series.Statistic;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds a series whose first rows FILL leaves empty, although it has a point before the range. */
record FillStart(CheckedQuery query) {
  private static final int SERIES_MAX = 200;

  /** These have a result for a window without points. */
  private static final Set<String> NEVER_EMPTY =
      Set.of(
          "count",
          "count_if",
          "count_time",
          "time_integral",
          "time_weighted_avg",
          "counter_increase");

  Optional<Doubt> check() throws StatusException {
    Fill fill = query.select().fill();
    TimeRange times = query.times();
    if (fill == null
        || query.select().having() != null
        || fill instanceof Fill.With
        || times.first() == Long.MIN_VALUE
        || times.empty()) {
      return Optional.empty();
    }
    List<SelectedSeries.Found> series =
        query.seriesOf(query.columns().filter(FillStart::needsPoints), SERIES_MAX);
    Map<SelectedSeries.Found, Long> firsts = query.pointTimes(series, times, Statistic.FIRST_MS);
    List<SelectedSeries.Found> late =
        series.stream()
            .filter(one -> firsts.getOrDefault(one, Long.MAX_VALUE) > endOfFirstRow(one, firsts))
            .toList();
    long from = Long.MIN_VALUE;
    if (fill instanceof Fill.Previous previous
        && previous.within() != null
        && previous.within().months() == 0) {
      from = Math.min(times.first(), times.first() - previous.within().ticks());
    }
    return query
        .pointTimes(late, new TimeRange(from, times.first() - 1), Statistic.LAST_MS)
        .entrySet()
        .stream()
        .findFirst()
        .map(
            last ->
                new Doubt(
                    "FILL does not read the last point of "
                        + last.getKey().key().path()
                        + " before the time range, so its first rows stay null.",
                    "Start the range at "
                        + query.timeBase().shown(last.getValue())
                        + ", or use HOLD instead of FILL.",
                    fill instanceof Fill.Previous ? List.of(QueryText::held) : List.of()));
  }

  private static boolean needsPoints(Expression column) {
    return Expression.flatten(column)
        .noneMatch(
            part ->
                part instanceof Expression.Call call
                    && NEVER_EMPTY.contains(call.name().toLowerCase(Locale.ROOT)));
  }

  private long endOfFirstRow(SelectedSeries.Found series, Map<SelectedSeries.Found, Long> firsts) {
    if (query.select().groupBy().rows() instanceof GroupBy.Windows windows) {
      return new TimeWindows(windows, query.timeBase()).next().lastMs();
    } else if (query.columns().anyMatch(AggregateCalls::in)) {
      return Long.MAX_VALUE;
    }
    return firsts.entrySet().stream()
        .filter(
            one ->
                !query.select().byDevice()
                    || one.getKey().key().device().equals(series.key().device()))
        .mapToLong(Map.Entry::getValue)
        .min()
        .orElse(Long.MAX_VALUE);
  }
}

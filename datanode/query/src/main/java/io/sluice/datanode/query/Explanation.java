package io.sluice.datanode.query;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.CalendarDuration;
import io.sluice.sql.statement.Fill;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Hold;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.Slice;
import io.sluice.sql.statement.SortKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** EXPLAIN: which regions are read, and the steps that make the answer, in their order. */
final class Explanation {
  private final Select select;
  private final TimePrecision precision;
  private final List<String> steps = new ArrayList<>();

  private Explanation(Select select, TimePrecision precision) {
    this.precision = precision;
    this.select = select;
  }

  /**
   * @param columns of the answer, besides time
   */
  static StatementResult.Rows of(
      Select select, SelectedSeries series, int columns, TimePrecision precision) {
    Explanation explanation = new Explanation(select, precision);
    explanation.scans(series);
    explanation.operators(columns, series.isHeld());
    return new ResultTable()
        .text("distribution plan")
        .rowsOf(explanation.steps, step -> new Object[] {step})
        .result();
  }

  private void scans(SelectedSeries series) {
    Map<String, Set<UUID>> regions = new TreeMap<>();
    Map<String, Integer> counts = new TreeMap<>();
    for (SelectedSeries.Found one : series.all()) {
      regions.computeIfAbsent(one.database(), absent -> new HashSet<>()).add(one.region().id());
      counts.merge(one.database(), 1, Integer::sum);
    }
    counts.forEach(
        (database, count) ->
            steps.add(
                "Scan %s: %d series in %d region(s)%s"
                    .formatted(database, count, regions.get(database).size(), times())));
  }

  private String times() {
    TimeRange times = select.times();
    return (times.first() == Long.MIN_VALUE ? "" : ", from " + times.first())
        + (times.last() == Long.MAX_VALUE ? "" : ", to " + times.last());
  }

  private void operators(int columns, boolean held) {
    if (held) {
      long ticksMax = select.hold().ticksMax();
      steps.add(
          "Hold each value until its next point or gap"
              + (select.isAutomatic() ? ", where its sampling calls for that" : "")
              + (ticksMax == Hold.UNLIMITED ? "" : ", for at most " + ticksMax + precision.word()));
    }
    if (select.where() != null) {
      steps.add("Filter rows: " + ExpressionText.of(select.where()));
    }
    if (select.last()) {
      steps.add("Take the last point of each series");
    } else if (select.columns().stream().anyMatch(one -> AggregateCalls.in(one.value()))) {
      steps.add("Aggregate" + groups());
    }
    if (select.having() != null) {
      steps.add("Filter groups: " + ExpressionText.of(select.having()));
    }
    steps.add("Answer %d column(s)%s".formatted(columns, select.byDevice() ? " by device" : ""));
    if (select.fill() != null) {
      steps.add("Fill: " + fill(select.fill()));
    }
    if (!select.orderBy().isEmpty()) {
      steps.add(
          "Order by "
              + select.orderBy().stream().map(Explanation::key).collect(Collectors.joining(", ")));
    }
    if (!select.rows().equals(Slice.ALL)) {
      steps.add("Limit %d, offset %d".formatted(select.rows().limit(), select.rows().offset()));
    }
  }

  private String groups() {
    GroupBy groupBy = select.groupBy();
    List<String> ways = new ArrayList<>();
    Expression value = groupBy.value();
    if (groupBy.rows() != null) {
      ways.add(way(groupBy.rows()) + (value == null ? "" : " " + ExpressionText.of(value)));
    }
    if (!groupBy.levels().isEmpty()) {
      ways.add("level " + groupBy.levels());
    }
    if (!groupBy.tags().isEmpty()) {
      ways.add("tags " + groupBy.tags());
    }
    return ways.isEmpty() ? "" : " by " + String.join(" and ", ways);
  }

  private static String way(GroupBy.Rows rows) {
    if (rows instanceof GroupBy.Windows) {
      return "time";
    } else if (rows instanceof GroupBy.Session) {
      return "session";
    } else if (rows instanceof GroupBy.Condition) {
      return "condition";
    }
    return rows instanceof GroupBy.Count ? "count of" : "variation of";
  }

  private String fill(Fill fill) {
    if (fill instanceof Fill.With constant) {
      return ExpressionText.of(new Expression.Constant(constant.value()));
    }
    if (fill instanceof Fill.Previous previous && previous.within() != null) {
      CalendarDuration within = previous.within();
      return "previous within %s%d%s"
          .formatted(
              within.months() == 0 ? "" : within.months() + "mo", within.ticks(), precision.word());
    }
    return fill instanceof Fill.Linear ? "linear" : "previous";
  }

  private static String key(SortKey key) {
    return ExpressionText.of(key.value()) + (key.descending() ? " descending" : "");
  }
}

package io.sluice.datanode.query;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.operator.RowsByTags;
import io.sluice.datanode.query.operator.SortColumn;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.query.plan.Holding;
import io.sluice.datanode.query.plan.QueryContext;
import io.sluice.datanode.query.plan.RowsPlan;
import io.sluice.datanode.query.plan.RowsWanted;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/**
 * GROUP BY TAGS: a row for each combination of the tags' values, over all series that have it. All
 * groups are computed together, as columns of one row, which is then divided into a row for each
 * group.
 */
final class ByTags {
  private final Select select;
  private final SelectedSeries series;
  private final QueryContext context;
  private final List<String> tags;
  private final TagGroups groups;

  /** Null without HOLD. */
  private final Matches matches;

  /**
   * @param name its title
   * @param value with measurements in place of paths
   */
  private record Column(String name, Expression value) {}

  ByTags(Select select, SelectedSeries series, QueryContext context) {
    this.select = select;
    this.series = series;
    this.context = context;
    this.tags = select.groupBy().tags();
    this.matches = context.held() ? new Matches(select, series) : null;
    this.groups = new TagGroups(select, series, matches);
  }

  StatementResult.Rows rows() throws StatusException {
    check();
    List<Column> columns = SeriesSlice.of(columns(), select.series());
    if (columns.isEmpty()) {
      return RowOrder.NOTHING;
    }
    Map<Expression, Integer> places = new LinkedHashMap<>();
    columns.forEach(column -> places.putIfAbsent(column.value(), places.size()));
    List<List<String>> all = groups.all();
    SelectedSeries.requireColumns((long) all.size() * places.size());
    SelectedSeries.reserveColumns(
        (long) all.size() * places.size() + (long) series.all().size() * select.columns().size());
    RowsPlan plan = plan(all, places.keySet());
    List<TSDataType> types = types(plan, List.copyOf(places.keySet()));
    List<ResultColumn> results = new ArrayList<>();
    tags.forEach(tag -> results.add(new ResultColumn(tag, TSDataType.TEXT, results.size())));
    for (Column column : columns) {
      int place = places.get(column.value());
      results.add(new ResultColumn(column.name(), types.get(place), tags.size() + place));
    }
    boolean withTime = select.groupBy().rows() != null;
    new Aliases(select).requireOwnNames(results, withTime);
    RowsByTags byTags = new RowsByTags(plan.open(false, 0), all, types);
    RowBlocks rows =
        RowOrder.ordered(
            context.profile().measure("Split by tags", byTags),
            select.rows(),
            byTags.types(),
            order(),
            byTags.types().size(),
            context.profile());
    return new StatementResult.Rows(results, withTime, rows);
  }

  private void check() throws StatusException {
    Clauses.checkCountTime(select);
    if (select.byDevice()) {
      throw refusal("GROUP BY TAGS does not support align by device now.");
    }
    if (select.where() != null && matches == null) {
      throw refusal("Only time filters are supported in GROUP BY TAGS query");
    }
    if (select.having() != null) {
      throw refusal("Having clause is not supported yet in GROUP BY TAGS query");
    }
    GroupBy.Rows rows = select.groupBy().rows();
    boolean byTime =
        select.orderBy().stream().allMatch(key -> key.value() instanceof Expression.Time);
    if (select.fill() != null || !byTime || rows != null && !(rows instanceof GroupBy.Windows)) {
      throw refusal(
          "GROUP BY TAGS can be combined with time windows and ORDER BY TIME, but not"
              + " with FILL, other groupings or other sort keys");
    }
    for (Select.Column column : select.columns()) {
      if (!AggregateCalls.in(column.value())) {
        throw refusal(
            "GROUP BY TAGS requires aggregates, not " + ExpressionText.of(column.value()));
      }
      if (column.alias() != null && tags.contains(column.alias())) {
        throw refusal("Output column is duplicated with the tag key: " + column.alias());
      }
    }
  }

  private static StatusException refusal(String why) {
    return new StatusException(StatusCode.SEMANTIC_ERROR, why);
  }

  private List<Column> columns() throws StatusException {
    Set<Column> columns = new LinkedHashSet<>();
    for (Select.Column column : select.columns()) {
      List<Expression> values = groups.measurements().columns(column.value());
      if (column.alias() != null && values.size() > 1) {
        throw refusal(
            "alias '%s' can only be matched with one time series".formatted(column.alias()));
      }
      for (Expression value : values) {
        Expression named = inLowerCase(value);
        String name = column.alias() == null ? ExpressionText.of(named) : column.alias();
        columns.add(new Column(name, named));
      }
    }
    return List.copyOf(columns);
  }

  /** Function names in lower case, which IoTDB uses only here. */
  private static Expression inLowerCase(Expression expression) {
    List<Expression> parts = expression.parts().stream().map(ByTags::inLowerCase).toList();
    return expression instanceof Expression.Call call
        ? new Expression.Call(call.name().toLowerCase(Locale.ROOT), parts, call.attributes())
        : expression.with(parts);
  }

  private RowsPlan plan(List<List<String>> all, Set<Expression> values) throws StatusException {
    List<Expression> columns = new ArrayList<>();
    AggregateCalls calls = new AggregateCalls();
    for (List<String> group : all) {
      // The shown expression, which names no series, makes a column for groups without one too.
      for (Expression value : values) {
        Expression column = in(group, value);
        columns.add(column);
        calls.add(column, column);
      }
      for (Select.Column column : select.columns()) {
        List<Expression> read = groups.series(group).columns(column.value());
        List<Expression> shown = groups.measurements(group).columns(column.value());
        for (int i = 0; i < read.size(); i++) {
          Expression value = inLowerCase(shown.get(i));
          if (values.contains(value)) {
            calls.add(in(group, value), inLowerCase(read.get(i)));
          }
        }
      }
    }
    TimeRange times = RowOrder.times(select);
    GroupBy.Rows windows = select.groupBy().rows();
    Holding holding =
        series.gaps() == null
            ? null
            : new Holding(series.gaps(), matches, new HoldRule(select, series)::holds);
    RowsWanted wanted =
        new RowsWanted(columns, calls, times, null, null, windows, null, holding, context);
    return new RowsPlan(wanted, series.regions(), series::at);
  }

  /** A column of one group, under a name that no series has. */
  private Expression in(List<String> group, Expression value) {
    if (value instanceof Expression.Series one) {
      return new Expression.Series(one.name() + " of " + tags + "=" + group);
    }
    return value.with(value.parts().stream().map(part -> in(group, part)).toList());
  }

  /** Types of the aggregates, from any group that has them. */
  private static List<TSDataType> types(RowsPlan plan, List<Expression> values)
      throws StatusException {
    List<TSDataType> all = plan.types();
    List<TSDataType> types = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      Set<TSDataType> own = EnumSet.noneOf(TSDataType.class);
      for (int place = i; place < all.size(); place += values.size()) {
        own.add(all.get(place));
      }
      own.remove(TSDataType.UNKNOWN);
      if (own.size() > 1) {
        throw refusal(
            "%s combines series of different types: %s"
                .formatted(ExpressionText.of(values.get(i)), own));
      }
      types.add(own.isEmpty() ? TSDataType.TEXT : own.iterator().next());
    }
    return types;
  }

  private List<SortColumn> order() {
    boolean descending = !select.orderBy().isEmpty() && select.orderBy().get(0).descending();
    return descending ? List.of(new SortColumn(SortColumn.TIME, true, false)) : List.of();
  }
}

package io.sluice.datanode.query;

import io.sluice.common.memory.Reservation;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.operator.SortColumn;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.query.plan.Holding;
import io.sluice.datanode.query.plan.Lineage;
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
import io.sluice.sql.statement.SortKey;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;

/** A SELECT with a column for each series or expression, and a row for each time or group. */
final class ByTime {
  private final Select select;
  private final SelectedSeries series;
  private final QueryContext context;
  private final Aliases aliases;

  /** Null unless the query holds or integrates values. */
  private final Holding holding;

  /** Whether all columns hold their values, so that each match of FROM has its own condition. */
  private final boolean allHeld;

  private final Expansion.Scopes scopes;
  private final Expansion read;

  /** Names series in clauses other than SELECT. */
  private final Expansion shown;

  private final AggregateCalls calls = new AggregateCalls();

  /** Distinct columns of the rows, with their positions. */
  private final Map<Expression, Integer> places = new LinkedHashMap<>();

  private RowsPlan plan;

  /**
   * @param name its title
   * @param read the same with each series that GROUP BY LEVEL puts into it
   */
  private record Column(String name, Expression shown, List<Expression> read) {}

  ByTime(Select select, SelectedSeries series, QueryContext context) {
    this.select = select;
    this.series = series;
    this.context = context;
    this.aliases = new Aliases(select);
    var matches = new Matches(select, series);
    HoldRule rule = series.gaps() == null ? null : new HoldRule(select, series);
    this.holding = rule == null ? null : new Holding(series.gaps(), matches, rule::holds);
    this.allHeld = context.held() && !(select.isAutomatic() && rule.decidesEachTerm());
    this.scopes = context.held() ? matches : expression -> List.of(this::series);
    this.read = new Expansion(scopes);
    this.shown = shown(Levels.countsAll(select));
  }

  private Expansion shown(boolean allCounted) {
    List<Integer> levels = select.groupBy().levels();
    return levels.isEmpty()
        ? read
        : new Expansion(
            expression ->
                scopes.scopesOf(expression).stream()
                    .<Expansion.Scope>map(scope -> new Levels(levels, scope, allCounted, false))
                    .toList());
  }

  private List<Expression.Series> series(Expression.Path path) throws StatusException {
    if (Paths.isEndTime(path)) {
      return List.of(new Expression.Series(RowsWanted.END_TIME));
    }
    List<Expression.Series> found = new ArrayList<>();
    for (PathPattern pattern : Paths.patterns(select.prefixes(), path.nodes())) {
      for (SelectedSeries.Found one : series.matching(pattern)) {
        found.add(new Expression.Series(one.series().pathFor(pattern)));
      }
      SelectedSeries.requireColumns(found.size());
    }
    return found;
  }

  StatementResult.Rows rows() throws StatusException {
    List<Column> columns = SeriesSlice.of(columns(), select.series());
    SelectedSeries.reserveColumns(columns.stream().mapToLong(column -> column.read().size()).sum());
    if (columns.isEmpty()) {
      return RowOrder.NOTHING;
    }
    for (Column column : columns) {
      column.read().forEach(one -> calls.add(column.shown(), one));
      places.putIfAbsent(column.shown(), places.size());
    }
    int shownColumns = places.size();
    boolean descending = byTime() && select.orderBy().get(0).descending();
    boolean inOrder =
        byTime()
            && !(descending && RowsPlan.madeAscending(places.keySet(), select, context.held()));
    List<SortColumn> keys = inOrder ? List.of() : sortColumns();
    plan = new RowsPlan(wanted(), series.regions(), this::found);
    plan.checkWhere();
    List<TSDataType> types = plan.types();
    List<ResultColumn> results = new ArrayList<>();
    for (Column column : columns) {
      int place = places.get(column.shown());
      TSDataType type = RowOrder.known(types.get(place));
      String source = RowsWanted.seriesOf(column.shown());
      String unnamed = ExpressionText.of(column.shown());
      results.add(new ResultColumn(column.name(), type, place, source, unnamed));
    }
    boolean withTime = calls.inputs().isEmpty() || select.groupBy().rows() != null;
    aliases.requireOwnNames(results, withTime);
    boolean asRead = keys.isEmpty() && select.fill() == null;
    RowBlocks rows = plan.open(inOrder && descending, asRead ? RowOrder.wanted(select.rows()) : 0);
    rows = plan.filled(rows, select.fill(), types, inOrder && descending);
    rows = RowOrder.ordered(rows, select.rows(), types, keys, shownColumns, context.profile());
    return new StatementResult.Rows(results, withTime, rows);
  }

  /** Returns the lineage of a column of {@link #rows}. */
  Lineage lineage(ResultColumn column) {
    return plan.lineage(column.block());
  }

  private SelectedSeries.Found found(String name) {
    return series.at(name);
  }

  /** Whether rows are ordered by time. Times are unique, so further keys have no effect. */
  private boolean byTime() {
    return !select.orderBy().isEmpty()
        && select.orderBy().get(0).value() instanceof Expression.Time;
  }

  private List<Column> columns() throws StatusException {
    List<Column> columns = new ArrayList<>();
    for (Select.Column column : select.columns()) {
      List<Column> own = columns(column);
      if (column.alias() != null && own.stream().map(Column::shown).distinct().count() > 1) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR,
            "alias '%s' can only be matched with one time series".formatted(column.alias()));
      }
      columns.addAll(own);
      SelectedSeries.requireColumns(columns.size());
    }
    return columns;
  }

  private List<Column> columns(Select.Column column) throws StatusException {
    List<Expression> all = read.columns(column.value());
    if (select.groupBy().levels().isEmpty()) {
      return all.stream().map(one -> column(column, one, List.of(one))).toList();
    }
    // Only one name of each group is kept.
    List<Expression> names =
        Reservation.scoped(() -> shown(Levels.countsAll(column.value())).columns(column.value()));
    Map<Expression, List<Expression>> groups = new LinkedHashMap<>();
    for (int i = 0; i < all.size(); i++) {
      groups.computeIfAbsent(names.get(i), absent -> new ArrayList<>()).add(all.get(i));
    }
    return groups.entrySet().stream()
        .map(group -> column(column, group.getKey(), group.getValue()))
        .toList();
  }

  private static Column column(Select.Column column, Expression shown, List<Expression> read) {
    String name = column.alias() == null ? ExpressionText.of(shown) : column.alias();
    return new Column(name, shown, read);
  }

  private List<SortColumn> sortColumns() throws StatusException {
    List<SortColumn> keys = new ArrayList<>();
    for (SortKey key : aliases.orderBy()) {
      if (key.value() instanceof Expression.Time) {
        keys.add(new SortColumn(SortColumn.TIME, key.descending(), false));
        continue;
      }
      Expression value = RowOrder.key(key.value(), shown);
      read.columns(key.value()).forEach(one -> calls.add(value, one));
      places.putIfAbsent(value, places.size());
      keys.add(new SortColumn(places.get(value), key.descending(), key.nullsFirst()));
    }
    return keys;
  }

  private RowsWanted wanted() throws StatusException {
    Expression having = aliases.having();
    if (having != null) {
      if (context.held()) {
        requireOneMatch(having);
      }
      Expression fed = read.condition(having);
      having = shown.condition(having);
      calls.add(having, fed);
    }
    GroupBy.Rows groups = select.groupBy().rows();
    TimeRange times = RowOrder.times(select);
    Expression groupedBy = select.groupBy().value();
    return new RowsWanted(
        List.copyOf(places.keySet()),
        calls,
        times,
        select.where() == null || allHeld
            ? null
            : Expansion.in(this::series).condition(select.where()),
        having,
        groups,
        groupedBy == null ? null : RowOrder.groupedBy(groupedBy, read),
        holding,
        context);
  }

  private void requireOneMatch(Expression having) throws StatusException {
    if (shown.columns(having).stream().distinct().count() > 1) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "With HOLD, HAVING cannot apply to the columns of several series at once. Add ALIGN BY DEVICE to filter each device.");
    }
  }
}

package io.sluice.datanode.query;

import io.sluice.common.memory.Reservation;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.operator.DeviceRows;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.query.plan.Lineage;
import io.sluice.datanode.query.plan.QueryContext;
import io.sluice.datanode.query.plan.RowsPlan;
import io.sluice.datanode.query.plan.RowsWanted;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.Select;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.tsfile.enums.TSDataType;

/**
 * ALIGN BY DEVICE: a column for each measurement, which all devices share, and the rows of one
 * device after the other.
 */
final class ByDevice {
  /** The heap for an entry of {@link #columnSeries}, besides its name. */
  private static final int SERIES_BYTES = 80;

  private final Select select;
  private final SelectedSeries series;
  private final QueryContext context;
  private final Aliases aliases;
  private final Expansion measurements = Expansion.in(this::measurements);

  /** The series that the columns read, by device and by the measurement or alias in SELECT. */
  private final Map<String, SelectedSeries.Found> columnSeries = new HashMap<>();

  /** Distinct columns of the rows, behind that of the device, with their positions. */
  private final Map<Expression, Integer> places = new LinkedHashMap<>();

  private List<String> shownDevices = List.of();
  private DevicePlans plans;

  /**
   * @param name its title
   */
  private record Column(String name, Expression value) {}

  ByDevice(Select select, SelectedSeries series, QueryContext context) {
    this.select = select;
    this.series = series;
    this.context = context;
    this.aliases = new Aliases(select);
  }

  private List<Expression.Series> measurements(Expression.Path path) throws StatusException {
    if (Paths.isEndTime(path)) {
      return List.of(new Expression.Series(RowsWanted.END_TIME));
    }
    Set<Expression.Series> found = new LinkedHashSet<>();
    for (PathPattern pattern : Paths.patterns(select.prefixes(), path.nodes())) {
      for (SelectedSeries.Found one : series.matching(pattern)) {
        String name = one.series().pathFor(pattern);
        if (columnSeries.put(name, one) == null) {
          Reservation.current().add(SERIES_BYTES + name.length());
        }
        found.add(new Expression.Series(name.substring(one.series().device().length() + 1)));
      }
    }
    return List.copyOf(found);
  }

  StatementResult.Rows rows() throws StatusException {
    List<Column> columns = SeriesSlice.of(columns(), select.series());
    SelectedSeries.reserveColumns(columns.size());
    if (columns.isEmpty()) {
      return RowOrder.NOTHING;
    }
    boolean aggregated = columns.stream().anyMatch(column -> AggregateCalls.in(column.value()));
    boolean grouped = select.groupBy().rows() != null;
    columns.forEach(column -> places.putIfAbsent(column.value(), 1 + places.size()));
    int shown = 1 + places.size();
    boolean ascending = RowsPlan.madeAscending(places.keySet(), select, select.hasHold());
    DeviceOrder order = new DeviceOrder(aliases.orderBy(), measurements, places, ascending);
    List<Expression> values = List.copyOf(places.keySet());
    plans = new DevicePlans(select, series, columnSeries, context, values, having());
    List<String> devices = new ArrayList<>(plans.withAny(devices()));
    plans.requireGroupedSeries(devices);
    List<TSDataType> types = plans.types(devices);
    if (order.devicesDescending()) {
      Collections.reverse(devices);
    }
    shownDevices = List.copyOf(devices);
    List<TSDataType> all = new ArrayList<>(types);
    all.add(0, TSDataType.TEXT);
    List<ResultColumn> results = new ArrayList<>();
    results.add(new ResultColumn("Device", TSDataType.TEXT, 0));
    for (Column column : columns) {
      int place = places.get(column.value());
      String source = RowsWanted.seriesOf(column.value());
      String unnamed = ExpressionText.of(column.value());
      results.add(new ResultColumn(column.name(), all.get(place), place, source, unnamed));
    }
    boolean withTime = !aggregated || grouped;
    aliases.requireOwnNames(results, withTime);
    RowBlocks rows =
        new DeviceRows(
            devices,
            device -> {
              RowsPlan plan = plans.of(device);
              plan.typed(types);
              RowBlocks own = plan.open(order.timesDescending(), 0);
              return plan.filled(own, select.fill(), types, order.timesDescending());
            });
    rows = context.profile().measure("Align by device", rows);
    rows = RowOrder.ordered(rows, select.rows(), all, order.keys(), shown, context.profile());
    return new StatementResult.Rows(results, withTime, rows);
  }

  /** Returns the lineages of the columns of {@link #rows} for one device. */
  Function<ResultColumn, Lineage> lineages(String device) throws StatusException {
    RowsPlan plan = plans.of(device);
    plan.discard();
    return column -> plan.lineage(column.block() - 1);
  }

  /** The devices of {@link #rows}, in order. */
  List<String> shownDevices() {
    return shownDevices;
  }

  private List<Column> columns() throws StatusException {
    List<Column> columns = new ArrayList<>();
    for (Select.Column column : select.columns()) {
      List<Expression> all = measurements.columns(column.value());
      if (column.alias() != null && all.size() > 1) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR,
            "alias '%s' can only be matched with one time series".formatted(column.alias()));
      }
      for (Expression one : all) {
        String name = column.alias() == null ? ExpressionText.of(one) : column.alias();
        columns.add(new Column(name, one));
      }
    }
    return columns;
  }

  private Expression having() throws StatusException {
    Expression having = aliases.having();
    return having == null ? null : measurements.condition(having);
  }

  /** The devices with a series that SELECT names, ordered by name. */
  private Set<String> devices() {
    Set<String> devices = new TreeSet<>();
    for (Select.Column column : select.columns()) {
      for (PathPattern pattern : Paths.patterns(select.prefixes(), column.value())) {
        series.matching(pattern).forEach(one -> devices.add(one.series().device()));
      }
    }
    return devices;
  }
}

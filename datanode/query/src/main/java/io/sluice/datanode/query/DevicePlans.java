package io.sluice.datanode.query;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.query.plan.Holding;
import io.sluice.datanode.query.plan.QueryContext;
import io.sluice.datanode.query.plan.RowsPlan;
import io.sluice.datanode.query.plan.RowsWanted;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.Select;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Plans the rows of one device at a time: binds columns, which name measurements, to the device's
 * series.
 */
final class DevicePlans {
  private final Select select;
  private final SelectedSeries series;
  private final Map<String, SelectedSeries.Found> columnSeries;
  private final QueryContext context;
  private final List<Expression> columns;
  private final Expression having;
  private final AggregateCalls calls = new AggregateCalls();

  /** Null unless the query holds or integrates values. */
  private final HoldRule rule;

  /**
   * @param columnSeries by device and column; a condition's series are none of a column
   * @param columns of each device's rows, with measurements in place of paths
   * @param having likewise; null for none
   */
  DevicePlans(
      Select select,
      SelectedSeries series,
      Map<String, SelectedSeries.Found> columnSeries,
      QueryContext context,
      List<Expression> columns,
      Expression having) {
    this.select = select;
    this.series = series;
    this.columnSeries = columnSeries;
    this.context = context;
    this.columns = columns;
    this.having = having;
    this.rule = series.gaps() == null ? null : new HoldRule(select, series);
    columns.forEach(column -> calls.add(column, column));
    if (having != null) {
      calls.add(having, having);
    }
  }

  RowsPlan of(String device) throws StatusException {
    Expansion conditions = Expansion.in(path -> ofDevice(device, path));
    Expression groupedBy = select.groupBy().value();
    Expression where = select.where() == null ? null : conditions.condition(select.where());
    Expression grouped = groupedBy == null ? null : conditions.condition(groupedBy);
    Function<String, SelectedSeries.Found> named = name -> found(device, name);
    Holding holding = null;
    QueryContext own = context;
    if (series.gaps() != null) {
      HoldRule ofDevice = rule.ofDevice(named, Stream.of(where, grouped));
      holding = new Holding(series.gaps(), expression -> where, ofDevice::holds);
      Collection<Expression> terms = calls.inputs().isEmpty() ? columns : calls.inputs().keySet();
      own = select.hasHold() || ofDevice.holdsAny(terms.stream()) ? context : context.stored();
    }
    RowsWanted wanted =
        new RowsWanted(
            columns,
            calls,
            RowOrder.times(select),
            where,
            having,
            select.groupBy().rows(),
            grouped,
            holding,
            own);
    return new RowsPlan(wanted, series.regions(), named);
  }

  private List<Expression.Series> ofDevice(String device, Expression.Path path) {
    List<List<String>> prefix = List.of(PathPattern.parse(device).nodes());
    List<Expression.Series> found = new ArrayList<>();
    for (PathPattern pattern : Paths.patterns(prefix, path.nodes())) {
      for (SelectedSeries.Found one : series.matching(pattern)) {
        found.add(new Expression.Series(one.series().key().path()));
      }
    }
    return found;
  }

  /** The series of a measurement, or of a whole path as in conditions. */
  private SelectedSeries.Found found(String device, String name) {
    SelectedSeries.Found own = columnSeries.get(device + "." + name);
    return own == null ? series.at(name) : own;
  }

  /** The devices that have any of the columns' series. */
  List<String> withAny(Collection<String> devices) {
    Set<String> names = names();
    return devices.stream()
        .filter(device -> names.stream().anyMatch(name -> found(device, name) != null))
        .toList();
  }

  /** Refuses a GROUP BY on series that none of the devices has. */
  void requireGroupedSeries(List<String> devices) throws StatusException {
    Expression groupedBy = select.groupBy().value();
    if (groupedBy == null) {
      return;
    }
    for (String device : devices) {
      if (!Expansion.in(path -> ofDevice(device, path)).columns(groupedBy).isEmpty()) {
        return;
      }
    }
    throw new StatusException(
        StatusCode.SEMANTIC_ERROR,
        ExpressionText.of(groupedBy) + " in group by clause doesn't exist.");
  }

  private Set<String> names() {
    Set<String> names = new TreeSet<>();
    columns.forEach(column -> names(column, names));
    return names;
  }

  private static void names(Expression expression, Set<String> names) {
    if (expression instanceof Expression.Series one) {
      names.add(one.name());
    }
    expression.parts().forEach(part -> names(part, names));
  }

  /**
   * Types of the columns over all devices. Of devices with equal types only one is planned.
   *
   * @throws StatusException when a column has different types in two devices
   */
  List<TSDataType> types(List<String> devices) throws StatusException {
    List<TSDataType> types =
        new ArrayList<>(Collections.nCopies(columns.size(), TSDataType.UNKNOWN));
    Set<String> names = names();
    String[] origins = new String[columns.size()];
    Set<List<TSDataType>> seen = new HashSet<>();
    for (String device : devices) {
      List<TSDataType> own = new ArrayList<>();
      for (String name : names) {
        SelectedSeries.Found found = found(device, name);
        own.add(found == null ? TSDataType.UNKNOWN : found.series().spec().type());
      }
      if (seen.add(own)) {
        RowsPlan plan = of(device);
        plan.checkWhere();
        plan.discard();
        merge(types, origins, plan.types(), device);
      }
    }
    types.replaceAll(RowOrder::known);
    return types;
  }

  private void merge(List<TSDataType> types, String[] origins, List<TSDataType> own, String device)
      throws StatusException {
    for (int i = 0; i < types.size(); i++) {
      TSDataType before = types.get(i);
      if (before == TSDataType.UNKNOWN) {
        types.set(i, own.get(i));
        origins[i] = device;
      } else if (own.get(i) != TSDataType.UNKNOWN && own.get(i) != before) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR,
            "ALIGN BY DEVICE: the data types of the same measurement column should be the same"
                + " across devices. %s is %s in %s, but %s in %s. Use CAST, or ALTER TIMESERIES ... SET DATA TYPE with a wildcard."
                    .formatted(
                        ExpressionText.of(columns.get(i)), before, origins[i], own.get(i), device));
      }
    }
  }
}

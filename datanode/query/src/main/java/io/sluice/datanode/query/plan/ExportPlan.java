package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.operator.DeviceRows;
import io.sluice.datanode.query.plan.SelectedSeries.Found;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.Slice;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * The result of a SELECT for an export, in which series take their gaps along.
 *
 * @param series those of the query, as its user sees them
 * @param unrestricted the same regions, regardless of the user's privileges
 */
public record ExportPlan(Select select, SelectedSeries series, ClusterRegions unrestricted) {
  private static final String PARTIAL =
      "The export lacks the @quality and @online series that HOLD needs, because the query filters,"
          + " limits or sorts the points. Select the series only by a time range, or pass --no-gaps.";

  /** Returns whether a query lists stored points under the names of their series. */
  public static boolean listsSeries(Select select) {
    return !select.last()
        && !select.hasHold()
        && select.groupBy().equals(GroupBy.NOTHING)
        && select.columns().stream()
            .allMatch(
                column -> column.value() instanceof Expression.Path && column.alias() == null);
  }

  /**
   * Replaces the rows of such a query, and closes them, if any of its series has gap series.
   *
   * @param now the present timestamp
   */
  public StatementResult replace(StatementResult.Rows plain, long now) throws StatusException {
    Map<SeriesKey, Found> selected = selected(plain.columns());
    var gaps = new ExportedGaps(unrestricted, selected, select.times());
    if (!gaps.hasGapSeries() || select.times().empty()) {
      return plain;
    } else if (!isWholeRange()) {
      return plain.withNote(PARTIAL);
    }
    Map<SeriesKey, ExportedSeries> all = gaps.complete(series.regions(), now);
    SelectedSeries.requireColumns(all.size());
    SelectedSeries.reserveColumns(all.size());
    StatementResult.Rows rows = select.byDevice() ? byDevice(all, plain.columns()) : byTime(all);
    plain.blocks().close();
    return rows;
  }

  private boolean isWholeRange() {
    return select.where() == null
        && select.fill() == null
        && select.rows().equals(Slice.ALL)
        && select.orderBy().stream()
            .allMatch(key -> !select.byDevice() && key.value() instanceof Expression.Time);
  }

  /** Returns the series of some columns, by the names that the columns give them. */
  private Map<SeriesKey, Found> selected(List<ResultColumn> columns) {
    Map<SeriesKey, Found> selected = new LinkedHashMap<>();
    Set<String> names =
        columns.stream()
            .map(ResultColumn::series)
            .filter(Objects::nonNull)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    if (!select.byDevice()) {
      for (String path : names) {
        Found one = series.at(path);
        if (one == null) {
          continue; // It has just been deleted.
        }
        String device = one.key().device();
        selected.put(new SeriesKey(device, path.substring(device.length() + 1)), one);
      }
      return selected;
    }
    for (Found one : series.all()) {
      Stream.of(one.key().measurement(), one.series().properties().alias())
          .filter(names::contains)
          .forEach(name -> selected.put(new SeriesKey(one.key().device(), name), one));
    }
    return selected;
  }

  private StatementResult.Rows byTime(Map<SeriesKey, ExportedSeries> all) throws StatusException {
    List<ResultColumn> columns = new ArrayList<>();
    all.forEach(
        (name, one) -> columns.add(new ResultColumn(name.path(), one.type(), columns.size())));
    boolean descending = !select.orderBy().isEmpty() && select.orderBy().get(0).descending();
    return new StatementResult.Rows(
        columns,
        /* withTime= */ true,
        new ExportedRows(
            unrestricted,
            List.copyOf(all.values()),
            columns.stream().map(ResultColumn::type).toList(),
            select.times(),
            descending));
  }

  private StatementResult.Rows byDevice(
      Map<SeriesKey, ExportedSeries> all, List<ResultColumn> plain) {
    Map<String, TSDataType> types = new LinkedHashMap<>();
    plain.stream().skip(1).forEach(column -> types.put(column.name(), column.type()));
    // Only the types of qualities can differ between devices.
    all.forEach(
        (name, one) ->
            types.merge(name.measurement(), one.type(), (a, b) -> a == b ? a : TSDataType.DOUBLE));
    List<ResultColumn> columns = new ArrayList<>(List.of(plain.get(0)));
    types.forEach((name, type) -> columns.add(new ResultColumn(name, type, columns.size())));
    var absent = new ExportedSeries(null);
    return new StatementResult.Rows(
        columns,
        /* withTime= */ true,
        new DeviceRows(
            all.keySet().stream().map(SeriesKey::device).distinct().sorted().toList(),
            device ->
                new ExportedRows(
                    unrestricted,
                    types.keySet().stream()
                        .map(name -> all.getOrDefault(new SeriesKey(device, name), absent))
                        .toList(),
                    List.copyOf(types.values()),
                    select.times(),
                    /* descending= */ false)));
  }
}

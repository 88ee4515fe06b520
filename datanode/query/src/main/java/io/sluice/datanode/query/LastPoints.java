package io.sluice.datanode.query;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.operator.FilteredRows;
import io.sluice.datanode.query.operator.SortColumn;
import io.sluice.datanode.query.plan.ScanPlan;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.SortKey;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.NoRows;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * SELECT LAST: a row for each series with its last point; one without a point has no row. Regions
 * answer for many series at once, except for texts. Not thread-safe.
 */
final class LastPoints implements RowBlocks {
  /** The column of the series' paths. */
  static final int SERIES = 0;

  private static final int BLOCK_SERIES = 1_000;
  private static final String[] COLUMNS = {"Timeseries", "Value", "DataType"};

  private final ClusterRegions regions;
  private final List<SelectedSeries.Found> series;
  private final TimeRange times;

  /** The condition on a point's time; null for none. */
  private final ColumnExpression condition;

  private int next;

  private record Point(long timeMs, String text) {}

  private LastPoints(
      ClusterRegions regions,
      List<SelectedSeries.Found> series,
      TimeRange times,
      ColumnExpression condition) {
    this.regions = regions;
    this.series = series;
    this.times = times;
    this.condition = condition;
  }

  /**
   * Rows in the order of {@code series}.
   *
   * @param condition on the time of a point; null for none
   */
  static StatementResult.Rows of(
      ClusterRegions regions,
      List<SelectedSeries.Found> series,
      TimeRange times,
      ColumnExpression condition) {
    StatementResult.Rows empty = table().result();
    return new StatementResult.Rows(
        empty.columns(), true, new LastPoints(regions, series, times, condition));
  }

  /** The keys as columns of the rows. */
  static List<SortColumn> order(List<SortKey> given) throws StatusException {
    List<SortColumn> keys = new ArrayList<>();
    for (SortKey key : given) {
      String name = ExpressionText.of(key.value());
      int column = key.value() instanceof Expression.Time ? SortColumn.TIME : COLUMNS.length;
      for (int i = 0; i < COLUMNS.length; i++) {
        column = COLUMNS[i].equalsIgnoreCase(name) ? i : column;
      }
      if (column == COLUMNS.length) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR,
            name + " in order by clause doesn't exist in the result of last query.");
      }
      keys.add(new SortColumn(column, key.descending(), key.nullsFirst()));
    }
    return keys;
  }

  private static ResultTable table() {
    return new ResultTable().text(COLUMNS).withTime();
  }

  @Override
  public TsBlock next() throws StatusException {
    TsBlock block = null;
    while (block == null && next < series.size() && !times.empty()) {
      int end = Math.min(series.size(), next + BLOCK_SERIES);
      block = points(series.subList(next, end));
      next = end;
    }
    return block;
  }

  private TsBlock points(List<SelectedSeries.Found> some) throws StatusException {
    List<Point> points = new ArrayList<>(Collections.nCopies(some.size(), null));
    List<Integer> others = told(some, points);
    List<Point> read = regions.each(others, place -> read(some.get(place)));
    for (int i = 0; i < read.size(); i++) {
      points.set(others.get(i), read.get(i));
    }
    ResultTable table = table();
    for (int i = 0; i < points.size(); i++) {
      Point point = points.get(i);
      if (point != null) {
        SeriesInfo one = some.get(i).series();
        table.rowAt(point.timeMs(), one.key().path(), point.text(), one.spec().type().name());
      }
    }
    return table.blocks().next();
  }

  /**
   * Gets the points that regions know from statistics.
   *
   * @return the places of the other series
   */
  private List<Integer> told(List<SelectedSeries.Found> some, List<Point> points)
      throws StatusException {
    ScanPlan plan = new ScanPlan(regions);
    List<Integer> asked = new ArrayList<>();
    List<Integer> others = new ArrayList<>();
    for (int i = 0; i < some.size(); i++) {
      boolean known = condition == null && Statistic.LAST.known(typeOf(some.get(i)));
      (known ? asked : others).add(i);
      if (known) {
        plan.place(some.get(i));
      }
    }
    List<Statistic> wanted = List.of(Statistic.LAST_MS, Statistic.LAST);
    try (RowBlocks rows =
        asked.isEmpty() ? NoRows.INSTANCE : plan.summarize(times, Panes.ONE, wanted)) {
      TsBlock row = rows.next();
      for (int i = 0; row != null && i < asked.size(); i++) {
        Column timeMs = row.getColumn(2 * i);
        if (!timeMs.isNull(0)) {
          String value = text(typeOf(some.get(asked.get(i))), row.getColumn(2 * i + 1));
          points.set(asked.get(i), new Point(timeMs.getLong(0), value));
        }
      }
      return others;
    } catch (StatusException e) {
      if (e.code() != StatusCode.UNSUPPORTED) {
        throw e;
      }
      // A node of the first release leads some of these regions.
      return IntStream.range(0, some.size()).boxed().toList();
    }
  }

  /** Null when there is none. */
  private Point read(SelectedSeries.Found one) throws StatusException {
    List<TSDataType> types = List.of(typeOf(one));
    int points = condition == null ? 1 : 0;
    ScanRequest request = new ScanRequest(List.of(one.series().key()), types, times, true, points);
    try (RowBlocks rows = filtered(one.region().scan(request))) {
      TsBlock block = rows.next();
      return block == null
          ? null
          : new Point(block.getTimeByIndex(0), text(typeOf(one), block.getColumn(0)));
    }
  }

  private RowBlocks filtered(RowBlocks blocks) {
    return condition == null ? blocks : new FilteredRows(blocks, condition);
  }

  private static TSDataType typeOf(SelectedSeries.Found one) {
    return one.series().spec().type();
  }

  private static String text(TSDataType type, Column column) {
    return switch (type) {
      case BOOLEAN -> Boolean.toString(column.getBoolean(0));
      case INT32 -> Integer.toString(column.getInt(0));
      case DATE -> TSDataType.getDateStringValue(column.getInt(0));
      case INT64, TIMESTAMP -> Long.toString(column.getLong(0));
      case FLOAT -> Float.toString(column.getFloat(0));
      case DOUBLE -> Double.toString(column.getDouble(0));
      case BLOB -> "0x" + HexFormat.of().formatHex(column.getBinary(0).getValues());
      default -> column.getBinary(0).getStringValue(StandardCharsets.UTF_8);
    };
  }

  @Override
  public void close() {}
}

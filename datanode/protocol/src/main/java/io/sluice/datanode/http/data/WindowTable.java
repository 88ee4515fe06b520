package io.sluice.datanode.http.data;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.SeriesQueries;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.CalendarWindows;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Hold;
import io.sluice.storage.point.SeriesInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.tsfile.read.common.block.TsBlock;

/** Writes a row for each series and window, or in the wide layout for each window. */
final class WindowTable {
  private static final int WIDE_SERIES_MAX = 1_000;

  /** The length of the shortest time with its offset and the end of the line. */
  private static final int ROW_BYTES_MIN = 27;

  private final SeriesQueries queries;
  private final Link.Windowing windowing;
  private final List<WindowFunction> functions;
  private final CellFormat format;
  private final CsvBody body;

  /** The rows of the wide layout that the current batch has written. */
  private int wideRows;

  /** Some windows of all series of one query. */
  private record Results(List<ResultColumn> columns, TsBlock block) {}

  WindowTable(SeriesQueries queries, Link.Windowing windowing, CellFormat format, CsvBody body) {
    this.queries = queries;
    this.windowing = windowing;
    this.functions = windowing.aggregates().functions();
    this.format = format;
    this.body = body;
  }

  void write(List<SeriesInfo> series, Function<SeriesInfo, Hold> holds)
      throws HttpException, StatusException {
    for (WindowFunction function : functions) {
      if (series.stream().noneMatch(one -> function.appliesTo(one.spec().type()))) {
        throw HttpException.badRequest(
            "%s needs numbers or booleans, but no selected series has them. Use functions=last_value or count, or get the values from readings.csv."
                .formatted(function.word()));
      }
    }
    for (SeriesInfo one : series) {
      windowing.aggregates().check(one, isHeld(holds.apply(one)));
    }
    if (windowing.wide()) {
      writeWide(series, holds);
    } else {
      writeLong(series, holds);
    }
  }

  private static boolean isHeld(Hold hold) {
    return hold != null && hold.kind() != Hold.Kind.AUTOMATIC;
  }

  private void writeLong(List<SeriesInfo> series, Function<SeriesInfo, Hold> holds)
      throws StatusException {
    body.beginRow(CellFormat.TIME)
        .add(CellFormat.NAMES)
        .add(functions.stream().map(WindowFunction::word).toList());
    endLongRow("held");
    expectPerWindow(
        series.stream()
            .mapToLong(one -> (long) ROW_BYTES_MIN + format.names(one).length() + functions.size())
            .sum());
    for (Batch batch : split(series, holds, Batch.SERIES_MAX)) {
      read(batch, (columns, block) -> writeRows(batch, new Results(columns, block)));
    }
  }

  private List<Batch> split(List<SeriesInfo> series, Function<SeriesInfo, Hold> holds, int size) {
    Aggregates aggregates = windowing.aggregates();
    return Batch.split(
        series,
        holds,
        hold -> aggregates.mergesPoints(hold) ? Batch.MERGED_SERIES_MAX : size,
        aggregates.readsValues());
  }

  private void writeRows(Batch batch, Results results) throws StatusException {
    for (int index = 0; index < batch.series().size(); index++) {
      body.useSection(batch.first() + index);
      String names = format.names(batch.series().get(index));
      for (int row = 0; row < results.block().getPositionCount(); row++) {
        body.beginRow(format.time(results.block().getTimeByIndex(row))).add(names);
        addValues(batch.series(), index, results, row);
        endLongRow(Boolean.toString(isHeld(batch.hold())));
      }
    }
  }

  private void endLongRow(String held) throws StatusException {
    if (windowing.marksHeld()) {
      body.add(held);
    }
    body.endRow();
  }

  private void writeWide(List<SeriesInfo> series, Function<SeriesInfo, Hold> holds)
      throws HttpException, StatusException {
    if (series.size() > WIDE_SERIES_MAX) {
      throw HttpException.badRequest(
          "The link selects %d series, but the wide layout has room for %d. Select fewer series, or remove layout."
              .formatted(series.size(), WIDE_SERIES_MAX));
    }
    body.beginRow(CellFormat.TIME);
    for (SeriesInfo one : series) {
      String path = one.key().path();
      String mark = windowing.marksHeld() && isHeld(holds.apply(one)) ? " (held)" : "";
      for (WindowFunction function : functions) {
        String title = functions.size() == 1 ? path : function.word() + "(" + path + ")";
        body.add(format.name(title + mark));
      }
    }
    body.endRow();
    expectPerWindow(ROW_BYTES_MIN + (long) series.size() * functions.size());
    for (Batch batch : split(series, holds, WIDE_SERIES_MAX)) {
      wideRows = 0;
      read(
          batch,
          (columns, block) -> writeColumns(batch, series.size(), new Results(columns, block)));
    }
  }

  /** If there are several batches, each row is a section that they continue in turn. */
  private void writeColumns(Batch batch, int seriesCount, Results results) throws StatusException {
    List<SeriesInfo> series = batch.series();
    for (int row = 0; row < results.block().getPositionCount(); row++) {
      body.useSection(series.size() == seriesCount ? 0 : wideRows++);
      if (batch.first() == 0) {
        body.beginRow(format.time(results.block().getTimeByIndex(row)));
      }
      for (int index = 0; index < series.size(); index++) {
        addValues(series, index, results, row);
      }
      if (batch.first() + series.size() == seriesCount) {
        body.endRow();
      }
    }
  }

  /** Rejects too many windows before any is computed. */
  private void expectPerWindow(long bytes) throws StatusException {
    GroupBy.Windows windows = windowing.windows();
    CalendarWindows calendar = windows.calendar();
    double span = (double) windows.times().last() - (double) windows.times().first();
    double length =
        (double)
            (windows.length().months() == 0
                ? windows.length().ticks()
                : calendar.base().precision().ticks(Duration.ofDays(31)));
    // The shifts of a day can differ in length, so a part of a day may have fewer than its share.
    double count = Math.floor(span / length) - (calendar == null ? 0 : calendar.starts().size());
    body.expect((long) (Math.max(0, count) * (double) bytes));
  }

  /**
   * Reads a column for each series and function. A count takes the place of a function that does
   * not apply, so that the columns are regular and every series has its windows.
   */
  private void read(Batch batch, SeriesQueries.Rows rows) throws StatusException {
    List<Expression> calls = new ArrayList<>();
    for (SeriesInfo one : batch.series()) {
      for (WindowFunction function : functions) {
        WindowFunction called =
            function.appliesTo(one.spec().type()) ? function : WindowFunction.COUNT;
        calls.add(windowing.aggregates().call(called, one, isHeld(batch.hold())));
      }
    }
    queries.windows(calls, batch.hold(), windowing.windows(), rows);
  }

  private void addValues(List<SeriesInfo> series, int index, Results results, int row)
      throws StatusException {
    for (int i = 0; i < functions.size(); i++) {
      WindowFunction function = functions.get(i);
      ResultColumn described = results.columns().get(index * functions.size() + i);
      String value = body.text(described, results.block(), row);
      if (value == null || !function.appliesTo(series.get(index).spec().type())) {
        body.add("");
      } else {
        body.add(
            function == WindowFunction.COUNT ? value : format.aggregate(described.type(), value));
      }
    }
  }
}

package io.sluice.datanode.http.data;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.ColumnText;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
import io.sluice.storage.point.SeriesInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** Writes a row for each series and window, or in the wide layout for each window. */
final class WindowTable {
  private static final int WIDE_SERIES_MAX = 1_000;

  /** The length of the shortest time with its offset and the end of the line. */
  private static final int ROW_BYTES_MIN = 27;

  private final LinkQueries queries;
  private final Link.Windowing windowing;
  private final List<WindowFunction> functions;
  private final CellFormat format;
  private final CsvBody body;

  /** Some windows of all series of one query. */
  private record Results(List<ResultColumn> columns, TsBlock block) {}

  WindowTable(LinkQueries queries, Link.Windowing windowing, CellFormat format, CsvBody body) {
    this.queries = queries;
    this.windowing = windowing;
    this.functions = windowing.aggregates().functions();
    this.format = format;
    this.body = body;
  }

  void write(List<SeriesInfo> series) throws HttpException, StatusException {
    if (windowing.wide()) {
      writeWide(series);
    } else {
      writeLong(series);
    }
  }

  private void writeLong(List<SeriesInfo> series) throws StatusException {
    body.add(CellFormat.TIME)
        .add(CellFormat.NAMES)
        .add(functions.stream().map(WindowFunction::word).toList())
        .endRow();
    expectPerWindow(
        series.stream()
            .mapToLong(one -> (long) ROW_BYTES_MIN + format.names(one).length() + functions.size())
            .sum());
    int size = windowing.aggregates().mergesPoints() ? Batch.MERGED_SERIES_MAX : Batch.SERIES_MAX;
    for (Batch batch : Batch.split(series, size)) {
      queries.windows(
          calls(batch.series()), (columns, block) -> writeRows(batch, new Results(columns, block)));
    }
  }

  private void writeRows(Batch batch, Results results) throws StatusException {
    for (int index = 0; index < batch.series().size(); index++) {
      body.useSection(batch.first() + index);
      String names = format.names(batch.series().get(index));
      for (int row = 0; row < results.block().getPositionCount(); row++) {
        body.add(format.time(results.block().getTimeByIndex(row))).add(names);
        addValues(batch.series(), index, results, row);
        body.endRow();
      }
    }
  }

  private void writeWide(List<SeriesInfo> series) throws HttpException, StatusException {
    if (series.size() > WIDE_SERIES_MAX) {
      throw HttpException.badRequest(
          "The link selects %d series, but the wide layout has room for %d. Select fewer series, or remove layout."
              .formatted(series.size(), WIDE_SERIES_MAX));
    }
    body.add(CellFormat.TIME);
    for (SeriesInfo one : series) {
      String path = one.key().path();
      for (WindowFunction function : functions) {
        body.add(format.name(functions.size() == 1 ? path : function.word() + "(" + path + ")"));
      }
    }
    body.endRow();
    expectPerWindow(ROW_BYTES_MIN + (long) series.size() * functions.size());
    queries.windows(
        calls(series),
        (columns, block) -> {
          var results = new Results(columns, block);
          for (int row = 0; row < block.getPositionCount(); row++) {
            body.add(format.time(block.getTimeByIndex(row)));
            for (int index = 0; index < series.size(); index++) {
              addValues(series, index, results, row);
            }
            body.endRow();
          }
        });
  }

  /** Rejects too many windows before any is computed. */
  private void expectPerWindow(long bytes) throws StatusException {
    GroupBy.Windows windows = windowing.windows();
    double longest =
        windows.length().months() == 0
            ? (double) windows.length().ticks()
            : (double) windows.calendar().base().precision().ticks(Duration.ofDays(31));
    double span = (double) windows.times().last() - (double) windows.times().first();
    body.expect((long) (Math.floor(span / longest) * (double) bytes));
  }

  /**
   * Returns a call for each series and function. A count takes the place of a function that does
   * not apply, so that the columns are regular and every series has its windows.
   */
  private List<Expression> calls(List<SeriesInfo> series) {
    List<Expression> calls = new ArrayList<>();
    for (SeriesInfo one : series) {
      for (WindowFunction function : functions) {
        WindowFunction called =
            function.appliesTo(one.spec().type()) ? function : WindowFunction.COUNT;
        calls.add(windowing.aggregates().call(called, one));
      }
    }
    return calls;
  }

  private void addValues(List<SeriesInfo> series, int index, Results results, int row) {
    for (int i = 0; i < functions.size(); i++) {
      WindowFunction function = functions.get(i);
      ResultColumn described = results.columns().get(index * functions.size() + i);
      Column column = results.block().getColumn(described.block());
      if (column.isNull(row) || !function.appliesTo(series.get(index).spec().type())) {
        body.add("");
      } else {
        String value = ColumnText.of(described.type(), column, row);
        body.add(
            function == WindowFunction.COUNT ? value : format.aggregate(described.type(), value));
      }
    }
  }
}

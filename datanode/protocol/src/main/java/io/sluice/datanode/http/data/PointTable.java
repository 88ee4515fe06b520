package io.sluice.datanode.http.data;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.http.SeriesQueries;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.sql.statement.Hold;
import io.sluice.sql.statement.Slice;
import io.sluice.storage.point.SeriesInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** Writes a row for each point. */
record PointTable(SeriesQueries queries, TimeRange times, CellFormat format, CsvBody body) {
  private record Point(long time, TSDataType type, String value) {}

  /** Writes the latest point of each series that has one. */
  void writeLatest(List<SeriesInfo> series) throws StatusException {
    writeHeader();
    for (Batch batch :
        Batch.split(series, one -> null, hold -> Batch.SERIES_MAX, /* readsValues= */ true)) {
      Map<String, Point> byPath = new HashMap<>();
      queries.latest(
          batch.series(),
          times,
          (columns, block) -> {
            for (int row = 0; row < block.getPositionCount(); row++) {
              TSDataType type = TSDataType.valueOf(body.text(columns.get(2), block, row));
              byPath.put(
                  body.text(columns.get(0), block, row),
                  new Point(
                      block.getTimeByIndex(row), type, body.text(columns.get(1), block, row)));
            }
          });
      for (SeriesInfo one : batch.series()) {
        Point point = byPath.get(one.key().path());
        if (point != null) {
          write(format.names(one), point);
        }
      }
    }
  }

  /** Writes all points. If values are held, a row without a value begins an unknown time. */
  void writeReadings(List<SeriesInfo> series, Function<SeriesInfo, Holding.Rule> rules)
      throws StatusException {
    writeHeader();
    // A held series would repeat its value at the points of the others.
    ToIntFunction<Hold> size = hold -> hold == null ? Batch.MERGED_SERIES_MAX : 1;
    Function<SeriesInfo, Hold> holds = rules.andThen(Holding.Rule::hold);
    for (Batch batch : Batch.split(series, holds, size, /* readsValues= */ true)) {
      writeRows(batch, batch.hold(), times);
      TimeRange unheld = rules.apply(batch.series().get(0)).unheld();
      if (!unheld.empty()) {
        writeRows(batch, null, unheld);
      }
    }
  }

  private void writeRows(Batch batch, Hold hold, TimeRange range) throws StatusException {
    List<String> names = batch.series().stream().map(format::names).toList();
    queries.readings(
        batch.series(),
        hold,
        range,
        Slice.ALL,
        (columns, block) -> {
          for (int index = 0; index < columns.size(); index++) {
            body.useSection(batch.first() + index);
            writeColumn(names.get(index), columns.get(index), block, hold != null);
          }
        });
  }

  private void writeColumn(String names, ResultColumn column, TsBlock block, boolean held)
      throws StatusException {
    for (int row = 0; row < block.getPositionCount(); row++) {
      String value = body.text(column, block, row);
      if (value != null || held) {
        write(names, new Point(block.getTimeByIndex(row), column.type(), value));
      }
    }
  }

  private void writeHeader() throws StatusException {
    body.beginRow(CellFormat.TIME).add(CellFormat.NAMES).add(List.of("value", "text")).endRow();
  }

  private void write(String names, Point point) throws StatusException {
    body.beginRow(format.time(point.time()))
        .add(names)
        .add(format.point(point.type(), point.value()))
        .endRow();
  }
}

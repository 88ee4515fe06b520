package io.sluice.datanode.http.data;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.ColumnText;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.storage.point.SeriesInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** Writes a row for each point. */
record PointTable(LinkQueries queries, CellFormat format, CsvBody body) {
  /** A text is copied about this often on its way into the response. */
  private static final int TEXT_COPIES = 4;

  private record Point(long time, TSDataType type, String value) {}

  /** Writes the latest point of each series that has one. */
  void writeLatest(List<SeriesInfo> series) throws StatusException {
    writeHeader();
    for (Batch batch : Batch.splitForValues(series, Batch.SERIES_MAX)) {
      Map<String, Point> byPath = new HashMap<>();
      queries.latest(
          batch.series(),
          (columns, block) -> {
            for (int row = 0; row < block.getPositionCount(); row++) {
              TSDataType type = TSDataType.valueOf(text(columns.get(2), block, row));
              byPath.put(
                  text(columns.get(0), block, row),
                  new Point(block.getTimeByIndex(row), type, text(columns.get(1), block, row)));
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
  void writeReadings(List<SeriesInfo> series, boolean held) throws StatusException {
    writeHeader();
    // A held series would repeat its value at the points of the others.
    for (Batch batch : Batch.splitForValues(series, held ? 1 : Batch.MERGED_SERIES_MAX)) {
      List<String> names = batch.series().stream().map(format::names).toList();
      queries.readings(
          batch.series(),
          (columns, block) -> {
            for (int index = 0; index < columns.size(); index++) {
              body.useSection(batch.first() + index);
              writeColumn(names.get(index), columns.get(index), block, held);
            }
          });
    }
  }

  private void writeColumn(String names, ResultColumn column, TsBlock block, boolean held)
      throws StatusException {
    for (int row = 0; row < block.getPositionCount(); row++) {
      String value = text(column, block, row);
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

  private String text(ResultColumn described, TsBlock block, int row) throws StatusException {
    Column column = block.getColumn(described.block());
    if (column.isNull(row)) {
      return null;
    }
    if (described.type().isBinary()) {
      body.expect((long) TEXT_COPIES * column.getBinary(row).getLength());
    }
    return ColumnText.of(described.type(), column, row);
  }
}

package io.sluice.datanode.statement.sender;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.ShownTime;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Slice;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * The result of a SHOW statement that has WHERE, LIMIT and OFFSET.
 *
 * @param example a valid condition, for error messages
 */
record Listing<T>(String statement, String example, List<Column<T>> columns) {
  enum Type {
    TEXT,
    /** A text in upper case, which a condition may give in any case. */
    KEYWORD,
    NUMBER,
    TIME
  }

  /**
   * One column.
   *
   * @param value returns a String for text, a Long otherwise, and null if the value is not known
   */
  record Column<T>(String name, Type type, Function<T, Object> value) {
    boolean isText() {
      return type == Type.TEXT || type == Type.KEYWORD;
    }

    Object shown(T row, ZoneId zone) {
      Object raw = value.apply(row);
      return type == Type.TIME && raw instanceof Long epochMs ? ShownTime.of(epochMs, zone) : raw;
    }
  }

  /** Returns the rows that match; {@code where} is null for all. */
  StatementResult show(Stream<T> all, Expression where, Slice slice, TimeBase base)
      throws StatusException {
    List<T> rows =
        all.filter(new ListFilter<>(this, base).of(where))
            .skip(slice.offset())
            .limit(slice.limit() == 0 ? Long.MAX_VALUE : slice.limit())
            .toList();
    ResultTable table = new ResultTable();
    for (Column<T> column : columns) {
      table.columns(
          column.type() == Type.NUMBER ? TSDataType.INT64 : TSDataType.TEXT, column.name());
    }
    return table
        .rowsOf(
            rows, row -> columns.stream().map(column -> column.shown(row, base.zone())).toArray())
        .result();
  }
}

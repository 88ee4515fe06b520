package io.sluice.datanode.http;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.held.Reporting;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Session;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Hold;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.Slice;
import io.sluice.storage.point.SeriesInfo;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Runs the queries of one request with its user's privileges, all within one deadline. They are
 * records and never text, so that a name cannot change one.
 *
 * @param description what SHOW QUERIES lists
 */
public record SeriesQueries(Session session, String description, Backoff deadline) {
  /** Receives the rows of a query. */
  @FunctionalInterface
  public interface Rows {
    void accept(List<ResultColumn> columns, TsBlock block) throws StatusException;
  }

  /** Returns the expression that selects a series. */
  public static Expression pathOf(SeriesInfo series) {
    return new Expression.Path(PathPattern.split(series.key().path()));
  }

  /** Returns the expression that selects a boolean series as 1 and 0. */
  public static Expression numberOf(SeriesInfo series) {
    return new Expression.Call(
        "cast", List.of(pathOf(series)), List.of(new Attribute("type", "INT32")));
  }

  /** Returns how some series report: see {@link Session#reporting}. */
  public Map<String, Reporting> reporting(List<PathPattern> paths, boolean forTable)
      throws StatusException {
    return session.reporting(paths, forTable, requireTime());
  }

  /** Reads the path, the value and the type of each series' latest point, all as text. */
  public void latest(List<SeriesInfo> series, TimeRange times, Rows rows) throws StatusException {
    read(select(/* last= */ true, pathsOf(series), null, times, GroupBy.NOTHING, Slice.ALL), rows);
  }

  /**
   * Reads a row for each timestamp, with a column for each series.
   *
   * @param hold null if values are not held
   */
  public void readings(List<SeriesInfo> series, Hold hold, TimeRange times, Slice slice, Rows rows)
      throws StatusException {
    read(select(/* last= */ false, pathsOf(series), hold, times, GroupBy.NOTHING, slice), rows);
  }

  /**
   * Reads a row for each window, with a column for each call.
   *
   * @param hold null if values are not held
   */
  public void windows(List<Expression> calls, Hold hold, GroupBy.Windows windows, Rows rows)
      throws StatusException {
    var groups = new GroupBy(windows, List.of(), List.of());
    read(select(/* last= */ false, calls, hold, windows.times(), groups, Slice.ALL), rows);
  }

  private static List<Expression> pathsOf(List<SeriesInfo> series) {
    return series.stream().map(SeriesQueries::pathOf).toList();
  }

  private static Select select(
      boolean last,
      List<Expression> columns,
      Hold hold,
      TimeRange times,
      GroupBy groupBy,
      Slice slice) {
    return new Select(
        last,
        /* byDevice= */ false,
        columns.stream().map(value -> new Select.Column(value, null)).toList(),
        List.of(List.of("root")),
        hold,
        times,
        /* where= */ null,
        groupBy,
        /* having= */ null,
        /* fill= */ null,
        List.of(),
        slice,
        Slice.ALL);
  }

  private void read(Select select, Rows rows) throws StatusException {
    try (Cursor cursor = session.select(select, description, requireTime())) {
      if (!select.last() && cursor.columns().size() != select.columns().size()) {
        throw seriesDeleted();
      }
      cursor.read(
          block -> {
            rows.accept(cursor.columns(), block);
            return block.getPositionCount();
          });
    }
  }

  /** Returns the error for a series that an earlier step of the request has found. */
  public static StatusException seriesDeleted() {
    return new StatusException(
        StatusCode.EXECUTE_ERROR, "A series was deleted while the result was computed.");
  }

  /** Returns the milliseconds that are left, or fails with code 720. */
  public long requireTime() throws StatusException {
    long leftMs = deadline.leftMs();
    if (leftMs == 0) {
      throw new StatusException(StatusCode.QUERY_TIMEOUT, "The deadline has passed.");
    }
    return leftMs;
  }
}

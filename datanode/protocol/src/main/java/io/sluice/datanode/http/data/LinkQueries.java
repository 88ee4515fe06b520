package io.sluice.datanode.http.data;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Session;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.Slice;
import io.sluice.storage.point.SeriesInfo;
import java.util.List;
import org.apache.tsfile.read.common.block.TsBlock;

/** Runs the queries of one link with its user's privileges, all within one deadline. */
final class LinkQueries {
  private final Session session;
  private final Link link;
  private final Backoff deadline;

  /** Receives the rows of a query. */
  @FunctionalInterface
  interface Rows {
    void accept(List<ResultColumn> columns, TsBlock block) throws StatusException;
  }

  LinkQueries(Session session, Link link, Backoff deadline) {
    this.session = session;
    this.link = link;
    this.deadline = deadline;
  }

  static Expression pathOf(SeriesInfo series) {
    return new Expression.Path(PathPattern.split(series.key().path()));
  }

  /** Returns the matching series that the user may see in the link's table. */
  List<SeriesInfo> list(PathPattern pattern) throws StatusException {
    requireTime();
    return link.table() == Table.SERIES
        ? session.schema().findSeries(pattern.toString())
        : session.schema().findReadableSeries(pattern.toString());
  }

  /** Reads the path, the value and the type of each series' latest point, all as text. */
  void latest(List<SeriesInfo> series, Rows rows) throws StatusException {
    List<Expression> paths = series.stream().map(LinkQueries::pathOf).toList();
    try (Cursor cursor = open(/* last= */ true, paths, GroupBy.NOTHING)) {
      read(cursor, rows);
    }
  }

  /** Reads a row for each timestamp, with a column for each series. */
  void readings(List<SeriesInfo> series, Rows rows) throws StatusException {
    columns(series.stream().map(LinkQueries::pathOf).toList(), GroupBy.NOTHING, rows);
  }

  /** Reads a row for each window, with a column for each call. */
  void windows(List<Expression> calls, Rows rows) throws StatusException {
    columns(calls, new GroupBy(link.windowing().windows(), List.of(), List.of()), rows);
  }

  private void columns(List<Expression> columns, GroupBy groupBy, Rows rows)
      throws StatusException {
    try (Cursor cursor = open(/* last= */ false, columns, groupBy)) {
      if (cursor.columns().size() != columns.size()) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR, "A series was deleted while the table was computed.");
      }
      read(cursor, rows);
    }
  }

  private Cursor open(boolean last, List<Expression> columns, GroupBy groupBy)
      throws StatusException {
    var select =
        new Select(
            last,
            /* byDevice= */ false,
            columns.stream().map(value -> new Select.Column(value, null)).toList(),
            List.of(List.of("root")),
            link.hold(),
            link.times(),
            /* where= */ null,
            groupBy,
            /* having= */ null,
            /* fill= */ null,
            List.of(),
            Slice.ALL,
            Slice.ALL);
    String description = link.table().fileName() + " of " + link.patterns().get(0);
    return session.select(select, description, requireTime());
  }

  private static void read(Cursor cursor, Rows rows) throws StatusException {
    cursor.read(
        block -> {
          rows.accept(cursor.columns(), block);
          return block.getPositionCount();
        });
  }

  /** Returns the milliseconds that are left, or fails with code 720. */
  private long requireTime() throws StatusException {
    long leftMs = deadline.leftMs();
    if (leftMs == 0) {
      throw new StatusException(StatusCode.QUERY_TIMEOUT, "The deadline has passed.");
    }
    return leftMs;
  }
}

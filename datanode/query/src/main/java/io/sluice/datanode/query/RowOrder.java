package io.sluice.datanode.query;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.InputColumn;
import io.sluice.datanode.query.operator.ProjectedRows;
import io.sluice.datanode.query.operator.SortColumn;
import io.sluice.datanode.query.operator.SortedRows;
import io.sluice.datanode.query.profile.Profile;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.Slice;
import io.sluice.storage.read.NoRows;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.SlicedRows;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** The last steps of a query: ORDER BY, LIMIT and OFFSET. */
final class RowOrder {
  /** The answer to a query that no series matches, whatever it selects. */
  static final StatementResult.Rows NOTHING =
      new StatementResult.Rows(List.of(), true, NoRows.INSTANCE);

  private RowOrder() {}

  /**
   * @param types of the rows' columns
   * @param keys empty to keep the order of the rows
   * @param shown how many columns, from the first, the answer has; others were for sorting only
   */
  static RowBlocks ordered(
      RowBlocks rows,
      Slice slice,
      List<TSDataType> types,
      List<SortColumn> keys,
      int shown,
      Profile profile) {
    RowBlocks ordered = rows;
    if (!keys.isEmpty()) {
      ordered = profile.measure("Sort", new SortedRows(ordered, types, keys, wanted(slice)));
    }
    if (shown < types.size()) {
      List<ColumnExpression> columns = new ArrayList<>();
      for (int i = 0; i < shown; i++) {
        columns.add(new InputColumn(i, types.get(i)));
      }
      ordered = profile.measure("Remove sort keys", new ProjectedRows(ordered, columns));
    }
    return sliced(ordered, slice, profile);
  }

  private static RowBlocks sliced(RowBlocks rows, Slice slice, Profile profile) {
    return slice.equals(Slice.ALL)
        ? rows
        : profile.measure("Limit", new SlicedRows(rows, slice.limit(), slice.offset()));
  }

  /** How many rows are read before LIMIT and OFFSET end them; 0 for all. */
  static long wanted(Slice slice) {
    long rows = slice.limit() + slice.offset();
    return slice.limit() == 0 || rows < 0 ? 0 : rows;
  }

  /**
   * The times that are read: those of the WHERE, and only those within windows if there are any.
   */
  static TimeRange times(Select select) {
    return select.groupBy().rows() instanceof GroupBy.Windows windows
        ? select.times().intersect(windows.times())
        : select.times();
  }

  /** The type that clients see for a column without values. */
  static TSDataType known(TSDataType type) {
    return type == TSDataType.UNKNOWN ? TSDataType.TEXT : type;
  }

  /** The series expression of a sort key. */
  static Expression key(Expression value, Expansion expansion) throws StatusException {
    List<Expression> all = expansion.columns(value).stream().distinct().toList();
    if (all.size() == 1) {
      return all.get(0);
    }
    throw new StatusException(
        StatusCode.SEMANTIC_ERROR,
        ExpressionText.of(value)
            + " in order by clause "
            + (all.isEmpty() ? "doesn't exist." : "shouldn't refer to more than one timeseries."));
  }

  /** The series expression by which rows are grouped. */
  static Expression groupedBy(Expression value, Expansion expansion) throws StatusException {
    List<Expression> all = expansion.columns(value).stream().distinct().toList();
    if (all.size() != 1) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "Expression in group by should indicate one value"
              + (all.isEmpty() ? "" : ". To group each device separately, add ALIGN BY DEVICE."));
    }
    return all.get(0);
  }
}

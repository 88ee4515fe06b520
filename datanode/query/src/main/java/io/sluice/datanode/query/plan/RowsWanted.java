package io.sluice.datanode.query.plan;

import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.profile.Profile;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
import java.util.List;

/**
 * The rows that a query needs, with series instead of paths.
 *
 * @param columns of each row
 * @param calls the aggregates in columns and {@code having}; empty when rows are not grouped
 * @param where null for no condition
 * @param having null for no condition
 * @param groupedBy expression by which consecutive rows are grouped; null for none
 * @param groups how rows are grouped; null when all rows are one group, or rows are not grouped
 */
public record RowsWanted(
    List<Expression> columns,
    AggregateCalls calls,
    TimeRange times,
    Expression where,
    Expression having,
    GroupBy.Rows groups,
    Expression groupedBy,
    QueryContext context) {
  /** The name of the column with a group's last time, which SELECT may use. */
  public static final String END_TIME = "__endTime";

  /** The series of a column that is not computed; null for a computed one. */
  public static String seriesOf(Expression column) {
    return column instanceof Expression.Series one && !one.name().equals(END_TIME)
        ? one.name()
        : null;
  }

  TimeBase timeBase() {
    return context.timeBase();
  }

  Profile profile() {
    return context.profile();
  }

  boolean aggregated() {
    return !calls.inputs().isEmpty();
  }
}

package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.profile.Profile;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.sql.expression.Expression;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.region.entry.LogEntry.Row;
import java.util.Optional;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** Finds a value of an aggregate's argument with a scan of its own, to which the WHERE applies. */
record ArgumentLookup(Scans scans, Expression argument, Expression where) implements PointLookup {
  /**
   * Returns null if values depend on other rows, so that a separate scan would compute different
   * ones.
   *
   * @param where null for no condition
   */
  static ArgumentLookup of(Scans scans, Expression argument, Expression where) {
    boolean dependent = needsOtherRows(argument) || (where != null && needsOtherRows(where));
    return dependent ? null : new ArgumentLookup(scans, argument, where);
  }

  static boolean needsOtherRows(Expression expression) {
    return (expression instanceof Expression.Call call
            && ScalarFunctions.needsOtherRows(call.name()))
        || expression.parts().stream().anyMatch(ArgumentLookup::needsOtherRows);
  }

  @Override
  public Optional<Row> findRow(TimeRange times, boolean latest, Filter filter)
      throws StatusException {
    if (times.empty()) {
      return Optional.empty();
    }
    Scans.Scan scan = scans.scan();
    ColumnExpression compiled = scan.compiler().compile(argument);
    long limitRows = argument instanceof Expression.Series && filter.equals(Filter.ANY) ? 1 : 0;
    try (RowBlocks rows = scan.open(times, where, latest, limitRows, Profile.NONE)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        Column values = compiled.evaluate(block);
        for (int row = 0; row < block.getPositionCount(); row++) {
          if (!values.isNull(row) && filter.accepts(values, row)) {
            return Optional.of(new Row(block.getTimeByIndex(row), values.getRegionCopy(row, 1)));
          }
        }
      }
    }
    return Optional.empty();
  }
}

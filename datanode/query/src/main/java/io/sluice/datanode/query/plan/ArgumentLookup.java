package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.profile.Profile;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.sql.expression.Expression;
import io.sluice.storage.read.RowBlocks;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** Finds a value of an aggregate's argument with a scan of its own, to which the WHERE applies. */
record ArgumentLookup(Scans scans, Expression argument) implements PointLookup {
  /**
   * Returns null if values depend on other rows, so that a separate scan would compute different
   * ones.
   *
   * @param where null for no condition
   */
  static ArgumentLookup of(Scans scans, Expression argument, Expression where) {
    boolean dependent = needsOtherRows(argument) || (where != null && needsOtherRows(where));
    return dependent ? null : new ArgumentLookup(scans, argument);
  }

  private static boolean needsOtherRows(Expression expression) {
    return (expression instanceof Expression.Call call
            && ScalarFunctions.needsOtherRows(call.name()))
        || expression.parts().stream().anyMatch(ArgumentLookup::needsOtherRows);
  }

  @Override
  public Point find(TimeRange times, boolean latest) throws StatusException {
    Scans.Scan scan = scans.scan();
    ColumnExpression compiled = scan.compiler().compile(argument);
    long limitRows = argument instanceof Expression.Series ? 1 : 0;
    try (RowBlocks rows = scan.open(times, latest, limitRows, Profile.NONE)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        Column values = compiled.evaluate(block);
        for (int row = 0; row < block.getPositionCount(); row++) {
          if (!values.isNull(row)) {
            return Point.of(block.getTimeColumn(), values, row);
          }
        }
      }
    }
    return null;
  }
}

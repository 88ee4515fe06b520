package io.sluice.datanode.query.operator;

import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Order;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * GROUP BY VARIATION: consecutive rows whose values differ from the group's first by no more than a
 * delta.
 */
public final class VariationGrouping implements Grouping {
  private final ColumnExpression value;
  private final double delta;
  private final boolean ignoreNull;
  private final Order order;

  /** The group's first value, of one position; null before the first group. */
  private Column first;

  /**
   * @param delta 0 for equal values, of any type; else the values are numbers
   * @param ignoreNull whether rows without a value belong to no group; otherwise consecutive ones
   *     form a group
   */
  public VariationGrouping(ColumnExpression value, double delta, boolean ignoreNull) {
    this.value = value;
    this.delta = delta;
    this.ignoreNull = ignoreNull;
    this.order = Order.within(value.type());
  }

  @Override
  public ColumnExpression value() {
    return value;
  }

  @Override
  public Place place(TsBlock block, Column values, int row) {
    if (ignoreNull && values.isNull(row)) {
      return Place.PASSED_OVER;
    }
    if (first != null && same(values, row)) {
      return Place.GOES_ON;
    }
    first = values.getRegionCopy(row, 1);
    return Place.BEGINS;
  }

  private boolean same(Column values, int row) {
    if (values.isNull(row) || first.isNull(0)) {
      return values.isNull(row) == first.isNull(0);
    }
    return delta == 0
        ? order.of(values, row, first, 0) == 0
        : Math.abs(order.difference(values, row, first, 0)) <= delta;
  }
}

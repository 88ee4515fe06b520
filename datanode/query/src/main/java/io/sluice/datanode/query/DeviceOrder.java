package io.sluice.datanode.query;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.operator.SortColumn;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.SortKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * ORDER BY with ALIGN BY DEVICE. If possible, devices and their rows are read in that order;
 * otherwise rows are sorted.
 *
 * @param keys to sort by; none when rows come in order
 */
record DeviceOrder(List<SortColumn> keys, boolean devicesDescending, boolean timesDescending) {
  /**
   * @param places positions of the rows' columns; columns that serve only for sorting are added
   * @param ascending the rows of a device are made in ascending order only
   */
  DeviceOrder(
      List<SortKey> given,
      Expansion measurements,
      Map<Expression, Integer> places,
      boolean ascending)
      throws StatusException {
    this(
        asRead(given, ascending) ? List.of() : columns(given, measurements, places),
        asRead(given, ascending) && !given.isEmpty() && given.get(0).descending(),
        asRead(given, ascending) && given.size() > 1 && given.get(1).descending());
  }

  private static boolean asRead(List<SortKey> given, boolean ascending) {
    if (given.isEmpty()) {
      return true;
    }
    boolean byTime = given.size() > 1 && given.get(1).value() instanceof Expression.Time;
    return isDevice(given.get(0))
        && (given.size() == 1 || byTime && !(ascending && given.get(1).descending()));
  }

  private static List<SortColumn> columns(
      List<SortKey> given, Expansion measurements, Map<Expression, Integer> places)
      throws StatusException {
    List<SortColumn> keys = new ArrayList<>();
    for (SortKey key : given) {
      int column = SortColumn.TIME;
      if (isDevice(key)) {
        column = 0;
      } else if (!(key.value() instanceof Expression.Time)) {
        Expression value = RowOrder.key(key.value(), measurements);
        places.putIfAbsent(value, 1 + places.size());
        column = places.get(value);
      }
      keys.add(new SortColumn(column, key.descending(), key.nullsFirst()));
    }
    return keys;
  }

  private static boolean isDevice(SortKey key) {
    return ExpressionText.of(key.value()).equalsIgnoreCase("device");
  }
}

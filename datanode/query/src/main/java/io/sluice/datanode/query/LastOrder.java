package io.sluice.datanode.query;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.InputColumn;
import io.sluice.datanode.query.expression.Order;
import io.sluice.datanode.query.operator.ProjectedRows;
import io.sluice.datanode.query.operator.SortColumn;
import io.sluice.datanode.query.profile.Profile;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.Slice;
import io.sluice.sql.statement.SortKey;
import io.sluice.storage.read.RowBlocks;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * ORDER BY for SELECT LAST. Its column {@code Value} is a text for every type, so the rows get
 * further columns by which values are sorted. Numbers precede all other values in both directions.
 */
final class LastOrder {
  private static final List<String> NAMES = LastPoints.COLUMNS;
  private static final int VALUE = NAMES.indexOf("Value");
  private static final int TYPE = NAMES.indexOf("DataType");

  private final List<SortColumn> keys = new ArrayList<>();
  private final List<ColumnExpression> columns = new ArrayList<>();

  /** The parts of a value, from the most significant. Each is null for the other kind of value. */
  private enum Part implements ColumnExpression {
    NUMBER,
    /** Distinguishes integers that round to the same DOUBLE. */
    REMAINDER,
    TEXT;

    @Override
    public TSDataType type() {
      return this == TEXT ? TSDataType.TEXT : TSDataType.DOUBLE;
    }

    @Override
    public Column evaluate(TsBlock rows) {
      ColumnBuilder parts = Builders.column(rows.getPositionCount(), type());
      for (int row = 0; row < rows.getPositionCount(); row++) {
        TSDataType type = TSDataType.valueOf(text(rows, TYPE, row));
        boolean isNumber = Order.numeric(type) || Order.integer(type);
        if (isNumber == (this == TEXT)) {
          parts.appendNull();
        } else if (this == TEXT) {
          parts.write(rows.getColumn(VALUE), row);
        } else {
          parts.writeDouble(of(text(rows, VALUE, row), type));
        }
      }
      return parts.build();
    }

    private double of(String number, TSDataType type) {
      double rounded = Double.parseDouble(number);
      if (this == NUMBER) {
        return rounded;
      }
      return Order.integer(type)
          ? new BigDecimal(number).subtract(new BigDecimal(rounded)).doubleValue()
          : 0;
    }

    private static String text(TsBlock rows, int column, int row) {
      return rows.getColumn(column).getBinary(row).getStringValue(StandardCharsets.UTF_8);
    }
  }

  LastOrder(List<SortKey> given) throws StatusException {
    for (int i = 0; i < NAMES.size(); i++) {
      columns.add(new InputColumn(i, TSDataType.TEXT));
    }
    for (SortKey key : given) {
      int column = columnOf(key.value());
      if (column != VALUE) {
        keys.add(new SortColumn(column, key.descending(), key.nullsFirst()));
      } else if (columns.size() == NAMES.size()) {
        for (Part part : Part.values()) {
          keys.add(new SortColumn(columns.size(), key.descending(), /* nullsFirst= */ false));
          columns.add(part);
        }
      }
    }
  }

  private static int columnOf(Expression key) throws StatusException {
    if (key instanceof Expression.Time) {
      return SortColumn.TIME;
    }
    String name = ExpressionText.of(key);
    return IntStream.range(0, NAMES.size())
        .filter(i -> NAMES.get(i).equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(
            () ->
                new StatusException(
                    StatusCode.SEMANTIC_ERROR,
                    name + " in order by clause doesn't exist in the result of last query."));
  }

  /** There is one row for each series, so further keys have no effect. */
  private boolean isBySeries() {
    return !keys.isEmpty() && keys.get(0).column() == LastPoints.SERIES;
  }

  /** Returns whether the series must be read in descending order. */
  boolean reversesSeries() {
    return isBySeries() && keys.get(0).descending();
  }

  /** Sorts the rows of {@link LastPoints}, and applies LIMIT and OFFSET. */
  RowBlocks apply(RowBlocks rows, Slice slice, Profile profile) {
    return RowOrder.ordered(
        columns.size() == NAMES.size() ? rows : new ProjectedRows(rows, columns),
        slice,
        columns.stream().map(ColumnExpression::type).toList(),
        isBySeries() ? List.of() : keys,
        NAMES.size(),
        profile);
  }
}

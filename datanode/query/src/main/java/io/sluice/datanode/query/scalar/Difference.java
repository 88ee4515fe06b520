package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Order;
import io.sluice.datanode.query.expression.Overflow;
import io.sluice.sql.expression.Expression;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** {@code diff}, {@code derivative} and similar functions of two consecutive values. */
public final class Difference implements ColumnExpression {
  private static final Set<String> NAMES =
      Set.of(
          "diff",
          "difference",
          "non_negative_difference",
          "derivative",
          "non_negative_derivative",
          "time_difference");

  private final ColumnExpression value;
  private final TSDataType type;
  private final Kind kind;
  private final boolean absolute;
  private final boolean ignoreNull;

  /** The value before, of one position; null before the first. */
  private Column before;

  private long beforeMs;

  /** The result for two points. */
  enum Kind {
    VALUE,
    /** The difference of values divided by that of times in milliseconds. */
    RATE,
    TIME
  }

  private Difference(
      ColumnExpression value, TSDataType type, Kind kind, boolean absolute, boolean ignoreNull) {
    this.value = value;
    this.type = type;
    this.kind = kind;
    this.absolute = absolute;
    this.ignoreNull = ignoreNull;
  }

  static ScalarFunction of(Kind kind, boolean absolute) {
    return (arguments, attributes) -> {
      Arguments.require(1, arguments, attributes);
      if (kind == Kind.TIME) {
        return new Difference(arguments.get(0), TSDataType.INT64, kind, absolute, true);
      }
      Arguments.requireNumber(arguments, attributes);
      TSDataType type = kind == Kind.RATE ? TSDataType.DOUBLE : arguments.get(0).type();
      return new Difference(arguments.get(0), type, kind, absolute, true);
    };
  }

  /** {@code diff}: a DOUBLE; with {@code 'ignoreNull'='false'} null behind a missing value. */
  static ColumnExpression ofRows(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    Arguments.requireNumber(arguments, attributes);
    boolean ignoreNull =
        attributes.truth(
            "ignoreNull", !"false".equalsIgnoreCase(attributes.get(Attributes.SECOND)));
    return new Difference(arguments.get(0), TSDataType.DOUBLE, Kind.VALUE, false, ignoreNull);
  }

  /** Returns whether a call compares each value with the previous one that is not null. */
  public static boolean usesPreviousValue(Expression.Call call) {
    return NAMES.contains(call.name().toLowerCase(Locale.ROOT))
        && call.arguments().size() == 1
        && call.attributes().stream()
            .allMatch(attribute -> Boolean.parseBoolean(attribute.value()));
  }

  /** Sets the row that precedes the first one. */
  public void continueFrom(PointLookup.Row previous) {
    before = previous.value();
    beforeMs = previous.time();
  }

  @Override
  public TSDataType type() {
    return type;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column column = value.evaluate(rows);
    ColumnBuilder differences = Builders.column(rows.getPositionCount(), type);
    for (int row = 0; row < rows.getPositionCount(); row++) {
      if (column.isNull(row)) {
        differences.appendNull();
        before = ignoreNull ? before : null;
        continue;
      }
      long timeMs = rows.getTimeByIndex(row);
      if (before == null) {
        differences.appendNull();
      } else {
        try {
          write(column, row, timeMs - beforeMs, differences);
        } catch (ArithmeticException e) {
          throw Overflow.of("a difference", type, e);
        }
      }
      before = column.getRegion(row, 1);
      beforeMs = timeMs;
    }
    before = before == null ? null : before.getRegionCopy(0, 1);
    return differences.build();
  }

  private void write(Column column, int row, long passedMs, ColumnBuilder differences) {
    if (kind == Kind.TIME) {
      differences.writeLong(passedMs);
    } else if (type == TSDataType.INT32) {
      int difference = Math.subtractExact(column.getInt(row), before.getInt(0));
      differences.writeInt(absolute ? Math.absExact(difference) : difference);
    } else if (type == TSDataType.INT64) {
      long difference = Math.subtractExact(column.getLong(row), before.getLong(0));
      differences.writeLong(absolute ? Math.absExact(difference) : difference);
    } else if (type == TSDataType.FLOAT) {
      float difference = column.getFloat(row) - before.getFloat(0);
      differences.writeFloat(absolute ? Math.abs(difference) : difference);
    } else {
      double difference = Order.within(value.type()).difference(column, row, before, 0);
      double result = kind == Kind.RATE ? difference / passedMs : difference;
      differences.writeDouble(absolute ? Math.abs(result) : result);
    }
  }
}

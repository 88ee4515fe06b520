package io.sluice.datanode.query.user;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import java.util.List;
import org.apache.iotdb.udf.api.UDTF;
import org.apache.iotdb.udf.api.customizer.config.UDTFConfigurations;
import org.apache.iotdb.udf.api.customizer.strategy.AccessStrategy.AccessStrategyType;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** Executes a user-defined function that maps each row to one value. */
public final class UserMapping {
  private final UserCall call;
  private final UDTF function;
  private final TSDataType type;
  private final boolean byColumns;

  private UserMapping(UserCall call, TSDataType type) throws StatusException {
    this.call = call;
    this.function = (UDTF) call.function();
    this.type = type;
    this.byColumns = call.overridesTransform(Column[].class, ColumnBuilder.class);
  }

  /** Returns null if the function has asked for another access strategy. */
  public static UserMapping of(UserCall call, UDTFConfigurations configured)
      throws StatusException {
    boolean mappable =
        configured.getAccessStrategy().getAccessStrategyType()
            == AccessStrategyType.MAPPABLE_ROW_BY_ROW;
    return mappable ? new UserMapping(call, UserCall.resultType(configured)) : null;
  }

  /** Returns one value, which may be null, for each of the given rows. */
  Column map(Column times, Column[] values, int[] rows) throws StatusException {
    ColumnBuilder results = Builders.column(rows.length, type);
    call.run(
        () -> {
          if (!byColumns) {
            for (int row : rows) {
              MadePoints.write(
                  function.transform(UserRow.of(times.getLong(row), call.types(), values, row)),
                  type,
                  results);
            }
          } else if (rows.length > 0) {
            function.transform(call.columns(times, values, rows), results);
          }
        });
    return call.results(results, rows.length);
  }

  /** Returns the function as an expression, which is null where all its arguments are. */
  public ColumnExpression over(List<ColumnExpression> arguments) {
    return new Mapped(this, arguments, type);
  }

  private record Mapped(UserMapping mapping, List<ColumnExpression> arguments, TSDataType type)
      implements ColumnExpression {
    @Override
    public Column evaluate(TsBlock block) throws StatusException {
      Column[] values = ColumnExpression.evaluate(arguments, block);
      int[] rows = UserCall.rowsWithValues(values, 0, block.getPositionCount());
      Column results = mapping.map(block.getTimeColumn(), values, rows);
      ColumnBuilder column = Builders.column(block.getPositionCount(), type);
      int next = 0;
      for (int row = 0; row < block.getPositionCount(); row++) {
        int position = next < rows.length && rows[next] == row ? next++ : -1;
        if (position < 0 || results.isNull(position)) {
          column.appendNull();
        } else {
          column.write(results, position);
        }
      }
      return column.build();
    }
  }
}

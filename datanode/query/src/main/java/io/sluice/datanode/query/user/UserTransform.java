package io.sluice.datanode.query.user;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.series.NewPoints;
import io.sluice.datanode.query.series.RowTransform;
import java.time.ZoneId;
import org.apache.iotdb.udf.api.UDTF;
import org.apache.iotdb.udf.api.customizer.config.UDTFConfigurations;
import org.apache.iotdb.udf.api.customizer.strategy.AccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.AccessStrategy.AccessStrategyType;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.column.TimeColumnBuilder;

/** Executes a user-defined function of series for one column of a query. */
public final class UserTransform implements RowTransform {
  private final UserCall call;
  private final UDTF function;
  private final TSDataType made;

  /** Null unless the function maps each row to one value. */
  private final UserMapping mapping;

  /** Null unless the function takes windows. */
  private final RowWindows windows;

  /** Whether the function takes its single rows a block at a time. */
  private final boolean byColumns;

  private MadePoints points;

  /**
   * Starts the function.
   *
   * @throws StatusException when the function does not take its arguments
   */
  public UserTransform(UserCall call, ZoneId zone) throws StatusException {
    UDTFConfigurations configured = call.startTransform(zone);
    AccessStrategy access = configured.getAccessStrategy();
    boolean byRows = access.getAccessStrategyType() == AccessStrategyType.ROW_BY_ROW;
    this.call = call;
    this.function = (UDTF) call.function();
    this.made = UserCall.resultType(configured);
    this.mapping = UserMapping.of(call, configured);
    this.byColumns =
        byRows && call.overridesTransform(Column[].class, ColumnBuilder.class, ColumnBuilder.class);
    this.windows =
        byRows || mapping != null
            ? null
            : RowWindows.of(access, call.types(), window -> function.transform(window, points));
  }

  @Override
  public TSDataType type() {
    return made;
  }

  @Override
  public void takeAll(Column times, Column[] values, int count, NewPoints into)
      throws StatusException {
    if (mapping == null && !byColumns) {
      RowTransform.super.takeAll(times, values, count, into);
      return;
    }
    int[] rows = UserCall.rowsWithValues(values, 0, count);
    use(into);
    if (mapping != null) {
      put(times.copyPositions(rows, 0, rows.length), mapping.map(times, values, rows));
    } else if (rows.length > 0) {
      ColumnBuilder newTimes = new TimeColumnBuilder(null, rows.length);
      ColumnBuilder newValues = Builders.column(rows.length, made);
      call.run(() -> function.transform(call.columns(times, values, rows), newTimes, newValues));
      Column built = newTimes.build();
      put(built, call.results(newValues, built.getPositionCount()));
    }
  }

  private void put(Column times, Column values) throws StatusException {
    call.run(
        () -> {
          for (int i = 0; i < values.getPositionCount(); i++) {
            points.put(times.getLong(i), values.isNull(i) ? null : values.getObject(i));
          }
        });
  }

  @Override
  public void take(long timeMs, Column[] values, int row, NewPoints into) throws StatusException {
    UserRow given = UserRow.of(timeMs, call.types(), values, row);
    if (given.empty()) {
      return;
    }
    use(into);
    call.run(
        () -> {
          if (windows != null) {
            windows.take(given);
          } else {
            function.transform(given, points);
          }
        });
  }

  private void use(NewPoints into) {
    if (points == null) {
      points = new MadePoints(made, into);
    }
  }

  @Override
  public void end(NewPoints into) throws StatusException {
    use(into);
    call.run(
        () -> {
          if (windows != null) {
            windows.end();
          }
          function.terminate(points);
        });
  }

  @Override
  public long heapBytes() {
    return windows == null ? 0 : windows.heapBytes();
  }

  @Override
  public void close() {
    call.destroy();
  }
}

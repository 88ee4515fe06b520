package io.sluice.datanode.query.user;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Accumulator;
import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.expression.Builders;
import org.apache.iotdb.udf.api.State;
import org.apache.iotdb.udf.api.UDAF;
import org.apache.iotdb.udf.api.utils.ResultValue;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/** The state of a user-defined aggregate function (UDAF) for one group. */
public final class UserAggregate implements Accumulator {
  private final UserCall call;
  private final UDAF function;
  private final TSDataType type;

  /** Null until it is first needed, since creating it may fail. */
  private State state;

  private UserAggregate(UserCall call, TSDataType type) {
    this.call = call;
    this.function = (UDAF) call.function();
    this.type = type;
  }

  /** Starts the function. Each series gets states of its own, which see its rows in time order. */
  public static Aggregation of(UserCall call) throws StatusException {
    TSDataType type = UserCall.resultType(call.startAggregate());
    return new Aggregation(type, () -> new UserAggregate(call, type), true);
  }

  private State state() {
    if (state == null) {
      state = function.createState();
    }
    return state;
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) throws StatusException {
    int[] rows = UserCall.rowsWithValues(arguments, from, to);
    if (rows.length > 0) {
      call.run(() -> function.addInput(state(), call.columns(times, arguments, rows), null));
    }
  }

  /** Combines a copy, because overlapping windows use the other state again. */
  @Override
  public void merge(Accumulator other) throws StatusException {
    State added = ((UserAggregate) other).state;
    if (added != null) {
      call.run(
          () -> {
            State copy = function.createState();
            copy.deserialize(added.serialize());
            function.combineState(state(), copy);
          });
    }
  }

  @Override
  public void write(ColumnBuilder results) throws StatusException {
    ColumnBuilder output = Builders.column(1, type);
    call.run(() -> function.outputFinal(state(), new ResultValue(output)));
    Column result = call.results(output, 1);
    if (result.isNull(0)) {
      results.appendNull();
    } else {
      results.write(result, 0);
    }
  }
}

package io.sluice.datanode.query.plan;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.query.aggregate.AggregateFunctions;
import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.datanode.query.series.RowTransform;
import io.sluice.datanode.query.series.SeriesFunctions;
import io.sluice.datanode.query.user.UserAggregate;
import io.sluice.datanode.query.user.UserCall;
import io.sluice.datanode.query.user.UserFunctions;
import io.sluice.datanode.query.user.UserMapping;
import io.sluice.datanode.query.user.UserTransform;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iotdb.udf.api.UDAF;
import org.apache.iotdb.udf.api.UDTF;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Starts the user-defined functions of one plan. They and its memory are released when its rows are
 * closed.
 */
public final class UserCalls {
  private final QueryContext context;
  private final Reservation memory = Reservation.open();
  private final List<UserCall> started = new ArrayList<>();

  public UserCalls(QueryContext context) {
    this.context = context;
  }

  QueryContext context() {
    return context;
  }

  /** Returns the memory for the operators of the plan. */
  Reservation memory() {
    return memory;
  }

  public static boolean isBuiltIn(String name) {
    return ScalarFunctions.ofRows(name)
        || SeriesFunctions.named(name) != null
        || AggregateFunctions.named(name) != null;
  }

  TimeBase timeBase() {
    return context.timeBase();
  }

  /** Refuses a name that is neither built in nor registered. */
  void requireKnown(String name) throws StatusException {
    if (!isBuiltIn(name)) {
      instance(name);
    }
  }

  /** Binds a function that is used where only one value for each row is possible. */
  ColumnExpression scalar(Expression.Call call, List<ColumnExpression> arguments)
      throws StatusException {
    UserCall bound = transformCall(call, arguments.stream().map(ColumnExpression::type).toList());
    UserMapping mapping = UserMapping.of(bound, bound.startTransform(timeBase().zone()));
    if (mapping == null && context.held()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          call.name()
              + " processes a whole series of points, which held values are not. Use RAW after FROM.");
    } else if (mapping == null) {
      throw ScalarFunctions.ofWholeSeries(call.name());
    }
    return mapping.over(arguments);
  }

  RowTransform transform(Expression.Call call, List<TSDataType> types) throws StatusException {
    return new UserTransform(transformCall(call, types), timeBase().zone());
  }

  Aggregation aggregation(Expression.Call call, List<TSDataType> types) throws StatusException {
    UserCall bound = bind(call, types);
    if (types.isEmpty() || !(bound.function() instanceof UDAF)) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR, ExpressionText.of(call) + " is not an aggregate of a series");
    }
    return UserAggregate.of(bound);
  }

  private UserCall transformCall(Expression.Call call, List<TSDataType> types)
      throws StatusException {
    UserCall bound = bind(call, types);
    if (!(bound.function() instanceof UDTF)) {
      throw ScalarFunctions.misplacedAggregate(call.name());
    }
    return bound;
  }

  private UserCall bind(Expression.Call call, List<TSDataType> types) throws StatusException {
    Map<String, String> attributes = new HashMap<>();
    call.attributes().forEach(one -> attributes.put(one.name(), one.value()));
    List<String> arguments = call.arguments().stream().map(ExpressionText::of).toList();
    UserCall bound =
        new UserCall(
            call.name(),
            instance(call.name()),
            arguments,
            types,
            attributes,
            timeBase().precision());
    started.add(bound);
    return bound;
  }

  private UserFunctions.Instance instance(String name) throws StatusException {
    return context.functions().named(name).orElseThrow(() -> ScalarFunctions.unknown(name));
  }

  /** Destroys the functions that have been started. */
  void destroy() {
    memory.close();
    started.forEach(UserCall::destroy);
  }

  /** Returns the same rows, whose closing destroys the functions and releases all memory. */
  public RowBlocks closedWith(RowBlocks rows) {
    return new RowBlocks() {
      @Override
      public TsBlock next() throws StatusException {
        return memory.run(rows::next);
      }

      @Override
      public void pause() {
        rows.pause();
      }

      @Override
      public void close() {
        try {
          rows.close();
        } finally {
          destroy();
        }
      }
    };
  }
}

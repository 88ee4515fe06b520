package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.InputColumn;
import io.sluice.datanode.query.operator.RowsByTime;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.GroupBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/** The aggregates of an answer, as columns over which further expressions are computed. */
final class AggregateResults {
  private final UserCalls userCalls;
  private final List<TSDataType> types = new ArrayList<>();
  private final Map<Expression, ColumnExpression> results = new HashMap<>();

  /** Adds a call to a plan. */
  @FunctionalInterface
  interface Binder {
    /**
     * Returns its aggregation, or null if it never has a value.
     *
     * @param target the index of the answer's aggregate to which it contributes
     */
    Aggregation bind(Expression.Call call, int target) throws StatusException;
  }

  /** Binds all calls, in the order of their targets. */
  AggregateResults(RowsWanted wanted, UserCalls userCalls, Binder binder) throws StatusException {
    this.userCalls = userCalls;
    if (wanted.groups() instanceof GroupBy.Windows windows) {
      RowsByTime.check(windows, wanted.timeBase().precision());
    }
    boolean grouped = wanted.groups() != null;
    if (grouped) {
      results.put(new Expression.Series(RowsWanted.END_TIME), new InputColumn(0, TSDataType.INT64));
    }
    for (Map.Entry<Expression, Set<Expression.Call>> one : wanted.calls().inputs().entrySet()) {
      Aggregation aggregation = null;
      for (Expression.Call call : one.getValue()) {
        Aggregation bound = binder.bind(call, types.size());
        if (bound != null) {
          requireSame(aggregation, bound, one.getKey());
          aggregation = bound;
        }
      }
      if (aggregation == null) {
        results.put(one.getKey(), Constant.missing());
      } else {
        results.put(
            one.getKey(), new InputColumn(types.size() + (grouped ? 1 : 0), aggregation.type()));
        types.add(aggregation.type());
      }
    }
  }

  private static void requireSame(Aggregation before, Aggregation next, Expression shown)
      throws StatusException {
    if (before != null && before.type() != next.type()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "%s combines series of different types: %s and %s"
              .formatted(ExpressionText.of(shown), before.type(), next.type()));
    }
  }

  /** Rejects a call whose argument is another aggregate. */
  static void requireNotNested(Expression.Call call) throws StatusException {
    if (call.arguments().stream().anyMatch(AggregateCalls::in)) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "An aggregate cannot be an argument of another: " + ExpressionText.of(call));
    }
  }

  /** Returns the types by target. */
  List<TSDataType> types() {
    return types;
  }

  ExpressionCompiler compiler() {
    return compiler(results, userCalls);
  }

  /** Returns a compiler for expressions over some aggregates. */
  static ExpressionCompiler compiler(
      Map<Expression, ColumnExpression> results, UserCalls userCalls) {
    return new ExpressionCompiler(
        expression -> {
          if (expression instanceof Expression.Series && !results.containsKey(expression)) {
            throw new StatusException(
                StatusCode.SEMANTIC_ERROR,
                "Raw data and aggregation hybrid query is not supported.");
          }
          return results.get(expression);
        },
        userCalls);
  }
}

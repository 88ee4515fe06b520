package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.query.expression.Choice;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.Order;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.sql.expression.Expression;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;

/** Finds the common type of the results of CASE. */
final class CaseResults {
  private CaseResults() {}

  /**
   * Builds a CASE expression.
   *
   * @param results one for each condition, and then the result of ELSE
   * @param compiled the same results, bound to columns
   * @param strict see {@link Choice}
   */
  static ColumnExpression combine(
      List<ColumnExpression> conditions,
      List<Expression> results,
      List<ColumnExpression> compiled,
      TimeBase timeBase,
      boolean strict)
      throws StatusException {
    TSDataType temporal =
        compiled.stream()
            .map(ColumnExpression::type)
            .filter(type -> type == TSDataType.DATE || type == TSDataType.TIMESTAMP)
            .findFirst()
            .orElse(TSDataType.UNKNOWN);
    List<ColumnExpression> converted = new ArrayList<>();
    TSDataType type = TSDataType.UNKNOWN;
    for (int i = 0; i < results.size(); i++) {
      converted.add(
          ComparedConstants.temporal(temporal, results.get(i), compiled.get(i), timeBase));
      type = common(type, converted.get(i).type());
    }

    return type == TSDataType.UNKNOWN
        ? Constant.missing()
        : new Choice(type, conditions, converted, isLazy(results), strict);
  }

  /** A condition may protect a CAST from values that it would reject. */
  static boolean isLazy(List<Expression> results) {
    return calls(results, "cast"::equalsIgnoreCase)
        && !calls(results, ScalarFunctions::needsOtherRows);
  }

  private static TSDataType common(TSDataType before, TSDataType next) throws StatusException {
    TSDataType kind = Order.numeric(next) ? TSDataType.DOUBLE : next;
    if (before == TSDataType.UNKNOWN || before == kind) {
      return kind;
    } else if (kind == TSDataType.UNKNOWN) {
      return before;
    } else if (EnumSet.of(before, kind).equals(EnumSet.of(TSDataType.TEXT, TSDataType.STRING))) {
      return TSDataType.STRING;
    }
    throw new StatusException(
        StatusCode.SEMANTIC_ERROR,
        "The results of CASE have the incompatible types %s and %s".formatted(before, kind));
  }

  private static boolean calls(List<Expression> expressions, Predicate<String> function) {
    return expressions.stream()
        .anyMatch(
            one ->
                (one instanceof Expression.Call call && function.test(call.name()))
                    || calls(one.parts(), function));
  }
}

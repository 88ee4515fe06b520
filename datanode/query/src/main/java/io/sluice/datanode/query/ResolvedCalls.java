package io.sluice.datanode.query;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.DefaultFunction;
import io.sluice.datanode.query.plan.UserCalls;
import io.sluice.datanode.query.user.UserFunctions;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SortKey;
import java.util.ArrayList;
import java.util.List;

/**
 * Marks the calls whose meaning depends on the registered functions: those of user-defined
 * aggregates, and those of a {@link DefaultFunction}.
 */
final class ResolvedCalls {
  private final UserFunctions functions;

  private ResolvedCalls(UserFunctions functions) {
    this.functions = functions;
  }

  /** Returns the same query with these calls marked. */
  static Select marked(Select select, UserFunctions functions) throws StatusException {
    var marker = new ResolvedCalls(functions);
    List<Select.Column> columns = new ArrayList<>();
    for (Select.Column column : select.columns()) {
      columns.add(new Select.Column(marker.mark(column.value(), true), column.alias()));
    }
    List<SortKey> keys = new ArrayList<>();
    for (SortKey key : select.orderBy()) {
      keys.add(new SortKey(marker.mark(key.value(), true), key.descending(), key.nullsFirst()));
    }
    return new Select(
        select.last(),
        select.byDevice(),
        columns,
        select.prefixes(),
        select.hold(),
        select.times(),
        marker.mark(select.where(), false),
        select.groupBy().with(marker.mark(select.groupBy().value(), false)),
        marker.mark(select.having(), true),
        select.fill(),
        keys,
        select.rows(),
        select.series());
  }

  /**
   * Marks an expression, which may be null.
   *
   * @param aggregates whether its clause can have aggregates
   */
  private Expression mark(Expression expression, boolean aggregates) throws StatusException {
    if (expression == null) {
      return null;
    }
    List<Expression> parts = new ArrayList<>();
    for (Expression part : expression.parts()) {
      parts.add(mark(part, aggregates));
    }
    Expression marked = expression.with(parts);
    if (!(marked instanceof Expression.Call call) || UserCalls.isBuiltIn(call.name())) {
      return marked;
    } else if (DefaultFunction.named(call.name()).isPresent() && !functions.exists(call.name())) {
      return new Expression.DefaultCall(call);
    }
    return aggregates && functions.isAggregate(call.name())
        ? new Expression.UserAggregate(call)
        : call;
  }
}

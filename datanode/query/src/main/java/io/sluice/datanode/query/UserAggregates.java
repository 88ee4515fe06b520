package io.sluice.datanode.query;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.UserCalls;
import io.sluice.datanode.query.user.UserFunctions;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SortKey;
import java.util.ArrayList;
import java.util.List;

/** Marks the calls of user-defined aggregate functions, which look like any other call in SQL. */
final class UserAggregates {
  private final UserFunctions functions;

  private UserAggregates(UserFunctions functions) {
    this.functions = functions;
  }

  /** Returns the same query with these calls marked in SELECT, HAVING and ORDER BY. */
  static Select marked(Select select, UserFunctions functions) throws StatusException {
    UserAggregates marker = new UserAggregates(functions);
    List<Select.Column> columns = new ArrayList<>();
    for (Select.Column column : select.columns()) {
      columns.add(new Select.Column(marker.mark(column.value()), column.alias()));
    }
    List<SortKey> keys = new ArrayList<>();
    for (SortKey key : select.orderBy()) {
      keys.add(new SortKey(marker.mark(key.value()), key.descending(), key.nullsFirst()));
    }
    return new Select(
        select.last(),
        select.byDevice(),
        columns,
        select.prefixes(),
        select.times(),
        select.where(),
        select.groupBy(),
        select.having() == null ? null : marker.mark(select.having()),
        select.fill(),
        keys,
        select.rows(),
        select.series());
  }

  private Expression mark(Expression expression) throws StatusException {
    List<Expression> parts = new ArrayList<>();
    for (Expression part : expression.parts()) {
      parts.add(mark(part));
    }
    Expression marked = expression.with(parts);
    return marked instanceof Expression.Call call
            && !UserCalls.isBuiltIn(call.name())
            && functions.isAggregate(call.name())
        ? new Expression.UserAggregate(call)
        : marked;
  }
}

package io.sluice.sql.builder;

import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.grammar.SqlGrammar.SelectContext;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.time.TimeContext;

/**
 * CREATE PIPE from its tree. Its SELECT has one form, {@code select ** from root [where time >=
 * start]}; every other query, right as it may be elsewhere, is refused with one text.
 */
final class PipeBuilder {
  private static final long ALL_OF_TIME_MS = Long.MIN_VALUE;

  private final TimeContext moment;

  PipeBuilder(TimeContext moment) {
    this.moment = moment;
  }

  PipeStatement.Create create(SqlGrammar.CreatePipeContext context) {
    return new PipeStatement.Create(
        Words.name(context.name),
        Words.name(context.sink),
        context.select() == null ? ALL_OF_TIME_MS : startTimeMs(context.select()),
        Words.attributes(context.attribute()));
  }

  static String nameOrNull(SqlGrammar.IdentifierContext identifier) {
    return identifier == null ? null : Words.name(identifier);
  }

  private long startTimeMs(SelectContext select) {
    boolean everything =
        select.LAST() == null
            && select.intoClause() == null
            && select.selectTail().isEmpty()
            && select.selectColumn().size() == 1
            && select.selectColumn(0).getText().equals("**")
            && select.path().size() == 1
            && select.path(0).node().isEmpty();
    if (!everything) {
      throw ParseRefusal.inPipe();
    }
    if (select.condition() == null) {
      return ALL_OF_TIME_MS;
    }
    Expression condition = new ExpressionBuilder(moment).of(select.condition());
    Where where = Where.of(condition);
    if (where.rows() != null || where.times().last() != Long.MAX_VALUE || !includes(condition)) {
      throw ParseRefusal.inPipe();
    }
    return where.times().first();
  }

  /** Whether the comparison includes its own moment. */
  private static boolean includes(Expression condition) {
    return condition instanceof Expression.Compare only
        && (only.operator() == Comparison.GREATER_OR_EQUAL
            || only.operator() == Comparison.LESS_OR_EQUAL);
  }
}

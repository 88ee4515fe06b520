package io.sluice.sql.builder;

import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.time.TimeContext;

/** Builds pipe statements from their trees. */
final class PipeBuilder {
  private final TimeContext moment;

  PipeBuilder(TimeContext moment) {
    this.moment = moment;
  }

  PipeStatement.Create create(SqlGrammar.CreatePipeContext context) {
    return new PipeStatement.Create(
        Words.name(context.name),
        Words.name(context.sink),
        context.select() == null
            ? SelectionBuilder.EVERYTHING
            : new SelectionBuilder(moment).of(context.select()),
        Words.attributes(context.attribute()));
  }

  static String nameOrNull(SqlGrammar.IdentifierContext identifier) {
    return identifier == null ? null : Words.name(identifier);
  }
}

package io.sluice.sql.builder;

import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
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

  PipeStatement.Alter alter(SqlGrammar.AlterPipeContext context) {
    if (!context.attribute().isEmpty()) {
      throw ParseRefusal.semantic(
          "The prefix and the other attributes of a pipe cannot be changed, because the data that"
              + " it has sent depends on them. Drop the pipe and create it again.");
    }
    if (context.select() == null) {
      throw ParseRefusal.semantic("ALTER PIPE needs the new selection. Add FROM (SELECT ...).");
    }
    return new PipeStatement.Alter(
        Words.name(context.name), new SelectionBuilder(moment).of(context.select()));
  }

  static String nameOrNull(SqlGrammar.IdentifierContext identifier) {
    return identifier == null ? null : Words.name(identifier);
  }
}

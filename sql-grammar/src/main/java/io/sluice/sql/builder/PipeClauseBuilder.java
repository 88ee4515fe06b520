package io.sluice.sql.builder;

import io.sluice.sql.expression.Attribute;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.statement.PipeStatement.Clause;
import io.sluice.sql.statement.PipeStatement.Part;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Builds the pipe statements of IoTDB 2.x from their trees. */
final class PipeClauseBuilder {
  private PipeClauseBuilder() {}

  static PipeStatement create(SqlGrammar.CreatePipeContext context) {
    Map<Part, Clause> clauses = new EnumMap<>(Part.class);
    if (context.pipeAttributes() != null) {
      clauses.put(Part.SINK, clause(context.pipeAttributes(), true));
    }
    context.pipeClause().forEach(clause -> add(clauses, clause, true));
    if (!clauses.containsKey(Part.SINK)) {
      throw ParseRefusal.semantic(
          "CREATE PIPE needs a receiver. Add WITH SINK ('node-urls'='host:port').");
    }
    return new PipeStatement.CreateFromClauses(
        Words.name(context.name), context.EXISTS() != null, clauses);
  }

  static PipeStatement alter(SqlGrammar.AlterPipeContext context) {
    if (context.select() != null || !context.attribute().isEmpty()) {
      throw ParseRefusal.semantic("ALTER PIPE ... FROM does not support IF EXISTS. Remove it.");
    }
    Map<Part, Clause> clauses = new EnumMap<>(Part.class);
    for (SqlGrammar.PipeChangeContext change : context.pipeChange()) {
      boolean complete =
          switch (word(change.verb)) {
            case "REPLACE" -> true;
            case "MODIFY" -> false;
            default -> throw unexpected(change.verb, "MODIFY or REPLACE");
          };
      add(clauses, change.pipeClause(), complete);
    }
    return new PipeStatement.AlterClauses(
        Words.name(context.name), context.EXISTS() != null, clauses);
  }

  private static void add(
      Map<Part, Clause> clauses, SqlGrammar.PipeClauseContext clause, boolean complete) {
    Part part =
        switch (word(clause.part)) {
          case "SOURCE", "EXTRACTOR" -> Part.SOURCE;
          case "PROCESSOR" -> Part.PROCESSOR;
          case "SINK", "CONNECTOR" -> Part.SINK;
          default -> throw unexpected(clause.part, "SOURCE, PROCESSOR or SINK");
        };
    if (clauses.put(part, clause(clause.pipeAttributes(), complete)) != null) {
      throw ParseRefusal.semantic(
          "The statement has more than one " + part + " clause. Combine them.");
    }
  }

  private static Clause clause(SqlGrammar.PipeAttributesContext list, boolean complete) {
    return new Clause(
        list.pipeAttribute().stream()
            .map(
                one ->
                    new Attribute(
                        Words.unquoted(one.key.getText()), Words.unquoted(one.value.getText())))
            .toList(),
        complete);
  }

  private static String word(SqlGrammar.IdentifierContext identifier) {
    return identifier.getText().toUpperCase(Locale.ROOT);
  }

  private static ParseRefusal unexpected(SqlGrammar.IdentifierContext found, String expected) {
    return ParseRefusal.syntax(
        found.getStart().getLine(),
        found.getStart().getCharPositionInLine(),
        "mismatched input '" + ParseRefusal.textOf(found) + "' expecting " + expected);
  }
}

package io.sluice.sql.statement;

import io.sluice.sql.expression.Attribute;
import io.sluice.sql.expression.Expression;
import java.util.List;

/** Statements about the list of problems and its notifications. */
public sealed interface ProblemStatement extends Statement {
  /**
   * SHOW PROBLEMS [WHERE condition] [LIMIT n] [OFFSET n].
   *
   * @param where null for all rows
   */
  record Show(Expression where, Slice rows) implements ProblemStatement {}

  record CreateWebhook(String name, List<Attribute> attributes) implements ProblemStatement {
    /** Omits the attributes, which contain secrets. */
    @Override
    public String toString() {
      return "CreateWebhook[name=" + name + "]";
    }
  }

  record DropWebhook(String name) implements ProblemStatement {}

  record VerifyWebhook(String name) implements ProblemStatement {}

  record ShowWebhooks() implements ProblemStatement {}

  record CreateSilence(String name, List<Attribute> attributes) implements ProblemStatement {}

  record DropSilence(String name) implements ProblemStatement {}

  record ShowSilences() implements ProblemStatement {}
}

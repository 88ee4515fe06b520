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

  /** SHOW PROBLEM HISTORY, with the clauses of {@link Show}. */
  record ShowHistory(Expression where, Slice rows) implements ProblemStatement {}

  /** The statements about the devices of edges. */
  sealed interface OfDevices extends ProblemStatement {}

  /** SHOW SENDER DEVICES, with a pattern for senders and the clauses of {@link Show}. */
  record ShowDevices(String senders, Expression where, Slice rows) implements OfDevices {}

  record RetireDevices(List<List<String>> patterns) implements OfDevices {}

  record CreateWorkingHours(String name, List<Attribute> attributes) implements OfDevices {}

  record DropWorkingHours(String name) implements OfDevices {}

  record ShowWorkingHours() implements OfDevices {}
}

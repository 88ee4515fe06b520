package io.sluice.sql.statement;

import io.sluice.sql.expression.Expression;

/** Statements about the pipes that other clusters send to this one. */
public sealed interface SenderStatement extends Statement {
  /**
   * SHOW SENDERS [WHERE condition] [LIMIT n] [OFFSET n].
   *
   * @param where null for all rows
   */
  record Show(Expression where, Slice rows) implements SenderStatement {}

  /**
   * DROP SENDER sender [PIPE pipe].
   *
   * @param sender the name or the id of a cluster
   * @param pipe null for all of its pipes
   */
  record Drop(String sender, String pipe) implements SenderStatement {}

  /**
   * REVOKE SENDER sender.
   *
   * @param sender the name or the id of a cluster
   */
  record Revoke(String sender) implements SenderStatement {}
}

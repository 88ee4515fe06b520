package io.sluice.sql.statement;

/** Statements about the state of a session, which clients send when they connect. */
public sealed interface SessionStatement extends Statement {
  /** What SHOW CURRENT_... returns. */
  enum Current {
    USER,
    SQL_DIALECT,
    TIMESTAMP,
    DATABASE
  }

  /** SHOW CURRENT_USER and its siblings. */
  record Show(Current what) implements SessionStatement {}

  /** SET SQL_DIALECT=TREE, which changes nothing because there is no other dialect. */
  record SetTreeDialect() implements SessionStatement {}
}

package io.sluice.sql.statement;

import io.sluice.sql.expression.Attribute;
import java.util.List;

/** Statements that let boxes join this cluster. */
public sealed interface JoinStatement extends Statement {
  /** CREATE AUTHORITY WITH hosts='...'. */
  record CreateAuthority(List<Attribute> attributes) implements JoinStatement {}

  /** CREATE JOIN TOKEN [WITH attribute, ...]. */
  record CreateToken(List<Attribute> attributes) implements JoinStatement {}

  /** SHOW JOIN TOKENS. */
  record ShowTokens() implements JoinStatement {}

  /** DROP JOIN TOKEN 'id'; the text may also be a whole token. */
  record DropToken(Secret id) implements JoinStatement {}
}

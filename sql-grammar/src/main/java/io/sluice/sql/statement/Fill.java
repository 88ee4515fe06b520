package io.sluice.sql.statement;

import io.sluice.sql.expression.Literal;

/** How missing values of a result are filled. */
public sealed interface Fill {
  /**
   * The value before.
   *
   * @param within how far in time the value may be from the row that it fills; null for any
   *     distance
   */
  record Previous(CalendarDuration within) implements Fill {}

  /** What lies on the straight line between the value before and the one after. */
  record Linear() implements Fill {}

  /** A constant, in the columns whose type it can be. */
  record With(Literal value) implements Fill {}
}

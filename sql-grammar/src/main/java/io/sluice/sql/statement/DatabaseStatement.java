package io.sluice.sql.statement;

import io.sluice.sql.expression.Attribute;
import java.util.List;

/** Statements about databases. */
public sealed interface DatabaseStatement extends Statement {
  /** CREATE DATABASE path [WITH name=value, ...]. */
  record Create(List<String> path, List<Attribute> attributes) implements DatabaseStatement {}

  /** ALTER DATABASE pattern WITH name=value, ...; at least one. */
  record Alter(List<String> path, List<Attribute> attributes) implements DatabaseStatement {}

  /** DELETE or DROP DATABASE pattern, ...; at least one. */
  record Drop(List<List<String>> patterns, boolean force) implements DatabaseStatement {}

  /**
   * SHOW DATABASES [DETAILS] [pattern] [LIMIT n] [OFFSET n]; without a pattern, {@code root.**}.
   */
  record Show(List<String> pattern, boolean details, Slice rows) implements DatabaseStatement {}

  /** COUNT DATABASES [pattern]; without one, {@code root.**}. */
  record Count(List<String> pattern) implements DatabaseStatement {}
}

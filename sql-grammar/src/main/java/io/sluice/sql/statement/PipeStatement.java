package io.sluice.sql.statement;

import io.sluice.sql.expression.Attribute;
import java.util.List;

/** Statements about pipes. Names are without back-quotes and case-sensitive. */
public sealed interface PipeStatement extends Statement {
  /**
   * CREATE PIPE name TO sink [FROM (select ** from root [where time>=start])] [WITH ...].
   *
   * @param startTimeMs the first timestamp to send; {@code Long.MIN_VALUE} if none is given
   */
  record Create(String name, String sink, long startTimeMs, List<Attribute> attributes)
      implements PipeStatement {}

  /** START PIPE name. */
  record Start(String name) implements PipeStatement {}

  /** STOP PIPE name. */
  record Stop(String name) implements PipeStatement {}

  /** DROP PIPE name. */
  record Drop(String name) implements PipeStatement {}

  /** SHOW PIPES or SHOW PIPE [name], then [LIMIT n] [OFFSET n]; a null name shows all. */
  record Show(String name, Slice rows) implements PipeStatement {}

  /**
   * SHOW PIPE name DETAILS [OF DATABASE ...] [LIMIT n] [OFFSET n].
   *
   * @param databases empty for all
   */
  record Details(String name, List<List<String>> databases, Slice rows) implements PipeStatement {}

  /** SHOW PIPE name QUARANTINE. */
  record Quarantine(String name) implements PipeStatement {}

  /** RETRY PIPE name QUARANTINE. */
  record RetryQuarantine(String name) implements PipeStatement {}
}

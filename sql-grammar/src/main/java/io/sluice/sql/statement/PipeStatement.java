package io.sluice.sql.statement;

import io.sluice.common.time.TimeRange;
import io.sluice.sql.expression.Attribute;
import java.util.List;
import java.util.Map;

/** Statements about pipes. Names are without back-quotes and case-sensitive. */
public sealed interface PipeStatement extends Statement {
  /**
   * CREATE PIPE name TO sink [FROM (select ...)] [WITH ...].
   *
   * @param selection everything if there is no FROM clause
   */
  record Create(String name, String sink, Selection selection, List<Attribute> attributes)
      implements PipeStatement {}

  /**
   * The series and times that the SELECT of a pipe selects.
   *
   * @param patterns distinct paths from root, which may contain wildcards
   */
  record Selection(List<List<String>> patterns, TimeRange times) {}

  /** CREATE PIPE IF NOT EXISTS. */
  record CreateIfAbsent(Create create) implements PipeStatement {}

  /** DROP PIPE IF EXISTS name. */
  record DropIfPresent(String name) implements PipeStatement {}

  /** ALTER PIPE name FROM (select ...). */
  record Alter(String name, Selection selection) implements PipeStatement {}

  /** CREATE PIPE as IoTDB 2.x writes it, which also creates the sink and starts the pipe. */
  record CreateFromClauses(String name, boolean ifAbsent, Map<Part, Clause> clauses)
      implements PipeStatement {}

  /** ALTER PIPE as IoTDB 2.x writes it. */
  record AlterClauses(String name, boolean ifPresent, Map<Part, Clause> clauses)
      implements PipeStatement {}

  /** The parts of a pipe in IoTDB 2.x. */
  enum Part {
    SOURCE,
    PROCESSOR,
    SINK
  }

  /**
   * The attributes of one part.
   *
   * @param complete whether omitted attributes get their defaults; otherwise they keep their values
   */
  record Clause(List<Attribute> attributes, boolean complete) {}

  /** SHOW CREATE PIPE name. */
  record ShowCreate(String name) implements PipeStatement {}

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

  /** RETRY PIPE name QUARANTINE [FORCE]. FORCE gives up the deleted points of the series. */
  record RetryQuarantine(String name, boolean force) implements PipeStatement {}
}

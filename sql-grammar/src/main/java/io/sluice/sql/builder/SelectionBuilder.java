package io.sluice.sql.builder;

import io.sluice.common.time.TimeRange;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.grammar.SqlGrammar.SelectContext;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.time.TimeContext;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Builds the selection of a pipe from its SELECT, which may name only paths and one time range. */
final class SelectionBuilder {
  static final PipeStatement.Selection EVERYTHING =
      new PipeStatement.Selection(List.of(Words.EVERYTHING), TimeRange.ALL);

  /** Limit of columns times FROM paths. */
  private static final int PATTERNS_MAX = 1_000;

  /** Limit of the length of all patterns together. Every DataNode stores them. */
  private static final int CHARS_MAX = 100_000;

  private final ExpressionBuilder expressions;

  SelectionBuilder(TimeContext moment) {
    this.expressions = new ExpressionBuilder(moment);
  }

  PipeStatement.Selection of(SelectContext select) {
    if (select.LAST() != null) {
      throw unsupported("LAST");
    }
    if (select.intoClause() != null) {
      throw unsupported("INTO");
    }
    if (select.hold() != null) {
      throw unsupported(ParseRefusal.textOf(select.hold()));
    }
    if (!select.selectTail().isEmpty()) {
      throw unsupported(ParseRefusal.textOf(select.selectTail(0)));
    }
    return new PipeStatement.Selection(patterns(select), times(select.condition()));
  }

  private static ParseRefusal unsupported(String clause) {
    return ParseRefusal.inPipe(
        "A selection consists of SELECT, FROM and WHERE only. Remove " + clause + ".");
  }

  private List<List<String>> patterns(SelectContext select) {
    long count = (long) select.selectColumn().size() * select.path().size();
    if (count > PATTERNS_MAX) {
      throw ParseRefusal.inPipe(
          "The selection has "
              + count
              + " patterns (columns times FROM paths), and the limit is "
              + PATTERNS_MAX
              + ". Use wildcards.");
    }
    List<List<String>> suffixes = select.selectColumn().stream().map(this::suffix).toList();
    Set<List<String>> patterns = new LinkedHashSet<>();
    long chars = 0;
    for (List<String> prefix : Words.patterns(select.path())) {
      for (List<String> suffix : suffixes) {
        List<String> pattern = new ArrayList<>(prefix);
        pattern.addAll(suffix);
        chars += String.join(".", pattern).length();
        if (chars > CHARS_MAX) {
          throw ParseRefusal.inPipe(
              "The patterns of the selection have more than "
                  + CHARS_MAX
                  + " characters in total. Use wildcards.");
        }
        requireSeriesDepth(pattern);
        patterns.add(List.copyOf(pattern));
      }
    }
    return List.copyOf(patterns);
  }

  private static void requireSeriesDepth(List<String> pattern) {
    if (pattern.size() == 2 && !pattern.get(1).equals("**")) {
      throw ParseRefusal.inPipe(
          "The pattern "
              + ParseRefusal.shown(String.join(".", pattern))
              + " is too short to match a series. To select everything below a path, use"
              + " SELECT ** FROM path.");
    }
  }

  private List<String> suffix(SqlGrammar.SelectColumnContext column) {
    String text = ParseRefusal.textOf(column);
    if (column.AS() != null) {
      throw ParseRefusal.inPipe("A pipe cannot rename a series. Remove AS from " + text + ".");
    }
    if (!(expressions.of(column.condition()) instanceof Expression.Path path)) {
      throw ParseRefusal.inPipe(
          "The column "
              + text
              + " is not a path. A pipe sends stored points only. To send"
              + " computed values, store them with a continuous query and select its output.");
    }
    if (path.nodes().get(0).equals("root")) {
      throw ParseRefusal.inPipe(
          "The column " + text + " starts with root. Write it relative to the FROM path.");
    }
    return path.nodes();
  }

  private TimeRange times(SqlGrammar.ConditionContext condition) {
    if (condition == null) {
      return TimeRange.ALL;
    }
    Where where = Where.of(expressions.of(condition));
    String text = "The condition " + ParseRefusal.textOf(condition);
    if (where.rows() != null) {
      String cause = Where.hasSeries(where.rows()) ? " filters by value" : " is not one time range";
      throw ParseRefusal.inPipe(
          text + cause + ". Use only a start time and an end time, joined by AND.");
    }
    if (where.times().empty()) {
      throw ParseRefusal.inPipe(text + " matches no timestamp. Correct the time range.");
    }
    return where.times();
  }

  /** Returns the time range of a statement, whose condition may be null. */
  TimeRange timesOf(SqlGrammar.ConditionContext condition, String statement) {
    if (condition == null) {
      return TimeRange.ALL;
    }
    Where where = Where.of(expressions.of(condition));
    if (where.rows() != null || where.times().empty()) {
      throw ParseRefusal.semantic(
          "The condition of "
              + statement
              + " must be one time range that is not empty, such as time >= 2026-01-01 AND time < 2026-02-01");
    }
    return where.times();
  }

  /** Returns the times of a recomputation, which must be given. */
  TimeRange recomputed(SqlGrammar.ConditionContext condition, String statement) {
    TimeRange times = timesOf(condition, statement);
    if (condition == null || times.empty()) {
      throw ParseRefusal.semantic(
          statement
              + " requires a time range that is not empty, such as WHERE time >= now() - 30d.");
    }
    return times;
  }
}

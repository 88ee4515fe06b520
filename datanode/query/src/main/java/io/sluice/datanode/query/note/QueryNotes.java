package io.sluice.datanode.query.note;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.Queries;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.QueryText;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SelectInto;
import io.sluice.sql.statement.Statement;
import io.sluice.storage.read.QueryMemory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the note on one statement. A note never makes a statement fail.
 *
 * @param now the start of the statement
 */
public record QueryNotes(Queries queries, TimeBase timeBase, Instant now) {
  private static final Logger LOG = LoggerFactory.getLogger(QueryNotes.class);

  /** A longer statement gets advice instead of a replacement. */
  private static final int STATEMENT_CHARS_MAX = 2_000;

  /** The checks of a longer statement could take longer than the statement. */
  private static final int CHECKED_CHARS_MAX = 20_000;

  private static final int PROBLEMS_MAX = 3;

  /** A changed statement that can be planned. */
  private record Replacement(String sql, CheckedQuery query) {}

  /** Executes a query, and adds the note on it. */
  public StatementResult select(Select select, String sql, QueryMemory.Share memory)
      throws StatusException {
    if (select.last()) {
      return queries.select(select, timeBase.zone(), memory);
    }
    SelectedSeries series = queries.seriesOf(select);
    return queries
        .select(select, series, timeBase.zone(), memory)
        .withNote(on(select, series, sql));
  }

  /** Returns the note on a valid SELECT INTO or CREATE CONTINUOUS QUERY, or an empty text. */
  public String on(Statement statement, String sql) {
    return on(statement, null, sql);
  }

  private String on(Statement statement, SelectedSeries series, String sql) {
    try {
      return sql.length() > CHECKED_CHARS_MAX ? "" : noteOn(checked(statement, series), sql);
    } catch (StatusException | RuntimeException e) {
      LOG.debug("Could not check a query for mistakes", e);
      return "";
    }
  }

  /** Follows the remedies until the statement has no further problem. */
  private String noteOn(CheckedQuery given, String sql) throws StatusException {
    List<String> sentences = new ArrayList<>();
    var latest = new Replacement(sql, given);
    for (int problems = 0; problems < PROBLEMS_MAX; problems++) {
      Optional<Doubt> doubt = firstDoubt(latest.query());
      if (doubt.isEmpty()) {
        break;
      }
      sentences.add(doubt.get().problem());
      Optional<Replacement> next = replacement(doubt.get(), latest.sql(), sentences);
      if (next.isEmpty()) {
        break;
      }
      latest = next.get();
    }
    if (!latest.sql().equals(sql)) {
      sentences.add(
          (given.use() == CheckedQuery.Use.CONTINUOUS ? "Drop the query, and use: " : "Use: ")
              + latest.sql());
    }
    return String.join(" ", sentences);
  }

  private static Optional<Doubt> firstDoubt(CheckedQuery query) throws StatusException {
    Optional<Doubt> doubt =
        new UnknownNames(query)
            .check()
            .or(new Wildcards(query)::check)
            .or(new SortKeys(query)::checkConstants)
            .or(new SortKeys(query)::checkDescending);
    doubt = doubt.isPresent() ? doubt : new SeparateTimestamps(query).check();
    doubt = doubt.isPresent() ? doubt : new FillStart(query).check();
    return doubt.isPresent() ? doubt : new UnknownTime(query).check();
  }

  /** Returns the result of the first remedy that works, or else adds the advice. */
  private Optional<Replacement> replacement(Doubt doubt, String sql, List<String> sentences) {
    String obstacle = "";
    for (UnaryOperator<QueryText> remedy :
        sql.length() > STATEMENT_CHARS_MAX
            ? List.<UnaryOperator<QueryText>>of()
            : doubt.remedies()) {
      try {
        String changed = remedy.apply(QueryText.of(sql)).toString();
        CheckedQuery query = checked(SqlParser.parse(changed, timeBase, now), null);
        Select planned = query.select().within(new TimeRange(0, 0));
        queries
            .select(planned, query.series(), timeBase.zone(), QueryMemory.unlimited())
            .blocks()
            .close();
        return Optional.of(new Replacement(changed, query));
      } catch (StatusException | SqlException e) {
        // These messages name the alternative.
        obstacle = e.getMessage().contains("HOLD") ? " " + e.getMessage() : obstacle;
      }
    }
    sentences.add(doubt.advice() + obstacle);
    return Optional.empty();
  }

  /** Finds the series unless they are given. */
  private CheckedQuery checked(Statement statement, SelectedSeries given) throws StatusException {
    Select select;
    CheckedQuery.Use use;
    if (statement instanceof ContinuousQueryStatement.Create create) {
      select = create.query().query();
      use = CheckedQuery.Use.CONTINUOUS;
    } else if (statement instanceof SelectInto into) {
      select = into.query();
      use = CheckedQuery.Use.STORED;
    } else {
      select = (Select) statement;
      use = CheckedQuery.Use.RETURNED;
    }
    SelectedSeries series = given == null ? queries.seriesOf(select) : given;
    return new CheckedQuery(
        queries.resolved(select),
        use,
        series,
        queries,
        timeBase,
        timeBase.precision().timestamp(now));
  }
}

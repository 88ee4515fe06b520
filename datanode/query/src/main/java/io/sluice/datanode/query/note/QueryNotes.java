package io.sluice.datanode.query.note;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.Queries;
import io.sluice.datanode.query.SelectedRows;
import io.sluice.datanode.query.into.IntoQueries;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.QueryText;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SelectInto;
import io.sluice.sql.statement.Statement;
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
  public StatementResult select(Select select, String sql) throws StatusException {
    if (select.last()) {
      return queries.select(select, timeBase.zone());
    }
    SelectedSeries series = queries.seriesOf(select);
    return queries
        .select(select, series, timeBase.zone())
        .withNote(on(select, /* continuous= */ false, series, sql));
  }

  /** Returns the note on a valid SELECT INTO or CREATE CONTINUOUS QUERY, or an empty text. */
  public String on(Statement statement, String sql) {
    Select select = intoOf(statement).orElseThrow().query();
    return on(select, statement instanceof ContinuousQueryStatement.Create, null, sql);
  }

  /** Finds the series unless they are given. */
  private String on(Select select, boolean continuous, SelectedSeries series, String sql) {
    if (sql.length() > CHECKED_CHARS_MAX) {
      return "";
    }
    try {
      return Reservation.scoped(
          () ->
              noteOn(
                  checked(select, continuous, series == null ? queries.seriesOf(select) : series),
                  sql));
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
      Optional<Replacement> next = replacement(doubt.get(), latest, sentences);
      if (next.isEmpty()) {
        break;
      }
      latest = next.get();
    }
    if (!latest.sql().equals(sql)) {
      sentences.addAll(sideEffects(given.select(), latest.query().select()));
      sentences.add((given.continuous() ? "Drop the query, and use: " : "Use: ") + latest.sql());
    }
    return String.join(" ", sentences);
  }

  private static List<String> sideEffects(Select given, Select suggested) {
    List<String> sentences = new ArrayList<>();
    if (!given.hasHold() && suggested.hasHold()) {
      sentences.add("With HOLD, a value lasts until its next point.");
    }
    if (!given.groupBy().levels().equals(suggested.groupBy().levels())) {
      sentences.add("Instead of LEVEL, each device gets its own result.");
    }
    return sentences;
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
  private Optional<Replacement> replacement(
      Doubt doubt, Replacement latest, List<String> sentences) {
    String obstacle = "";
    List<UnaryOperator<QueryText>> remedies =
        latest.sql().length() > STATEMENT_CHARS_MAX ? List.of() : doubt.remedies();
    for (UnaryOperator<QueryText> remedy : remedies) {
      try {
        return Optional.of(
            planned(remedy.apply(QueryText.of(latest.sql())).toString(), latest.query()));
      } catch (StatusException | SqlException e) {
        obstacle = doubt.showsRefusal() ? " " + e.getMessage() : "";
      }
    }
    sentences.add(doubt.advice() + obstacle);
    return Optional.empty();
  }

  /** Fails as the changed statement would before its first row. */
  private Replacement planned(String sql, CheckedQuery before)
      throws StatusException, SqlException {
    Statement statement = SqlParser.parse(sql, timeBase, now);
    Optional<SelectInto> into = intoOf(statement);
    Select select = into.map(SelectInto::query).orElseGet(() -> (Select) statement);
    SelectedSeries series = before.series();
    if (!Paths.of(select).equals(Paths.of(before.select()))) {
      series = queries.seriesOf(select);
    } else if (select.hasHold() && !before.select().hasHold()) {
      series = queries.held(series);
    }
    Select instant = select.within(new TimeRange(0, 0));
    if (into.isPresent()) {
      SelectedRows source = queries.continued(instant, series, timeBase.zone());
      source.rows().blocks().close();
      IntoQueries.requireFit(into.get(), source);
    } else {
      queries.select(instant, series, timeBase.zone()).blocks().close();
    }
    return new Replacement(sql, checked(select, before.continuous(), series));
  }

  private static Optional<SelectInto> intoOf(Statement statement) {
    if (statement instanceof ContinuousQueryStatement.Create create) {
      return Optional.of(create.query());
    }
    return statement instanceof SelectInto into ? Optional.of(into) : Optional.empty();
  }

  private CheckedQuery checked(Select select, boolean continuous, SelectedSeries series)
      throws StatusException {
    return new CheckedQuery(
        queries.resolved(select),
        continuous,
        series,
        queries,
        timeBase,
        timeBase.precision().timestamp(now));
  }
}

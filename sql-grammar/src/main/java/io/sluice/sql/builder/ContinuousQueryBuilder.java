package io.sluice.sql.builder;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.CalendarDuration;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.sql.time.DurationText;
import io.sluice.sql.time.TimeContext;
import java.util.Locale;
import java.util.Set;
import org.antlr.v4.runtime.Token;

/** CREATE CONTINUOUS QUERY from its tree; refusals have IoTDB's codes and words. */
final class ContinuousQueryBuilder {
  /** Midnight is at a full quarter of an hour in every time zone. */
  private static final long CALENDAR_EVERY_MS = 15 * 60_000;

  private final TimeContext moment;

  ContinuousQueryBuilder(TimeContext moment) {
    this.moment = moment;
  }

  ContinuousQueryStatement.Create create(SqlGrammar.CreateContinuousQueryContext context) {
    Select query = new SelectBuilder(moment, true).select(context.select());
    SqlGrammar.ResampleContext resample = context.resample();
    long everyMs = every(resample, query);
    long startOffsetMs = everyMs;
    long endOffsetMs = 0;
    long boundaryMs = 0;
    if (resample != null && resample.start != null) {
      startOffsetMs = millis(resample.start);
      endOffsetMs = resample.end == null ? 0 : millis(resample.end);
    }
    if (resample != null && resample.condition() != null) {
      Expression boundary = new ExpressionBuilder(moment).of(resample.condition());
      long timestamp =
          new Moments(moment)
              .of(boundary)
              .orElseThrow(
                  () ->
                      ParseRefusal.semantic(
                          ParseRefusal.textOf(resample.condition()) + " is no moment"));
      boundaryMs = precision().toMs(timestamp);
    }
    if (startOffsetMs <= 0) {
      throw refused("The start time offset should be greater than 0.");
    }
    if (startOffsetMs <= endOffsetMs) {
      throw refused("The start time offset should be greater than end time offset.");
    }
    if (everyMs > startOffsetMs) {
      throw refused("The start time offset should be greater than or equal to every interval.");
    }
    if (context.select().intoClause() == null) {
      throw refused("The query body misses an INTO clause.");
    }
    requireTimesOfTheRun(query);
    boolean discards = context.timeoutPolicy() != null && context.timeoutPolicy().DISCARD() != null;
    return new ContinuousQueryStatement.Create(
        Words.name(context.identifier()),
        everyMs,
        boundaryMs,
        startOffsetMs,
        endOffsetMs,
        discards,
        IntoBuilder.into(query, context.select().intoClause()),
        ParseRefusal.wholeTextOf(context));
  }

  /** The interval between runs; by default the length of GROUP BY's windows. */
  private long every(SqlGrammar.ResampleContext resample, Select query) {
    if (resample != null && resample.every != null) {
      return millis(resample.every);
    }
    if (query.groupBy().rows() instanceof GroupBy.Windows windows) {
      return windows.calendar() == null ? millis(windows.length()) : CALENDAR_EVERY_MS;
    }
    throw ParseRefusal.semantic(
        "CQ: At least one of the parameters `every_interval` and `group_by_interval` needs to be"
            + " specified.");
  }

  private static void requireTimesOfTheRun(Select query) {
    if (query.groupBy().rows() instanceof GroupBy.Windows windows
        && !windows.times().equals(TimeRange.ALL)) {
      throw refused("Specifying time range in GROUP BY TIME clause is prohibited.");
    }
    if (!query.times().equals(TimeRange.ALL) || query.where() != null && timed(query.where())) {
      throw refused("Specifying time filters in the query body is prohibited.");
    }
  }

  /** A condition on the hour or the weekday does not limit the range of a run. */
  private static boolean timed(Expression condition) {
    if (condition instanceof Expression.Call call
        && Set.of("hour_of_day", "day_of_week").contains(call.name().toLowerCase(Locale.ROOT))) {
      return false;
    }
    return condition instanceof Expression.Time
        || condition.parts().stream().anyMatch(ContinuousQueryBuilder::timed);
  }

  private long millis(Token duration) {
    return millis(DurationText.span(duration.getText(), precision()));
  }

  private long millis(CalendarDuration span) {
    if (span.months() > 0) {
      throw ParseRefusal.semantic(
          "CQ: months and years differ in length; EVERY and RANGE take days, such as 30d");
    }
    long ms = precision().toMs(span.ticks());
    if (precision().fromMs(ms) != span.ticks()) {
      throw ParseRefusal.semantic(
          "CQ: EVERY and RANGE must be whole milliseconds. Shorter windows need an EVERY clause.");
    }
    return ms;
  }

  private TimePrecision precision() {
    return moment.base().precision();
  }

  private static ParseRefusal refused(String why) {
    return ParseRefusal.ofContinuousQuery("CQ: " + why);
  }
}

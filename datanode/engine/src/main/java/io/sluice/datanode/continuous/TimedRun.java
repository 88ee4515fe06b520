package io.sluice.datanode.continuous;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.SelectInto;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.RowBlocks;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One run of a query whose results depend on the range that it reads. It follows the clock. */
record TimedRun(ContinuousQueryRun run, RunContext context) {
  /** More missed runs or empty windows than this are skipped, as after a jump of the clock. */
  static final int MISSED_MAX = 10_000;

  /** Parses the statement such that {@code now()} is the given time. */
  static ContinuousQueryStatement.Create parse(
      ContinuousQueryRun run, TimePrecision precision, long nowMs) throws StatusException {
    try {
      return (ContinuousQueryStatement.Create)
          SqlParser.parse(
              run.getStatement(),
              new TimeBase(ZoneId.of(run.getZone()), precision),
              TimePrecision.MILLISECOND.instant(nowMs));
    } catch (SqlException e) {
      throw new StatusException(e.code(), e.getMessage(), e);
    }
  }

  /** Executes the missed runs and the present one, and returns the progress. */
  QueryProgress execute(ContinuousQueryStatement.Create definition, QueryProgress before)
      throws StatusException {
    long everyMs = definition.everyMs();
    long missed = Math.max(0, (run.getToMs() - before.finishedToMs() - 1) / everyMs);
    List<TimeRange> lost = before.lostAt(run.getToMs());
    for (long earlier = definition.discards() || missed > MISSED_MAX ? 0 : missed;
        earlier >= 0;
        earlier--) {
      var times =
          new TimeRange(run.getFromMs() - earlier * everyMs, run.getToMs() - earlier * everyMs - 1);
      if (lost.stream().noneMatch(times::overlaps)) {
        copy(times);
      }
    }
    return new QueryProgress(run.getToMs(), Map.of(), lost, 0, "");
  }

  /**
   * Executes the query for one range of milliseconds. In it, {@code now()} is the end of that
   * range.
   */
  void copy(TimeRange timesMs) throws StatusException {
    TimePrecision precision = context.regions().precision();
    TimeRange times = TimeScale.fromMs(precision).toFine(timesMs);
    SelectInto whole = parse(run, precision, timesMs.last() + 1).query();
    SelectedSeries series = context.user().queries().seriesOf(whole.query());
    Optional<SelectInto> statement = new PartialQuery(whole, series).on(series, times);
    if (statement.isPresent()) {
      try (QueryMemory.Share share = context.memory().share();
          RowBlocks answer =
              context.user().copies().rows(statement.get(), context.zone(), share).blocks()) {
        answer.next(); // Asking for the first block copies all rows.
      }
    }
  }
}

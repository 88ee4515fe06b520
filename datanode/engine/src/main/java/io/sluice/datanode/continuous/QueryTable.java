package io.sluice.datanode.continuous;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.continuous.ResultState;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.common.time.ShownTime;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.datanode.query.into.StoredQueries;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer of SHOW CONTINUOUS QUERIES, for a session. */
record QueryTable(TimeBase base) {
  StatementResult of(List<ContinuousQueryInfo> queries) {
    ResultTable table =
        new ResultTable()
            .text(
                "CQId",
                "Query",
                "State",
                "LastError",
                "ComputedUntil",
                "Skipped",
                "Excluded",
                "Recomputing");
    for (ContinuousQueryInfo query : queries) {
      ResultState results = resultsOf(query);
      Optional<QueryProgress> progress =
          progressOf(query).filter(known -> results.stage() != ResultState.Stage.CREATED);
      table.row(
          query.getName(),
          StoredQueries.read(query.getStatement()),
          state(query),
          query.isSetLastError()
              ? query.getLastError()
              : progress
                  .flatMap(known -> leftOut(known.leftOut(), known.leftOutCause()))
                  .orElse(null),
          progress.map(known -> ShownTime.of(known.finishedToMs(), base.zone())).orElse(null),
          nullIfEmpty(skipped(query, TimeRange.ALL)),
          nullIfEmpty(joined(results.excluded())),
          results.request().map(request -> period(request.times())).orElse(null));
    }
    return table.result();
  }

  private static Optional<QueryProgress> progressOf(ContinuousQueryInfo query) {
    return Optional.ofNullable(query.getProgress()).map(QueryProgress::of);
  }

  static ResultState resultsOf(ContinuousQueryInfo query) {
    return progressOf(query).map(QueryProgress::results).orElse(ResultState.INHERITED);
  }

  /** The ConfigNode removes the user's name from a query when it drops the user. */
  private static String state(ContinuousQueryInfo query) {
    if (query.getUser().isEmpty()) {
      return "INACTIVE";
    }
    return query.isSetLastError() ? "FAILING" : "ACTIVE";
  }

  static Optional<String> leftOut(int series, String cause) {
    return series == 0
        ? Optional.empty()
        : Optional.of(series + " series left out, such as " + cause);
  }

  /** Describes the skipped windows that overlap a range. The periods of restores come first. */
  String skipped(ContinuousQueryInfo query, TimeRange times) {
    String restores =
        progressOf(query).map(QueryProgress::lost).orElse(List.of()).stream()
            .filter(period -> TimeScale.fromMs(base.precision()).toFine(period).overlaps(times))
            .map(
                period ->
                    ShownTime.of(period.first(), base.zone())
                        + " to "
                        + (period.last() == Long.MAX_VALUE
                            ? "the next run"
                            : ShownTime.of(period.last() + 1, base.zone())))
            .collect(Collectors.joining(", "));
    Stream<String> others =
        resultsOf(query).skipped().entries().stream()
            .filter(entry -> !entry.windows().intersect(times).isEmpty())
            .map(
                entry ->
                    "%s of %s, because %s"
                        .formatted(
                            joined(
                                entry.windows().ranges().stream()
                                    .filter(times::overlaps)
                                    .map(this::period)
                                    .toList()),
                            entry.targets(),
                            entry.cause().text()));
    return Stream.concat(Stream.of(restores), others)
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining("; "));
  }

  private String period(TimeRange times) {
    return (times.first() == Long.MIN_VALUE ? "the first row" : base.shown(times.first()))
        + " to "
        + (times.last() == Long.MAX_VALUE ? "now" : base.shown(times.last() + 1));
  }

  static String joined(List<?> items) {
    return items.stream().map(Object::toString).collect(Collectors.joining(", "));
  }

  private static String nullIfEmpty(String text) {
    return text.isEmpty() ? null : text;
  }
}

package io.sluice.datanode.query.note;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Hold;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.Slice;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Statistic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** Finds an integral without HOLD that counts a recorded gap, the future, or a rejected state. */
record UnknownTime(CheckedQuery query) {
  private static final Set<String> FUNCTIONS = Set.of("time_integral", "time_weighted_avg");
  private static final int SERIES_MAX = 100;

  /** Clocks differ, and the newest points are still under way. */
  private static final Duration PRESENT = Duration.ofMinutes(1);

  /** A collector begins with a gap of a few milliseconds. */
  private static final Duration GAP_MIN = Duration.ofSeconds(1);

  Optional<Doubt> check() throws StatusException {
    List<Expression.Call> calls =
        query
            .calls()
            .filter(
                call ->
                    FUNCTIONS.contains(call.name().toLowerCase(Locale.ROOT))
                        && attribute(call, "maxGap").isEmpty())
            .toList();
    if (calls.isEmpty() || query.select().hasHold()) {
      return Optional.empty();
    }
    String name = calls.get(0).name();
    Expression where = query.select().where();
    if (query.seriesOf(Stream.ofNullable(where), SERIES_MAX).stream()
        .anyMatch(one -> one.type() == TSDataType.BOOLEAN)) {
      return Optional.of(
          Doubt.ofHeldValues(name + " also counts the time in which the condition is false."));
    }
    if (Expression.flatten(where).anyMatch(Expression.Time.class::isInstance)) {
      // Several time ranges may omit the gaps.
      return Optional.empty();
    }
    return gapOrFuture(calls, name);
  }

  private Optional<Doubt> gapOrFuture(List<Expression.Call> calls, String name)
      throws StatusException {
    long present = query.timeBase().precision().ticks(PRESENT);
    TimeRange times = query.times();
    boolean reachesEnd =
        times.last() != Long.MAX_VALUE && calls.stream().anyMatch(this::holdsLastValue);
    List<SelectedSeries.Found> series = query.seriesOf(calls.stream(), SERIES_MAX);
    if (reachesEnd && times.last() > query.now() + present && !series.isEmpty()) {
      return Optional.of(
          Doubt.ofHeldValues(
              name
                  + " holds the last value until the end of the time range, which is in the future."));
    }
    SelectedSeries held = query.queries().held(query.series().only(series));
    List<SelectedSeries.Found> withGaps =
        held.all().stream().filter(one -> held.withGaps(List.of(one)).size() > 1).toList();
    Optional<SelectedSeries.Found> found =
        query.continuous()
            ? withGaps.stream().findFirst()
            : firstWithGap(
                held.only(withGaps),
                times.intersect(TimeRange.before(query.now() - present)),
                reachesEnd);
    return found.map(
        one ->
            Doubt.ofHeldValues(
                name
                    + " also counts the time in which "
                    + one.key().path()
                    + " is recorded as unknown."));
  }

  private static Optional<String> attribute(Expression.Call call, String key) {
    return call.attributes().stream()
        .filter(one -> one.name().equalsIgnoreCase(key))
        .map(Attribute::value)
        .findFirst();
  }

  private boolean holdsLastValue(Expression.Call call) {
    Expression value = call.arguments().get(0);
    boolean isBoolean =
        value instanceof Expression.Path path
            ? query.seriesOf(path).anyMatch(one -> one.type() == TSDataType.BOOLEAN)
            : !(value instanceof Expression.Arithmetic
                || value instanceof Expression.Negative
                || value instanceof Expression.Call
                || value instanceof Expression.Case);
    return attribute(call, "method").map("step"::equalsIgnoreCase).orElse(isBoolean)
        || attribute(call, "edges").filter("extend"::equalsIgnoreCase).isPresent();
  }

  /** Compares the known time of each series with the time that its curve covers. */
  private Optional<SelectedSeries.Found> firstWithGap(
      SelectedSeries series, TimeRange times, boolean reachesEnd) throws StatusException {
    Map<SelectedSeries.Found, Long> firsts =
        query.pointTimes(series.all(), TimeRange.ALL, Statistic.FIRST_MS);
    if (firsts.isEmpty() || times.empty()) {
      return Optional.empty();
    }
    List<SelectedSeries.Found> all = List.copyOf(firsts.keySet());
    Map<SelectedSeries.Found, Long> lasts =
        reachesEnd ? Map.of() : query.pointTimes(all, TimeRange.ALL, Statistic.LAST_MS);
    long end =
        all.stream().mapToLong(one -> lasts.getOrDefault(one, Long.MAX_VALUE)).max().orElseThrow();
    TimeRange read = times.intersect(new TimeRange(Collections.min(firsts.values()), end));
    StatementResult.Rows known =
        query.queries().select(knownTimes(all, read), series, query.timeBase().zone());
    try (RowBlocks rows = known.blocks()) {
      TsBlock block = rows.next();
      for (int i = 0; i < all.size(); i++) {
        TimeRange curve =
            read.intersect(
                new TimeRange(
                    firsts.get(all.get(i)), lasts.getOrDefault(all.get(i), Long.MAX_VALUE)));
        long ticks = block.getColumn(known.columns().get(i).block()).getLong(0);
        if (!curve.empty()
            && curve.last() - curve.first() + 1 - ticks
                >= query.timeBase().precision().ticks(GAP_MIN)) {
          return Optional.of(all.get(i));
        }
      }
    }
    return Optional.empty();
  }

  private Select knownTimes(List<SelectedSeries.Found> series, TimeRange times) {
    List<Select.Column> columns = new ArrayList<>();
    for (SelectedSeries.Found one : series) {
      var path = new Expression.Path(PathPattern.split(one.key().path()));
      columns.add(
          new Select.Column(new Expression.Call("time_duration", List.of(path), List.of()), null));
    }
    return new Select(
        /* last= */ false,
        /* byDevice= */ false,
        columns,
        List.of(List.of("root")),
        new Hold(Hold.UNLIMITED, query.now()),
        times,
        null,
        GroupBy.NOTHING,
        null,
        null,
        List.of(),
        Slice.ALL,
        Slice.ALL);
  }
}

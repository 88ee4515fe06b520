package io.sluice.datanode.query.plan;

import static io.sluice.sql.expression.Expression.flatten;

import io.sluice.common.path.PathPattern;
import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.aggregate.CountTime;
import io.sluice.datanode.query.aggregate.Reach;
import io.sluice.sql.expression.Expression;
import io.sluice.storage.point.SeriesKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the aggregates of a plan, and derives the {@link Lineage} of its columns. */
final class Lineages {
  private final RowsWanted wanted;
  private final Scans scans;
  private final Map<Expression.Call, Supplier<Stream<Lineage.Term>>> bound = new HashMap<>();

  Lineages(RowsWanted wanted, Scans scans) {
    this.wanted = wanted;
    this.scans = scans;
  }

  /** Registers a call whose series exist. */
  void add(Expression.Call call, Aggregation aggregation) {
    bound.put(call, () -> Stream.of(term(call, aggregation)));
  }

  void addHeld(Expression.Call call, HeldLineage lineage) {
    bound.put(call, lineage::terms);
  }

  /** Registers the calls of a part of the plan. */
  void addAll(Lineages part) {
    bound.putAll(part.bound);
  }

  /** A column without aggregates, such as the end time, depends on all others. */
  Lineage of(Expression column) {
    List<Expression> shown =
        AggregateCalls.in(column)
            ? Stream.concat(flatten(column), flatten(wanted.having()))
                .filter(wanted.calls().inputs()::containsKey)
                .distinct()
                .toList()
            : List.copyOf(wanted.calls().inputs().keySet());
    return new Lineage(
        shown.stream()
            .flatMap(call -> wanted.calls().inputs().get(call).stream())
            .filter(bound::containsKey)
            .flatMap(call -> bound.get(call).get())
            .toList(),
        shown.stream().flatMap(this::groups).distinct().toList());
  }

  private Lineage.Term term(Expression.Call call, Aggregation aggregation) {
    Stream<Reach> differences =
        flatten(call).flatMap(part -> scans.earlierRows(part).stream()).map(Reach::ofDifference);
    return new Lineage.Term(
        Stream.concat(keys(call), keys(wanted.where())).collect(Collectors.toSet()),
        Stream.concat(aggregation.reach().stream(), differences).distinct().toList(),
        Lineage.Role.POINTS);
  }

  /** GROUP BY LEVEL names a group by its pattern, and {@code count_time} combines whole devices. */
  private Stream<PathPattern> groups(Expression shown) {
    return CountTime.is(shown)
        ? keys(shown).map(key -> PathPattern.parse(key.device()).child("*"))
        : series(shown).map(one -> PathPattern.parse(one.name())).filter(PathPattern::hasWildcard);
  }

  private Stream<SeriesKey> keys(Expression expression) {
    return series(expression)
        .map(scans::found)
        .filter(Objects::nonNull)
        .map(found -> found.series().key());
  }

  /** Returns the series in an expression, which may be null. */
  static Stream<Expression.Series> series(Expression expression) {
    return flatten(expression)
        .filter(Expression.Series.class::isInstance)
        .map(Expression.Series.class::cast);
  }
}

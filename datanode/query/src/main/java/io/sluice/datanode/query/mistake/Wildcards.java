package io.sluice.datanode.query.mistake;

import io.sluice.common.path.PathPattern;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.sql.QueryText;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.Select;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds conditions and expressions that combine the series of different devices. */
record Wildcards(CheckedQuery query) {
  private static final String ADVICE =
      "Put the wildcard into FROM, and add ALIGN BY DEVICE or HOLD.";

  Optional<Mistake> check() {
    Select select = query.select();
    // The groups of LEVEL and TAGS make one value of each aggregate.
    boolean grouped = !select.groupBy().levels().isEmpty() || !select.groupBy().tags().isEmpty();
    Optional<Mistake> inHaving =
        grouped ? Optional.empty() : inCondition("HAVING", select.having());
    if (select.hasHold() || query.series().isHeld()) {
      return inHaving;
    }
    return inCondition("WHERE", select.where())
        .or(() -> inHaving)
        .or(
            () ->
                query
                    .columns()
                    .filter(column -> !select.byDevice())
                    .flatMap(
                        column ->
                            grouped
                                ? Expression.flatten(column).filter(AggregateCalls::is)
                                : Stream.of(column))
                    .flatMap(expression -> inProduct(expression).stream())
                    .findFirst());
  }

  private Optional<Mistake> inCondition(String clause, Expression condition) {
    return Paths.in(condition)
        .filter(this::matchesSeveral)
        .findFirst()
        .map(
            path ->
                mistake(
                    "%s in %s %s several series, and a row would be kept only if the condition were true for all of them at once."
                        .formatted(
                            ExpressionText.of(path),
                            clause,
                            query.continuous() ? "can match" : "matches"),
                    List.of(path)));
  }

  /** With ALIGN BY DEVICE, only the series of one device count together. */
  private boolean matchesSeveral(Expression.Path path) {
    boolean hasWildcard = PathPattern.of(path.nodes()).hasWildcard();
    if (!query.select().byDevice() || Paths.isFull(path.nodes())) {
      return query.seriesOf(path).limit(2).count() > 1
          || hasSeveralDevices(path)
          || (query.continuous() && hasWildcard);
    }
    return hasWildcard
        && (query.continuous()
            || query.series().all().stream()
                .map(query::prefixesOf)
                .distinct()
                .anyMatch(device -> query.seriesOf(device, path).limit(2).count() > 1));
  }

  private Optional<Mistake> inProduct(Expression expression) {
    List<Expression.Path> paths = Paths.in(expression).toList();
    List<Expression.Path> several =
        paths.size() < 2 ? paths : paths.stream().filter(this::hasSeveralDevices).limit(2).toList();
    if (several.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        mistake(
            "The query would combine %s of each device with %s of every device."
                .formatted(ExpressionText.of(several.get(0)), ExpressionText.of(several.get(1))),
            several));
  }

  /** A continuous query also reads the devices that are created later. */
  private boolean hasSeveralDevices(Expression.Path path) {
    if (!query.continuous()) {
      return query.seriesOf(path).map(one -> one.series().device()).distinct().limit(2).count() > 1;
    }
    List<PathPattern> patterns = Paths.patterns(query.select().prefixes(), path);
    return patterns.size() > 1
        || patterns.get(0).prefix(patterns.get(0).nodes().size() - 1).hasWildcard();
  }

  /** ALIGN BY DEVICE and HOLD separate only the matches of FROM. */
  private Mistake mistake(String problem, List<Expression.Path> paths) {
    if (!hasSeveralDevices(paths.get(0))
        || (query.select().byDevice() && !Paths.isFull(paths.get(0).nodes()))) {
      return new Mistake(
          problem,
          "If one of them is enough, name each, and join the conditions with OR.",
          List.of());
    }
    boolean inFrom = paths.stream().noneMatch(path -> PathPattern.of(path.nodes()).hasWildcard());
    return new Mistake(
        problem, ADVICE, inFrom ? List.of(QueryText::byDevice, QueryText::held) : List.of());
  }
}

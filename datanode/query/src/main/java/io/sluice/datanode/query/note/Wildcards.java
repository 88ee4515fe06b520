package io.sluice.datanode.query.note;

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

  Optional<Doubt> check() {
    Select select = query.select();
    if (select.hasHold() || query.series().all().isEmpty()) {
      return Optional.empty();
    }
    // The groups of LEVEL and TAGS make one value of each aggregate.
    boolean grouped = !select.groupBy().levels().isEmpty() || !select.groupBy().tags().isEmpty();
    return inCondition("WHERE", select.where())
        .or(() -> grouped ? Optional.empty() : inCondition("HAVING", select.having()))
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

  private Optional<Doubt> inCondition(String clause, Expression condition) {
    List<List<String>> prefixes = query.prefixesOf(query.series().all().get(0));
    return Paths.in(condition)
        .filter(path -> query.seriesOf(prefixes, path).limit(2).count() > 1)
        .findFirst()
        .map(
            path ->
                doubt(
                    "%s in %s matches %d series, and a row is kept only if the condition is true for all of them at once."
                        .formatted(
                            ExpressionText.of(path),
                            clause,
                            query.seriesOf(prefixes, path).count()),
                    List.of(path)));
  }

  private Optional<Doubt> inProduct(Expression expression) {
    List<Expression.Path> paths = Paths.in(expression).toList();
    List<Expression.Path> several =
        paths.size() < 2 ? paths : paths.stream().filter(this::hasSeveralDevices).limit(2).toList();
    if (several.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        doubt(
            "The query combines %s of each device with %s of every device."
                .formatted(ExpressionText.of(several.get(0)), ExpressionText.of(several.get(1))),
            several));
  }

  private boolean hasSeveralDevices(Expression.Path path) {
    return query.seriesOf(path).map(one -> one.series().device()).distinct().limit(2).count() > 1;
  }

  /** ALIGN BY DEVICE and HOLD separate only the matches of FROM. */
  private Doubt doubt(String problem, List<Expression.Path> paths) {
    if (!hasSeveralDevices(paths.get(0))) {
      return new Doubt(
          problem,
          "If one of them is enough, name each, and join the conditions with OR.",
          List.of());
    }
    boolean inFrom = paths.stream().noneMatch(path -> PathPattern.of(path.nodes()).hasWildcard());
    return new Doubt(
        problem, ADVICE, inFrom ? List.of(QueryText::byDevice, QueryText::held) : List.of());
  }
}

package io.sluice.datanode.query.note;

import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.sql.QueryText;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.Select;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds conditions and expressions that combine the series of different devices. */
record Wildcards(CheckedQuery query) {
  Optional<Doubt> check() {
    Select select = query.select();
    if (select.byDevice() || select.hold() != null) {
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
                    .flatMap(
                        column ->
                            grouped
                                ? Expression.flatten(column).filter(AggregateCalls::is)
                                : Stream.of(column))
                    .flatMap(expression -> inProduct(expression).stream())
                    .findFirst());
  }

  private Optional<Doubt> inCondition(String clause, Expression condition) {
    return Paths.in(condition)
        .filter(path -> query.seriesOf(path).size() > 1)
        .findFirst()
        .map(
            path ->
                doubt(
                    "%s in %s matches %d series, and a row is kept only if the condition is true for all of them at once."
                        .formatted(ExpressionText.of(path), clause, query.seriesOf(path).size()),
                    path));
  }

  private Optional<Doubt> inProduct(Expression expression) {
    List<Expression.Path> several =
        Paths.in(expression).filter(this::hasSeveralDevices).limit(2).toList();
    if (several.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        doubt(
            "The query combines %s of each device with %s of every device."
                .formatted(ExpressionText.of(several.get(0)), ExpressionText.of(several.get(1))),
            several.get(0)));
  }

  private boolean hasSeveralDevices(Expression.Path path) {
    return query.seriesOf(path).stream()
            .map(one -> one.series().device())
            .distinct()
            .limit(2)
            .count()
        > 1;
  }

  private Doubt doubt(String problem, Expression.Path path) {
    if (!hasSeveralDevices(path)) {
      return new Doubt(
          problem,
          "If one of them is enough, name each, and join the conditions with OR.",
          List.of());
    }
    List<UnaryOperator<QueryText>> remedies = new ArrayList<>();
    if (query.use() == CheckedQuery.Use.RETURNED) {
      remedies.add(QueryText::byDevice);
    }
    remedies.add(QueryText::held);
    return new Doubt(
        problem, "Put the wildcard into FROM, and add ALIGN BY DEVICE or HOLD.", remedies);
  }
}

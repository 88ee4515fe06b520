package io.sluice.datanode.query.mistake;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.QueryText;
import io.sluice.sql.SqlParser;
import io.sluice.sql.expression.ArithmeticOperator;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.Select;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.tsfile.enums.TSDataType;

/** Finds a name in WHERE that matches no series. */
record UnknownNames(CheckedQuery query) {
  Optional<Mistake> check() throws StatusException {
    Select select = query.select();
    Optional<Expression.Path> unknown =
        Paths.in(select.where()).filter(path -> !exists(path)).findFirst();
    if (unknown.isEmpty() || query.series().all().isEmpty()) {
      return Optional.empty();
    }
    String name = ExpressionText.of(unknown.get());
    String problem = name + " in WHERE matches no series.";
    for (int i = 0; i < select.columns().size(); i++) {
      int column = i;
      if (name.replace("`", "").equals(select.columns().get(i).alias())) {
        return Optional.of(
            new Mistake(
                problem + " WHERE cannot use the name of a column.",
                "Use HAVING for an aggregate.",
                List.of(text -> text.withInWhere(name, text.operand(column)))));
      }
    }
    Optional<String> meant = inOtherCase(unknown.get());
    return Optional.of(
        new Mistake(
            problem + (meant.isPresent() ? " Names are case-sensitive." : ""),
            "SHOW TIMESERIES "
                + SqlParser.spelling(select.prefixes().get(0))
                + ".** lists the names."
                + (isSubtracted(unknown.get())
                    ? " In an expression, a name with a hyphen needs backquotes."
                    : ""),
            meant.or(() -> asText(unknown.get())).stream()
                .<UnaryOperator<QueryText>>map(other -> text -> text.withInWhere(name, other))
                .toList()));
  }

  private boolean isSubtracted(Expression.Path path) {
    return Expression.flatten(query.select().where())
        .anyMatch(
            part ->
                part instanceof Expression.Arithmetic arithmetic
                    && arithmetic.operator() == ArithmeticOperator.SUBTRACT
                    && part.parts().contains(path));
  }

  /** With ALIGN BY DEVICE, the devices can be anywhere below the paths of FROM. */
  private boolean exists(Expression.Path path) {
    return query.seriesOf(path).findAny().isPresent()
        || (query.select().byDevice()
            && query.seriesOf(List.of(List.of("root", "**")), path).findAny().isPresent());
  }

  /** Returns the path as it is spelled, if only the case of its last node is wrong. */
  private Optional<String> inOtherCase(Expression.Path path) throws StatusException {
    List<String> nodes = new ArrayList<>(path.nodes());
    int last = nodes.size() - 1;
    String wanted = nodes.set(last, "*");
    // One device is enough, and a wildcard could list very many series.
    List<List<String>> device =
        List.of(PathPattern.split(query.series().all().get(0).series().device()));
    List<List<String>> prefixes =
        query.select().prefixes().stream().anyMatch(prefix -> PathPattern.of(prefix).hasWildcard())
            ? device
            : query.select().prefixes().subList(0, 1);
    for (SelectedSeries.Found one :
        SelectedSeries.matching(
            query.series().regions(), Paths.patterns(prefixes, new Expression.Path(nodes)))) {
      if (one.key().measurement().equalsIgnoreCase(wanted)) {
        nodes.set(last, one.key().measurement());
        return Optional.of(SqlParser.spelling(nodes));
      }
    }
    return Optional.empty();
  }

  /** Returns the name in quotes if it is compared with a text, as in {@code state = heating}. */
  private Optional<String> asText(Expression.Path path) {
    boolean comparedWithText =
        Expression.flatten(query.select().where())
            .filter(
                part ->
                    (part instanceof Expression.Compare || part instanceof Expression.In)
                        && part.parts().contains(path))
            .flatMap(part -> query.seriesOf(part.parts().stream(), 1).stream())
            .anyMatch(one -> one.type() == TSDataType.TEXT || one.type() == TSDataType.STRING);
    String name = ExpressionText.of(path);
    return Optional.of("'" + name + "'").filter(quoted -> comparedWithText && name.matches("\\w+"));
  }
}

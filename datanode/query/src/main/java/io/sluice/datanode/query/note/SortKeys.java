package io.sluice.datanode.query.note;

import io.sluice.datanode.query.plan.RowsPlan;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.sql.QueryText;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.statement.Fill;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.Slice;
import io.sluice.sql.statement.SortKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Finds an ORDER BY that has no effect, or that changes values. */
record SortKeys(CheckedQuery query) {
  Optional<Doubt> checkConstants() {
    List<SortKey> keys = query.select().orderBy();
    for (int i = 0; i < keys.size(); i++) {
      if (keys.get(i).value() instanceof Expression.Constant constant) {
        int key = i;
        return Optional.of(
            new Doubt(
                "ORDER BY "
                    + ExpressionText.of(constant)
                    + " sorts by a constant, not by a column.",
                "Give the column a name with AS, and sort by that name without quotes.",
                columnMeantBy(constant.value()).stream()
                    .<UnaryOperator<QueryText>>mapToObj(
                        column -> text -> text.withSortKey(key, column))
                    .toList()));
      }
    }
    return Optional.empty();
  }

  private OptionalInt columnMeantBy(Literal constant) {
    List<Select.Column> columns = query.select().columns();
    // With one column in SELECT, a larger number has counted Time or Device too.
    return IntStream.range(0, columns.size())
        .filter(
            i ->
                constant instanceof Literal.Number position
                    ? columns.size() == 1 || position.text().equals(Integer.toString(i + 1))
                    : constant instanceof Literal.Text name
                        && name.value().equals(columns.get(i).alias()))
        .findFirst();
  }

  Optional<Doubt> checkDescending() {
    Select select = query.select();
    if (!isComputedDescending()) {
      return Optional.empty();
    }
    Optional<String> difference =
        query
            .calls()
            .map(Expression.Call::name)
            .filter(name -> ScalarFunctions.ofRows(name) && ScalarFunctions.needsOtherRows(name))
            .findFirst();
    // ALIGN BY DEVICE computes in ascending order, and then sorts by time.
    List<UnaryOperator<QueryText>> remedies = new ArrayList<>();
    if (!select.byDevice()) {
      remedies.add(QueryText::byDevice);
    } else if (select.rows().equals(Slice.ALL)) {
      remedies.add(text -> text.orderedBy("TIME DESC, DEVICE"));
    }
    String advice = "Use ascending order, and reverse the rows in the client.";
    if (difference.isPresent()) {
      return Optional.of(
          new Doubt(
              "In descending order, "
                  + difference.get()
                  + " compares each value with the later one.",
              advice,
              remedies));
    }
    if (!(select.fill() instanceof Fill.Previous) || isOneSeries()) {
      return Optional.empty();
    }
    remedies.add(0, QueryText::held);
    return Optional.of(
        new Doubt("In descending order, FILL(PREVIOUS) takes the later value.", advice, remedies));
  }

  /** The rows of one series have no nulls. */
  private boolean isOneSeries() {
    return query.columns().allMatch(Expression.Path.class::isInstance)
        && query.seriesOf(query.columns(), 2).size() < 2;
  }

  private boolean isComputedDescending() {
    List<SortKey> keys = query.select().orderBy();
    int time = query.select().byDevice() ? 1 : 0;
    return keys.size() > time
        && (time == 0 || ExpressionText.of(keys.get(0).value()).equalsIgnoreCase("device"))
        && keys.get(time).value() instanceof Expression.Time
        && keys.get(time).descending()
        && !RowsPlan.madeAscending(query.columns().toList());
  }
}

package io.sluice.datanode.query.operator;

import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.expression.ColumnExpression;
import java.util.List;

/**
 * One aggregate of an answer.
 *
 * @param aggregations the function as it is bound to each of the inputs
 * @param inputs the arguments of the function, once for each series that goes into it: several
 *     where GROUP BY puts series together
 */
public record AggregatedColumn(
    List<Aggregation> aggregations, List<List<ColumnExpression>> inputs) {
  Aggregation aggregation() {
    return aggregations.get(0);
  }
}

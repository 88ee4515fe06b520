package io.sluice.datanode.query.operator;

import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.expression.ColumnExpression;
import java.util.List;

/**
 * One aggregate of an answer.
 *
 * @param inputs the arguments of the function, once for each series that goes into it: several
 *     where GROUP BY puts series together
 */
public record AggregatedColumn(Aggregation aggregation, List<List<ColumnExpression>> inputs) {}

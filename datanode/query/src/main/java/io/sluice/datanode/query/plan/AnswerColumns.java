package io.sluice.datanode.query.plan;

import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.operator.AggregatedColumn;
import io.sluice.datanode.query.operator.Groups;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Collects the inputs of an answer's aggregates; those of one aggregate are adjacent. */
final class AnswerColumns {
  private final List<AggregatedColumn> columns = new ArrayList<>();
  private int target = -1;

  /**
   * @param target index of the answer's aggregate
   * @param arguments of the function, once for each input
   */
  void add(int target, Aggregation aggregation, List<List<ColumnExpression>> arguments) {
    if (target != this.target) {
      this.target = target;
      columns.add(new AggregatedColumn(new ArrayList<>(), new ArrayList<>()));
    }
    AggregatedColumn column = columns.get(columns.size() - 1);
    column.aggregations().addAll(Collections.nCopies(arguments.size(), aggregation));
    column.inputs().addAll(arguments);
  }

  Groups groups() {
    return new Groups(columns);
  }
}

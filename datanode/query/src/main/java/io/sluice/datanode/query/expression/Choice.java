package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * CASE: the result of the first condition that is true.
 *
 * @param type that of all results; DOUBLE for numbers
 * @param results one for each condition, and then the result when no condition is true
 * @param lazy whether a result is computed only for the rows that choose it
 * @param strict whether the result is null if a condition is null before one is true
 */
public record Choice(
    TSDataType type,
    List<ColumnExpression> conditions,
    List<ColumnExpression> results,
    boolean lazy,
    boolean strict)
    implements ColumnExpression {
  /** The branch of a row without a result. */
  private static final int NONE = -1;

  /** Returns an expression that is null unless a condition is true. */
  public static Choice when(ColumnExpression condition, ColumnExpression value, boolean lazy) {
    return new Choice(
        value.type(),
        List.of(condition),
        List.of(value, Constant.missing(value.type())),
        lazy,
        /* strict= */ false);
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    if (type == TSDataType.DOUBLE) {
      return exactly(rows).toColumn();
    }
    int[] branches = branches(rows);
    Column[] values = new Column[results.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = results.get(i).evaluate(input(rows, branches, i));
    }
    int[] taken = new int[values.length];
    ColumnBuilder chosen = Builders.column(branches.length, type);
    for (int row = 0; row < branches.length; row++) {
      if (branches[row] == NONE) {
        chosen.appendNull();
        continue;
      }
      Column value = values[branches[row]];
      int position = lazy ? taken[branches[row]]++ : row;
      if (value.isNull(position)) {
        chosen.appendNull();
      } else {
        chosen.write(value, position);
      }
    }
    return chosen.build();
  }

  @Override
  public boolean holdsIntegers() {
    return results.stream().anyMatch(ColumnExpression::holdsIntegers);
  }

  @Override
  public ExactNumbers exactly(TsBlock rows) throws StatusException {
    int[] branches = branches(rows);
    ExactNumbers chosen = new ExactNumbers(branches.length);
    for (int i = 0; i < results.size(); i++) {
      ExactNumbers values = results.get(i).exactly(input(rows, branches, i));
      int taken = 0;
      for (int row = 0; row < branches.length; row++) {
        if (branches[row] == i) {
          chosen.copy(row, values, lazy ? taken++ : row);
        }
      }
    }
    return chosen;
  }

  /** For each row, the index of its result. */
  private int[] branches(TsBlock rows) throws StatusException {
    Column[] tests = ColumnExpression.evaluate(conditions, rows);
    int[] branches = new int[rows.getPositionCount()];
    for (int row = 0; row < branches.length; row++) {
      int i = 0;
      while (i < tests.length && (tests[i].isNull(row) ? !strict : !tests[i].getBoolean(row))) {
        i++;
      }
      branches[row] = i < tests.length && tests[i].isNull(row) ? NONE : i;
    }
    return branches;
  }

  /** The rows for which a result is computed. */
  private TsBlock input(TsBlock rows, int[] branches, int branch) {
    return lazy
        ? Builders.rowsAt(
            rows,
            IntStream.range(0, branches.length).filter(row -> branches[row] == branch).toArray())
        : rows;
  }
}

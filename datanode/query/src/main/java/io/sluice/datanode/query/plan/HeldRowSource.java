package io.sluice.datanode.query.plan;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.Choice;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Compared;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.Joined;
import io.sluice.datanode.query.expression.Order;
import io.sluice.datanode.query.expression.RowTime;
import io.sluice.datanode.query.held.HeldRows;
import io.sluice.datanode.query.operator.FilteredRows;
import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The rows of a query with HOLD and without aggregates: one at the start, and one at each change.
 */
final class HeldRowSource implements RowSource {
  private final RowsWanted wanted;
  private final HeldScan scan;
  private final TimeRange times;

  /** A row is kept if the condition of any match is true. */
  private final Set<ColumnExpression> conditions = new LinkedHashSet<>();

  HeldRowSource(RowsWanted wanted, Scans scans) {
    this.wanted = wanted;
    this.scan = new HeldScan(scans);
    TimeRange given = wanted.times();
    long end = Math.max(given.first(), wanted.context().hold().now());
    this.times = given.intersect(new TimeRange(Long.MIN_VALUE, end));
  }

  @Override
  public ExpressionCompiler compiler() {
    return scan.compiler();
  }

  /** A column is null while the condition of its own match is not true. */
  @Override
  public ColumnExpression answerColumn(Expression expression) throws StatusException {
    ColumnExpression value = scan.compiler().compile(expression);
    ColumnExpression condition = scan.condition(wanted.holding().conditions().of(expression));
    if (condition == null) {
      return value;
    }
    conditions.add(condition);
    return value.type() == TSDataType.UNKNOWN
        ? value
        : Choice.when(condition, value, CaseResults.isLazy(List.of(expression)));
  }

  @Override
  public RowBlocks open(boolean descending, long limitRows) throws StatusException {
    return descending ? wanted.profile().measure("Reverse", new Reversed()) : ascending(times);
  }

  private RowBlocks ascending(TimeRange range) throws StatusException {
    ColumnExpression atStart =
        new Compared(new RowTime(), Comparison.EQUAL, Constant.of(times.first()), Order.WHOLE);
    ColumnExpression shown = Joined.any(List.of(HeldRows.CHANGED, atStart));
    if (!conditions.isEmpty()) {
      shown = Joined.all(List.of(shown, Joined.any(List.copyOf(conditions))));
    }
    return wanted.profile().measure("Filter (changes)", new FilteredRows(scan.open(range), shown));
  }

  /** Computes slices of the range from the last to the first, each in ascending order. */
  private final class Reversed implements RowBlocks {
    private final Deque<TsBlock> slice = new ArrayDeque<>();
    private final Reservation memory = Reservation.open();
    private TimeRange left = times;

    @Override
    public TsBlock next() throws StatusException {
      while (slice.isEmpty() && !left.empty()) {
        memory.replace(this::readSlice);
      }
      return slice.poll();
    }

    private Void readSlice() throws StatusException {
      TimeRange last = scan.lastSliceOf(left);
      left = left.intersect(TimeRange.before(last.first()));
      try (RowBlocks rows = ascending(last)) {
        for (TsBlock block = rows.next(); block != null; block = rows.next()) {
          int count = block.getPositionCount();
          Reservation.current().add(BlockSizes.of(block));
          slice.push(
              Builders.rowsAt(
                  block, IntStream.range(0, count).map(row -> count - 1 - row).toArray()));
        }
      }
      return null;
    }

    @Override
    public void close() {
      slice.clear();
      memory.close();
    }
  }
}

package io.sluice.datanode.query.operator;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.Accumulator;
import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.storage.read.BlockSizes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Adds rows of blocks to the accumulators of groups. The arguments of all functions are computed
 * once for each block, however many groups share it.
 */
public final class Groups {
  /** The heap of a usual accumulator. Those that can grow reserve the rest themselves. */
  static final int ACCUMULATOR_BYTES = 96;

  private final List<AggregatedColumn> columns;
  private final Evaluation evaluation;
  private TsBlock block;

  /** Arguments by aggregated column and input. */
  private Column[][][] arguments;

  /**
   * Index of each column's first accumulator, and the total. Most columns have one accumulator, see
   * {@link Aggregation#ofNeighbours}.
   */
  private final int[] places;

  public Groups(List<AggregatedColumn> columns) {
    this.columns = List.copyOf(columns);
    this.evaluation =
        new Evaluation(
            columns.stream()
                .flatMap(column -> column.inputs().stream())
                .flatMap(List::stream)
                .toList(),
            Reservation.current());
    this.places = new int[columns.size() + 1];
    for (int i = 0; i < columns.size(); i++) {
      places[i + 1] = places[i] + (eachAlone(i) ? columns.get(i).inputs().size() : 1);
    }
  }

  private boolean eachAlone(int column) {
    return columns.get(column).aggregation().ofNeighbours();
  }

  /** Returns the heap of so many groups. */
  long heapBytes(int groups) {
    return (long) groups * places[columns.size()] * ACCUMULATOR_BYTES;
  }

  /** An answer that {@link #write} fills, with fewer rows if they are wide. */
  AggregatedRows answer(int rowsMax, Reservation memory) throws StatusException {
    List<TSDataType> types = new ArrayList<>();
    types.add(TSDataType.INT64);
    columns.forEach(column -> types.add(column.aggregation().type()));
    return new AggregatedRows(types, BlockSizes.rowsFitting(types.size(), rowsMax), memory);
  }

  /** A group without rows. */
  Accumulator[] open() {
    Accumulator[] group = new Accumulator[places[columns.size()]];
    for (int i = 0; i < columns.size(); i++) {
      for (int place = places[i]; place < places[i + 1]; place++) {
        group[place] = columns.get(i).aggregations().get(place - places[i]).accumulators().get();
      }
    }
    return group;
  }

  /** Sets the block whose rows are added next. */
  public void take(TsBlock next) throws StatusException {
    block = next;
    Column[] all = evaluation.of(next);
    int from = 0;
    arguments = new Column[columns.size()][][];
    for (int i = 0; i < arguments.length; i++) {
      List<List<ColumnExpression>> inputs = columns.get(i).inputs();
      arguments[i] = new Column[inputs.size()][];
      for (int j = 0; j < inputs.size(); j++) {
        arguments[i][j] = Arrays.copyOfRange(all, from, from + inputs.get(j).size());
        from += inputs.get(j).size();
      }
    }
  }

  /** Releases the block that was taken last. */
  void releaseBlock() throws StatusException {
    block = null;
    arguments = null;
    evaluation.clear();
  }

  /** Adds the block's rows from {@code from} to before {@code to}. */
  void add(Accumulator[] group, int from, int to) throws StatusException {
    for (int i = 0; i < columns.size(); i++) {
      for (int j = 0; j < arguments[i].length; j++) {
        int place = places[i] + (eachAlone(i) ? j : 0);
        group[place].add(block.getTimeColumn(), arguments[i][j], from, to);
      }
    }
  }

  /** Tells a complete group its time range, see {@link Accumulator#bound}. */
  static void bound(Accumulator[] group, TimeRange window, boolean endIncluded)
      throws StatusException {
    if (!window.empty()) {
      for (Accumulator accumulator : group) {
        accumulator.bound(window, endIncluded);
      }
    }
  }

  /** Joins the accumulators of each column. The group must not be used any more. */
  Accumulator[] joined(Accumulator[] group) throws StatusException {
    Accumulator[] joined = new Accumulator[columns.size()];
    for (int i = 0; i < joined.length; i++) {
      joined[i] = group[places[i]];
      for (int place = places[i] + 1; place < places[i + 1]; place++) {
        joined[i].join(group[place]);
      }
    }
    return joined;
  }

  /**
   * Adds a row to an answer: the first column is the group's end, the others are the aggregates.
   *
   * @param lastMs the last moment of the group
   */
  void write(Accumulator[] group, long timeMs, long lastMs, AggregatedRows answer)
      throws StatusException {
    answer.addRow(timeMs);
    answer.write(0, lastMs);
    Accumulator[] joined = joined(group);
    for (int i = 0; i < joined.length; i++) {
      answer.write(i + 1, joined[i]);
    }
    discard(group);
  }

  static void discard(Accumulator[] group) {
    for (Accumulator accumulator : group) {
      accumulator.discard();
    }
  }
}

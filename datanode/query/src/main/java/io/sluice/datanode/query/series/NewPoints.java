package io.sluice.datanode.query.series;

import io.sluice.datanode.query.expression.Builders;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;

/** Points that a function has made, as a block of one column. */
public final class NewPoints {
  /** A query can have thousands of functions that make few points each. */
  static final int INITIAL_ROWS = 16;

  private final TSDataType type;
  private TsBlockBuilder points;

  public NewPoints(TSDataType type) {
    this.type = type;
    this.points = Builders.block(INITIAL_ROWS, List.of(type));
  }

  /** Adds a point. The caller must write its value to the returned builder at once. */
  public ColumnBuilder at(long timeMs) {
    points.getTimeColumnBuilder().writeLong(timeMs);
    points.declarePosition();
    return points.getColumnBuilder(0);
  }

  void add(long timeMs, Column values, int row) {
    at(timeMs).write(values, row);
  }

  /** Number of points since the last {@link #take}. */
  public int count() {
    return points.getPositionCount();
  }

  public boolean isEmpty() {
    return points.isEmpty();
  }

  /** The points since the last call. */
  public TsBlock take() {
    TsBlock block = points.build();
    points = Builders.block(INITIAL_ROWS, List.of(type));
    return block;
  }
}

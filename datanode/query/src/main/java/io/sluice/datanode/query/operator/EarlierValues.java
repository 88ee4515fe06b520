package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.PointLookup;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.tsfile.read.common.block.TsBlock;

/** Finds the values that precede the rows which FILL has read. */
public interface EarlierValues {
  /** Returns the last value before the query's time range, for those columns that have one. */
  Map<Integer, PointLookup.Row> beforeRange(List<Integer> columns) throws StatusException;

  /** The same before a row of a query without aggregates. */
  Map<Integer, PointLookup.Row> before(long time, List<Integer> columns) throws StatusException;

  /** Returns the columns that are null in one row. */
  static List<Integer> nullIn(TsBlock block, int row) {
    return IntStream.range(0, block.getValueColumnCount())
        .filter(column -> block.getColumn(column).isNull(row))
        .boxed()
        .toList();
  }
}

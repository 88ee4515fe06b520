package io.sluice.datanode.query.user;

import java.util.List;
import org.apache.iotdb.udf.api.access.Row;
import org.apache.iotdb.udf.api.access.RowIterator;
import org.apache.iotdb.udf.api.access.RowWindow;
import org.apache.iotdb.udf.api.type.Type;

/**
 * A window of rows for a function.
 *
 * @param rows perhaps none
 * @param windowStartTime of the window, as is {@code windowEndTime}; both inclusive
 */
record UserWindow(List<Type> types, List<UserRow> rows, long windowStartTime, long windowEndTime)
    implements RowWindow {
  @Override
  public int windowSize() {
    return rows.size();
  }

  @Override
  public Row getRow(int row) {
    return rows.get(row);
  }

  @Override
  public Type getDataType(int column) {
    return types.get(column);
  }

  @Override
  public RowIterator getRowIterator() {
    return new RowIterator() {
      private int next;

      @Override
      public boolean hasNextRow() {
        return next < rows.size();
      }

      @Override
      public Row next() {
        return rows.get(next++);
      }

      @Override
      public void reset() {
        next = 0;
      }
    };
  }
}

package io.sluice.datanode.query.aggregate;

import org.apache.tsfile.block.column.Column;

/** With HOLD, some aggregates get a second argument that says how long each value has lasted. */
final class Weights {
  private Weights() {}

  static long of(Column[] arguments, int row) {
    return arguments.length == 1 ? 1 : arguments[1].getLong(row);
  }
}

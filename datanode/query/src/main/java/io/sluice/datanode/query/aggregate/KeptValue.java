package io.sluice.datanode.query.aggregate;

import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/** One value copied from a column, so that its block can be released. */
final class KeptValue {
  private final TSDataType type;

  /** Of one position; null when nothing is kept. */
  private Column value;

  KeptValue(TSDataType type) {
    this.type = type;
  }

  boolean empty() {
    return value == null;
  }

  /** The value in row 0. */
  Column column() {
    return value;
  }

  void keep(Column column, int row) {
    value = column.getRegionCopy(row, 1);
  }

  void keep(KeptValue other) {
    value = other.value;
  }

  void write(ColumnBuilder results) {
    if (value == null || value.isNull(0)) {
      results.appendNull();
      return;
    }
    switch (type) {
      case INT32, DATE -> results.writeInt(value.getInt(0));
      case INT64, TIMESTAMP -> results.writeLong(value.getLong(0));
      case FLOAT -> results.writeFloat(value.getFloat(0));
      case DOUBLE -> results.writeDouble(value.getDouble(0));
      case BOOLEAN -> results.writeBoolean(value.getBoolean(0));
      default -> results.writeBinary(value.getBinary(0));
    }
  }
}

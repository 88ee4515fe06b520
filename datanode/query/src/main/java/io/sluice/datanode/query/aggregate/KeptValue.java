package io.sluice.datanode.query.aggregate;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.storage.read.BlockSizes;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/** One value copied from a column, so that its block can be released. */
final class KeptValue {
  private final TSDataType type;

  /** Null unless the value is a text or blob. */
  private final Reservation memory;

  /** Of one position; null when nothing is kept. */
  private Column value;

  KeptValue(TSDataType type) {
    this.type = type;
    this.memory = type.isBinary() ? Reservation.open() : null;
  }

  boolean empty() {
    return value == null;
  }

  /** The value in row 0. */
  Column column() {
    return value;
  }

  void keep(Column column, int row) throws StatusException {
    reserve(column, row);
    value = column.getRegionCopy(row, 1);
  }

  void keep(KeptValue other) throws StatusException {
    reserve(other.value, 0);
    value = other.value;
  }

  private void reserve(Column column, int row) throws StatusException {
    if (memory != null) {
      memory.resize(BlockSizes.ofText(column, row));
    }
  }

  void discard() {
    value = null;
    if (memory != null) {
      memory.close();
    }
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

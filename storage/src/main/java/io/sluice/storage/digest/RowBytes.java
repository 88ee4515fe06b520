package io.sluice.storage.digest;

import io.sluice.common.time.TimeScale;
import io.sluice.storage.point.ExactConversion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;

/**
 * The bytes of a row that are hashed: time, number of points, and of each point in the order of the
 * columns its name, type and value. A column without a point leaves no trace. No row's bytes are
 * the beginning of another's. Not thread-safe.
 */
final class RowBytes {
  private final List<byte[]> names;
  private final List<TSDataType> types;
  private final List<TSDataType> hashedTypes = new ArrayList<>();
  private final TimeScale scale;
  private final HashInput out;

  /**
   * @param names of the columns
   * @param types of the columns
   * @param wanted for each column, the type as which a value is hashed if that does not change it
   */
  RowBytes(
      List<String> names,
      List<TSDataType> types,
      List<TSDataType> wanted,
      TimeScale scale,
      HashInput out) {
    this.scale = scale;
    for (int i = 0; i < types.size(); i++) {
      boolean comparable =
          ExactConversion.convertible(types.get(i), wanted.get(i))
              || ExactConversion.convertible(wanted.get(i), types.get(i));
      hashedTypes.add(comparable ? wanted.get(i) : types.get(i));
    }
    this.names = names.stream().map(name -> name.getBytes(StandardCharsets.UTF_8)).toList();
    this.types = List.copyOf(types);
    this.out = out;
  }

  /** Returns the number of points. */
  int write(TsBlock block, int row) {
    int points = 0;
    for (int i = 0; i < types.size(); i++) {
      points += block.getColumn(i).isNull(row) ? 0 : 1;
    }
    out.putLong(scale.toCoarse(block.getTimeByIndex(row)));
    out.putInt(points);
    for (int i = 0; i < types.size(); i++) {
      Column column = block.getColumn(i);
      if (!column.isNull(row)) {
        out.putBytes(names.get(i));
        Object stored = column.getObject(row);
        TSDataType type = hashedTypes.get(i);
        Object value = type == types.get(i) ? stored : ExactConversion.value(type, stored);
        value(value == null ? types.get(i) : type, value == null ? stored : value);
      }
    }
    return points;
  }

  private void value(TSDataType type, Object value) {
    if (type == TSDataType.TIMESTAMP && !scale.isCoarse((Long) value)) {
      // The asker cannot have this value, so any bytes that differ from its own will do.
      value(TSDataType.INT64, value);
      return;
    }
    out.putByte(type.serialize());
    switch (type) {
      case BOOLEAN -> out.putByte((byte) ((Boolean) value ? 1 : 0));
      case INT32, DATE -> out.putInt((Integer) value);
      case INT64 -> out.putLong((Long) value);
      case TIMESTAMP -> out.putLong(scale.toCoarse((Long) value));
      // All NaNs have the same bytes.
      case FLOAT -> out.putInt(Float.floatToIntBits((Float) value));
      case DOUBLE -> out.putLong(Double.doubleToLongBits((Double) value));
      case TEXT, STRING, BLOB -> out.putBytes(((Binary) value).getValues());
      default -> throw new IllegalArgumentException("no points of type " + type);
    }
  }
}

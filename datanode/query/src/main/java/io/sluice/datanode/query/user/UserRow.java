package io.sluice.datanode.query.user;

import java.util.List;
import org.apache.iotdb.udf.api.access.Row;
import org.apache.iotdb.udf.api.type.Binary;
import org.apache.iotdb.udf.api.type.Type;
import org.apache.tsfile.block.column.Column;

/**
 * One row as functions see it.
 *
 * @param values as the types' classes; null for none
 */
record UserRow(long time, List<Type> types, Object[] values) implements Row {
  private static final int ROW_BYTES = 64;
  private static final int VALUE_BYTES = 32;

  static UserRow of(long timeMs, List<Type> types, Column[] columns, int row) {
    Object[] values = new Object[columns.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = columns[i].isNull(row) ? null : value(types.get(i), columns[i], row);
    }
    return new UserRow(timeMs, types, values);
  }

  private static Object value(Type type, Column column, int row) {
    return switch (type) {
      case INT32, DATE -> column.getInt(row);
      case INT64, TIMESTAMP -> column.getLong(row);
      case FLOAT -> column.getFloat(row);
      case DOUBLE -> column.getDouble(row);
      case BOOLEAN -> column.getBoolean(row);
      case TEXT, STRING, BLOB -> new Binary(column.getBinary(row).getValues());
      case OBJECT -> throw new IllegalArgumentException("no series has the type OBJECT");
    };
  }

  long heapBytes() {
    long bytes = ROW_BYTES;
    for (Object value : values) {
      bytes += VALUE_BYTES + (value instanceof Binary text ? text.getLength() : 0);
    }
    return bytes;
  }

  boolean empty() {
    for (Object value : values) {
      if (value != null) {
        return false;
      }
    }
    return true;
  }

  @Override
  public long getTime() {
    return time;
  }

  @Override
  public int getInt(int column) {
    return (Integer) values[column];
  }

  @Override
  public long getLong(int column) {
    return (Long) values[column];
  }

  @Override
  public float getFloat(int column) {
    return (Float) values[column];
  }

  @Override
  public double getDouble(int column) {
    return (Double) values[column];
  }

  @Override
  public boolean getBoolean(int column) {
    return (Boolean) values[column];
  }

  @Override
  public Binary getBinary(int column) {
    return (Binary) values[column];
  }

  @Override
  public String getString(int column) {
    return getBinary(column).getStringValue();
  }

  @Override
  public Type getDataType(int column) {
    return types.get(column);
  }

  @Override
  public boolean isNull(int column) {
    return values[column] == null;
  }

  @Override
  public int size() {
    return values.length;
  }
}

package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;

/**
 * {@code const}, {@code pi} and {@code e}: one value in every row in which an argument has any.
 *
 * @param value of one position
 */
record Repeated(List<ColumnExpression> arguments, TSDataType type, Column value)
    implements ColumnExpression {
  static ScalarFunction of(double value) {
    return (arguments, attributes) -> of(arguments, attributes, TSDataType.DOUBLE, "" + value);
  }

  /** {@code const(s1, 'value'='1024', 'type'='INT64')}. */
  static ColumnExpression given(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    String value = attributes.require("value");
    TSDataType type =
        switch (attributes.require("type").toUpperCase(Locale.ROOT)) {
          case "INT32" -> TSDataType.INT32;
          case "INT64" -> TSDataType.INT64;
          case "FLOAT" -> TSDataType.FLOAT;
          case "DOUBLE" -> TSDataType.DOUBLE;
          case "BOOLEAN" -> TSDataType.BOOLEAN;
          case "TEXT" -> TSDataType.TEXT;
          case "STRING" -> TSDataType.STRING;
          case "BLOB" -> TSDataType.BLOB;
          case "DATE" -> TSDataType.DATE;
          case "TIMESTAMP" -> TSDataType.TIMESTAMP;
          default -> throw attributes.refusal("the given value type is not supported.");
        };
    if (type == TSDataType.DATE || type == TSDataType.TIMESTAMP) {
      return new Cast(
          of(arguments, attributes, TSDataType.TEXT, value), type, attributes.timeBase());
    }
    return of(arguments, attributes, type, value);
  }

  private static Repeated of(
      List<ColumnExpression> arguments, Attributes attributes, TSDataType type, String value)
      throws StatusException {
    if (arguments.isEmpty()) {
      throw attributes.refusal("requires a series as its argument, to supply the timestamps");
    }
    ColumnBuilder column = Builders.column(1, type);
    try {
      switch (type) {
        case INT32 -> column.writeInt(Integer.parseInt(value));
        case INT64 -> column.writeLong(Long.parseLong(value));
        case FLOAT -> column.writeFloat(Float.parseFloat(value));
        case DOUBLE -> column.writeDouble(Double.parseDouble(value));
        case BOOLEAN -> column.writeBoolean(Boolean.parseBoolean(value));
        default -> column.writeBinary(new Binary(value, StandardCharsets.UTF_8));
      }
    } catch (NumberFormatException e) {
      throw attributes.refusal("requires a valid " + type + " as 'value': " + e);
    }
    return new Repeated(arguments, type, column.build());
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column[] columns = ColumnExpression.evaluate(arguments, rows);
    ColumnBuilder repeated = Builders.column(rows.getPositionCount(), type);
    for (int row = 0; row < rows.getPositionCount(); row++) {
      int at = row;
      if (Arrays.stream(columns).allMatch(column -> column.isNull(at))) {
        repeated.appendNull();
      } else {
        repeated.write(value, 0);
      }
    }
    return repeated.build();
  }
}

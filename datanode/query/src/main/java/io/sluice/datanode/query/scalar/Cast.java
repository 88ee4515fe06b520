package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.value.Conversions;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Dates;
import io.sluice.datanode.query.expression.ExactNumbers;
import io.sluice.sql.time.TimeContext;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;

/** {@code CAST(x AS type)}. A value that does not fit the type ends the query with an error. */
record Cast(ColumnExpression value, TSDataType type, TimeBase timeBase)
    implements ColumnExpression {
  /** The range of years that clients can read. */
  private static final int YEAR_MIN = 1000;

  private static final int YEAR_MAX = 9999;

  static ColumnExpression of(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    Arguments.require(1, arguments, attributes);
    String name = attributes.require("type").toUpperCase(Locale.ROOT);
    TSDataType type =
        switch (name) {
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
          default -> throw attributes.refusal("knows no type " + name);
        };
    return new Cast(arguments.get(0), type, attributes.timeBase());
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    boolean toLong = type == TSDataType.INT64 || type == TSDataType.TIMESTAMP;
    ExactNumbers numbers = toLong && value.type() == TSDataType.DOUBLE ? value.exactly(rows) : null;
    Column column = numbers == null ? value.evaluate(rows) : numbers.toColumn();
    ColumnBuilder cast = Builders.column(rows.getPositionCount(), type);
    for (int row = 0; row < rows.getPositionCount(); row++) {
      if (column.isNull(row)) {
        cast.appendNull();
        continue;
      }
      if (numbers != null && numbers.isLong(row)) {
        cast.writeLong(numbers.getLong(row));
        continue;
      }
      try {
        write(column, row, cast);
      } catch (NumberFormatException | ArithmeticException | DateTimeException e) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR, "%s is not a valid %s".formatted(text(column, row), type), e);
      }
    }
    return cast.build();
  }

  private void write(Column column, int row, ColumnBuilder cast) throws StatusException {
    switch (type) {
      case TEXT, STRING -> cast.writeBinary(Builders.text(text(column, row)));
      case BLOB -> cast.writeBinary(new Binary(bytes(column, row)));
      case DATE -> cast.writeInt(date(column, row));
      case TIMESTAMP -> cast.writeLong(timestamp(column, row));
      case BOOLEAN -> cast.writeBoolean(truth(column, row));
      case INT32 -> cast.writeInt(Math.toIntExact(whole(column, row)));
      case INT64 -> cast.writeLong(whole(column, row));
      case FLOAT -> cast.writeFloat(single(fraction(column, row)));
      default -> cast.writeDouble(fraction(column, row));
    }
  }

  private String text(Column column, int row) {
    return switch (value.type()) {
      case INT32 -> Integer.toString(column.getInt(row));
      case INT64, TIMESTAMP -> Long.toString(column.getLong(row));
      case FLOAT -> Float.toString(column.getFloat(row));
      case DOUBLE -> Double.toString(column.getDouble(row));
      case BOOLEAN -> Boolean.toString(column.getBoolean(row));
      case DATE -> TSDataType.getDateStringValue(column.getInt(row));
      case BLOB -> "0x" + HexFormat.of().formatHex(column.getBinary(row).getValues());
      default -> column.getBinary(row).getStringValue(StandardCharsets.UTF_8);
    };
  }

  /** Numbers become their big-endian bytes, as in IoTDB. */
  private byte[] bytes(Column column, int row) {
    return switch (value.type()) {
      case BOOLEAN -> new byte[] {(byte) (column.getBoolean(row) ? 1 : 0)};
      case INT32, DATE -> ByteBuffer.allocate(Integer.BYTES).putInt(column.getInt(row)).array();
      case INT64, TIMESTAMP -> ByteBuffer.allocate(Long.BYTES).putLong(column.getLong(row)).array();
      case FLOAT -> ByteBuffer.allocate(Float.BYTES).putFloat(column.getFloat(row)).array();
      case DOUBLE -> ByteBuffer.allocate(Double.BYTES).putDouble(column.getDouble(row)).array();
      default -> column.getBinary(row).getValues();
    };
  }

  private int date(Column column, int row) {
    LocalDate date =
        switch (value.type()) {
          case TIMESTAMP -> Dates.at(column.getLong(row), timeBase);
          case TEXT, STRING, BLOB -> Dates.parse(text(column, row));
          default -> {
            int digits = Math.toIntExact(whole(column, row));
            yield LocalDate.of(digits / 10_000, digits / 100 % 100, digits % 100);
          }
        };
    if (date.getYear() < YEAR_MIN || date.getYear() > YEAR_MAX) {
      throw new DateTimeException("year out of range");
    }
    return Dates.toValue(date);
  }

  private long timestamp(Column column, int row) {
    return switch (value.type()) {
      case DATE ->
          timeBase.timestamp(Dates.toDate(column.getInt(row)).atStartOfDay(timeBase.zone()));
      case TEXT, STRING ->
          new TimeContext(timeBase, 0).date(text(column, row)).orElseGet(() -> whole(column, row));
      default -> whole(column, row);
    };
  }

  private boolean truth(Column column, int row) {
    return switch (value.type()) {
      case BOOLEAN -> column.getBoolean(row);
      case INT32, INT64, FLOAT, DOUBLE, TIMESTAMP, DATE -> column.getDouble(row) != 0;
      default -> {
        String text = text(column, row).toLowerCase(Locale.ROOT);
        if (!text.equals("true") && !text.equals("false")) {
          throw new NumberFormatException(text);
        }
        yield text.equals("true");
      }
    };
  }

  private long whole(Column column, int row) {
    return switch (value.type()) {
      case BOOLEAN -> column.getBoolean(row) ? 1 : 0;
      case INT32, INT64, TIMESTAMP, DATE -> column.getLong(row);
      case FLOAT, DOUBLE -> rounded(column.getDouble(row));
      default -> Long.parseLong(text(column, row).trim());
    };
  }

  /** Rounds to the nearest long; refuses numbers out of range. */
  private static long rounded(double number) {
    // 2^63 as a double is the first that is too large.
    if (!(number >= Long.MIN_VALUE && number < -(double) Long.MIN_VALUE)) {
      throw new ArithmeticException("no long");
    }
    return Math.round(number);
  }

  private double fraction(Column column, int row) {
    return switch (value.type()) {
      case BOOLEAN -> column.getBoolean(row) ? 1 : 0;
      case INT32, INT64, FLOAT, DOUBLE, TIMESTAMP, DATE -> column.getDouble(row);
      default -> Conversions.toDouble(text(column, row));
    };
  }

  private static float single(double number) {
    if (Math.abs(number) > Float.MAX_VALUE && !Double.isInfinite(number)) {
      throw new ArithmeticException("no float");
    }
    return (float) number;
  }
}

package io.sluice.datanode.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.util.HexFormat;
import java.util.Locale;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/** Converts the values of a result to the text that the HTTP APIs return. */
public final class ColumnText {
  private ColumnText() {}

  /** Returns a value that is not null. A number has the fewest digits that identify it. */
  public static String of(TSDataType type, Column column, int row) {
    return switch (type) {
      case FLOAT -> NumberOutput.toString(column.getFloat(row), true);
      case DOUBLE -> NumberOutput.toString(column.getDouble(row), true);
      case DATE -> date(column.getInt(row));
      case BLOB -> "0x" + HexFormat.of().formatHex(column.getBinary(row).getValues());
      case TEXT, STRING -> column.getBinary(row).getStringValue(UTF_8);
      default -> column.getObject(row).toString();
    };
  }

  /** Returns whether tables and charts treat the values of a type as numbers. */
  public static boolean isNumber(TSDataType type) {
    return switch (type) {
      case BOOLEAN, INT32, INT64, FLOAT, DOUBLE -> true;
      default -> false;
    };
  }

  /** Returns whether the text of a FLOAT or DOUBLE is neither NaN nor an infinity. */
  public static boolean isFinite(String number) {
    return Character.isDigit(number.charAt(number.length() - 1));
  }

  private static String date(int digits) {
    return String.format(
        Locale.ROOT, "%04d-%02d-%02d", digits / 10_000, digits / 100 % 100, digits % 100);
  }
}

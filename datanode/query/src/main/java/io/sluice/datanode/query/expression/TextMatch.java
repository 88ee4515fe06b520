package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BooleanColumn;

/**
 * LIKE and REGEXP.
 *
 * @param pattern found anywhere in the text, if it does not say otherwise
 */
public record TextMatch(ColumnExpression text, Pattern pattern) implements ColumnExpression {
  /** {@code %} stands for any characters, {@code _} for one, a backslash for what follows it. */
  public static Pattern like(String pattern) {
    StringBuilder regexp = new StringBuilder("^");
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      if (c == '%') {
        regexp.append(".*?");
      } else if (c == '_') {
        regexp.append('.');
      } else {
        boolean escaped = c == '\\' && i + 1 < pattern.length();
        regexp.append(Pattern.quote(String.valueOf(escaped ? pattern.charAt(++i) : c)));
      }
    }
    return Pattern.compile(regexp.append('$').toString(), Pattern.DOTALL);
  }

  @Override
  public TSDataType type() {
    return TSDataType.BOOLEAN;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column column = text.evaluate(rows);
    boolean[] values = new boolean[rows.getPositionCount()];
    boolean[] missing = Nulls.ofAny(values.length, column);
    for (int row = 0; row < values.length; row++) {
      values[row] =
          !missing[row]
              && pattern
                  .matcher(column.getBinary(row).getStringValue(StandardCharsets.UTF_8))
                  .find();
    }
    return new BooleanColumn(values.length, Nulls.orNone(missing), values);
  }
}

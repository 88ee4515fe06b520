package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BooleanColumn;

/** LIKE and REGEXP. */
public record TextMatch(ColumnExpression text, Predicate<String> pattern)
    implements ColumnExpression {
  /**
   * Compiles a pattern. LIKE matches the whole text, and REGEXP any part of it.
   *
   * @throws java.util.regex.PatternSyntaxException if a regular expression is malformed
   */
  public static Predicate<String> compile(String pattern, boolean regexp) {
    return regexp ? Pattern.compile(pattern).asPredicate() : new LikePattern(pattern);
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
              && pattern.test(column.getBinary(row).getStringValue(StandardCharsets.UTF_8));
    }
    return new BooleanColumn(values.length, Nulls.orNone(missing), values);
  }
}

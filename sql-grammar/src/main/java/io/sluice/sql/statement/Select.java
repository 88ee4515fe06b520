package io.sluice.sql.statement;

import io.sluice.common.time.TimeRange;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.Literal;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * SELECT columns FROM prefixes and what may follow.
 *
 * @param last SELECT LAST: one row per series with its latest point
 * @param byDevice ALIGN BY DEVICE: rows device after device, the device in a column
 * @param prefixes what the paths of columns and conditions come after
 * @param hold null for the clause RAW, with which series are joined at equal timestamps
 * @param times the part of WHERE that is one range of time
 * @param where what rows must hold besides; null for nothing
 * @param having what rows of aggregates must hold; null for nothing
 * @param fill null for none
 * @param rows LIMIT and OFFSET
 * @param series SLIMIT and SOFFSET: which columns
 */
public record Select(
    boolean last,
    boolean byDevice,
    List<Column> columns,
    List<List<String>> prefixes,
    Hold hold,
    TimeRange times,
    Expression where,
    GroupBy groupBy,
    Expression having,
    Fill fill,
    List<SortKey> orderBy,
    Slice rows,
    Slice series)
    implements Statement {
  /**
   * @param alias what the client is to read above the column, null for the expression; only for one
   *     that stands for one column
   */
  public record Column(Expression value, String alias) {}

  /** Returns the index of the column that a constant sort key names by its position or alias. */
  public static OptionalInt columnNamedBy(Expression key, List<Column> columns) {
    if (!(key instanceof Expression.Constant constant)) {
      return OptionalInt.empty();
    }
    return IntStream.range(0, columns.size())
        .filter(
            i ->
                constant.value() instanceof Literal.Number position
                    ? position.text().equals(Integer.toString(i + 1))
                    : constant.value() instanceof Literal.Text name
                        && name.value().equals(columns.get(i).alias()))
        .findFirst();
  }

  /** Returns whether the query has the clause HOLD. */
  public boolean hasHold() {
    return hold != null && hold.kind() != Hold.Kind.AUTOMATIC;
  }

  /** Returns whether the query has neither HOLD nor RAW, so that the sampling decides. */
  public boolean isAutomatic() {
    return hold != null && !hasHold();
  }

  /** Returns this query with other columns. */
  public Select with(List<Column> others) {
    return new Select(
        last, byDevice, others, prefixes, hold, times, where, groupBy, having, fill, orderBy, rows,
        series);
  }

  /** Returns the expressions of all clauses. */
  public Stream<Expression> expressions() {
    return Stream.of(
            columns.stream().map(Column::value),
            Stream.of(where, groupBy.value(), having),
            orderBy.stream().map(SortKey::value))
        .flatMap(clause -> clause)
        .filter(Objects::nonNull);
  }

  /** The same of these times alone, which windows of time divide. */
  public Select within(TimeRange range) {
    GroupBy.Rows rows = groupBy.rows();
    if (rows instanceof GroupBy.Windows windows) {
      rows =
          new GroupBy.Windows(
              range, windows.length(), windows.step(), windows.endsIncluded(), windows.calendar());
    }
    return new Select(
        last,
        byDevice,
        columns,
        prefixes,
        hold,
        range,
        where,
        new GroupBy(rows, groupBy.levels(), groupBy.tags()),
        having,
        fill,
        orderBy,
        this.rows,
        series);
  }
}

package io.sluice.sql.statement;

import io.sluice.common.time.TimeRange;
import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import java.util.List;

/**
 * What GROUP BY says: which rows, and which series, go into one aggregate.
 *
 * @param rows null when all rows are one group
 * @param levels nodes of the path by which series are put together, the root is 0; empty for each
 *     series by itself
 * @param tags likewise by the values of tags
 */
public record GroupBy(Rows rows, List<Integer> levels, List<String> tags) {
  public static final GroupBy NOTHING = new GroupBy(null, List.of(), List.of());

  /** Returns the expression by which rows are grouped, or null. */
  public Expression value() {
    if (rows instanceof Variation variation) {
      return variation.value();
    } else if (rows instanceof Condition condition) {
      return condition.value();
    }
    return rows instanceof Count count ? count.value() : null;
  }

  /** Returns this grouping with another {@link #value}. */
  public GroupBy with(Expression value) {
    Rows other = rows;
    if (rows instanceof Variation given) {
      other = new Variation(value, given.delta(), given.ignoreNull());
    } else if (rows instanceof Condition given) {
      other = new Condition(value, given.keep(), given.rows(), given.ignoreNull());
    } else if (rows instanceof Count given) {
      other = new Count(value, given.rows(), given.ignoreNull());
    }
    return new GroupBy(other, levels, tags);
  }

  /** How neighbouring rows are put together. */
  public sealed interface Rows {}

  /**
   * Windows of one length, each a step after the one before.
   *
   * @param times what the windows divide, both ends inclusive; the last window may be cut
   * @param endsIncluded the windows are {@code (start, end]} and named by their end, else {@code
   *     [start, end)} and named by their start
   * @param calendar null if the windows are counted from the start of {@code times}. Otherwise it
   *     defines the windows, the first one may be cut too, and length and step are only nominal.
   */
  public record Windows(
      TimeRange times,
      CalendarDuration length,
      CalendarDuration step,
      boolean endsIncluded,
      CalendarWindows calendar)
      implements Rows {
    public Windows(
        TimeRange times, CalendarDuration length, CalendarDuration step, boolean endsIncluded) {
      this(times, length, step, endsIncluded, null);
    }
  }

  /**
   * Rows whose value differs from the group's first by no more than {@code delta}.
   *
   * @param ignoreNull rows without a value belong to no group, else they make one of their own
   */
  public record Variation(Expression value, double delta, boolean ignoreNull) implements Rows {}

  /**
   * Neighbouring rows for which a condition holds.
   *
   * @param keep which number of rows a group must have to be answered
   * @param ignoreNull rows for which it neither holds nor does not are passed over, else they end
   *     the group
   */
  public record Condition(Expression value, Comparison keep, long rows, boolean ignoreNull)
      implements Rows {
    /** Returns whether the clause has no KEEP, and thus asks for periods of held values. */
    public boolean listsPeriods() {
      return rows == 0 && !ignoreNull;
    }
  }

  /** Rows with no more than {@code gapMs} between neighbours. */
  public record Session(long gapMs) implements Rows {}

  /**
   * So many rows each; a last group of fewer is left out.
   *
   * @param ignoreNull rows without a value are not counted and belong to no group
   */
  public record Count(Expression value, long rows, boolean ignoreNull) implements Rows {}
}

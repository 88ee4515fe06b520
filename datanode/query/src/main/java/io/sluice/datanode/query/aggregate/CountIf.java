package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.Comparison;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code count_if(condition, keep)}: how many runs of neighbouring rows there are in which a
 * condition holds, of those whose number of rows is as {@code keep} says: 2 stands for {@code
 * 'keep>=2'}, other than in GROUP BY CONDITION. Rows without a value are passed over, with {@code
 * 'ignoreNull'='false'} they end a run.
 */
final class CountIf implements Accumulator {
  private static final Pattern KEEP =
      Pattern.compile("(?:keep)?\\s*(<=|>=|<|>|!=|==?)?\\s*(\\d{1,18})", Pattern.CASE_INSENSITIVE);

  private final Comparison keep;
  private final long rows;
  private final boolean ignoreNull;

  /** Complete runs of the right length. */
  private long complete;

  /** Rows of the first run, once it has ended: it may continue a run of earlier rows. */
  private long leading;

  /** Rows of the run that has not ended. */
  private long trailing;

  private boolean ended;

  private CountIf(Comparison keep, long rows, boolean ignoreNull) {
    this.keep = keep;
    this.rows = rows;
    this.ignoreNull = ignoreNull;
  }

  static Aggregation of(List<TSDataType> types, Attributes attributes) throws StatusException {
    Arguments.require(1, types, attributes);
    if (types.get(0) != TSDataType.BOOLEAN) {
      throw attributes.refusal("takes a condition, not " + types.get(0));
    }
    String named = attributes.get("keep");
    String given = named == null ? attributes.get(Attributes.SECOND) : named;
    Matcher parts = KEEP.matcher(given == null ? ">=1" : given.trim());
    if (!parts.matches()) {
      throw attributes.refusal("requires a number of rows, such as 2 or 'keep>=2', not " + given);
    }
    Comparison comparison = comparison(parts.group(1));
    long rows = Long.parseLong(parts.group(2));
    boolean ignoreNull = attributes.truth("ignoreNull", true);
    return new Aggregation(TSDataType.INT64, () -> new CountIf(comparison, rows, ignoreNull), true);
  }

  private static Comparison comparison(String sign) {
    for (Comparison one : Comparison.values()) {
      if (one.sign().equals(sign)) {
        return one;
      }
    }
    return sign == null ? Comparison.GREATER_OR_EQUAL : Comparison.EQUAL;
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) {
    for (int row = from; row < to; row++) {
      if (!arguments[0].isNull(row) && arguments[0].getBoolean(row)) {
        trailing++;
      } else if (!arguments[0].isNull(row) || !ignoreNull) {
        end();
      }
    }
  }

  private void end() {
    if (ended) {
      complete += fits(trailing);
    } else {
      leading = trailing;
      ended = true;
    }
    trailing = 0;
  }

  private int fits(long run) {
    return run > 0 && keep.holds(Long.compare(run, rows)) ? 1 : 0;
  }

  /** Merges an accumulator of later rows. */
  @Override
  public void merge(Accumulator other) {
    CountIf that = (CountIf) other;
    if (!that.ended) {
      trailing += that.trailing;
      return;
    }
    trailing += that.leading;
    end();
    complete += that.complete;
    trailing = that.trailing;
  }

  /** Merges an accumulator of other series, whose runs are separate. */
  @Override
  public void join(Accumulator other) {
    complete += ((CountIf) other).count();
  }

  private long count() {
    return complete + fits(trailing) + (ended ? fits(leading) : 0);
  }

  @Override
  public void write(ColumnBuilder results) {
    results.writeLong(count());
  }
}

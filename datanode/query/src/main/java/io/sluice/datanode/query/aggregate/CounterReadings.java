package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.expression.Order;
import io.sluice.storage.read.series.CounterRule;
import io.sluice.storage.read.series.CounterRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.apache.tsfile.block.column.Column;

/** Finds the readings of a counter at any time, and converts rows to the values of its rule. */
public record CounterReadings(CounterRule rule, PointLookup rows) implements Reach.Further {
  /** A finite value in the form that {@link CounterRule} takes. */
  public record Reading(long time, long value) {}

  /** Returns whether a row has a finite value. */
  public static boolean isReading(Column values, int row) {
    return !values.isNull(row) && Double.isFinite(Order.number(values, row));
  }

  public static long valueOf(Column values, int row) {
    return switch (values.getDataType()) {
      case FLOAT, DOUBLE -> Double.doubleToRawLongBits(values.getDouble(row));
      case BOOLEAN -> values.getBoolean(row) ? 1 : 0;
      default -> values.getLong(row);
    };
  }

  /** Returns the run in a row of the columns of {@code Statistic.RUN}, if it has readings. */
  public static Optional<CounterRun> runOf(Column[] statistics, int row) {
    if (!isReading(statistics[0], row)) {
      return Optional.empty();
    }
    return Optional.of(
        new CounterRun(
            valueOf(statistics[0], row),
            valueOf(statistics[1], row),
            valueOf(statistics[2], row),
            statistics[3].isNull(row) ? Double.NaN : statistics[3].getDouble(row),
            valueOf(statistics[4], row),
            valueOf(statistics[5], row),
            valueOf(statistics[6], row)));
  }

  /** Returns the earliest or the latest reading in a range that has a wanted value. */
  public Optional<Reading> find(TimeRange times, boolean latest, LongPredicate wanted)
      throws StatusException {
    return rows.findRow(
            times,
            latest,
            (values, row) -> isReading(values, row) && wanted.test(valueOf(values, row)))
        .map(row -> new Reading(row.time(), valueOf(row.value(), 0)));
  }

  /** Returns the last reading before a time that differs from a value. */
  Optional<Reading> otherBefore(long time, long value) throws StatusException {
    return find(TimeRange.before(time), /* latest= */ true, other -> !rule.isSame(value, other));
  }

  /** Returns the first reading from a time on that differs from a value. */
  Optional<Reading> otherFrom(long time, long value) throws StatusException {
    return find(
        new TimeRange(time, Long.MAX_VALUE),
        /* latest= */ false,
        other -> !rule.isSame(value, other));
  }

  /** Returns the first reading after a time that differs from a value. */
  Optional<Reading> otherAfter(long time, long value) throws StatusException {
    return time == Long.MAX_VALUE ? Optional.empty() : otherFrom(time + 1, value);
  }

  /**
   * A value affects the steps to the next two different values, and after these up to the next one
   * that is kept. It also decides whether the change before it is false.
   */
  @Override
  public List<TimeRange> affectedBy(TimeRange changed) throws StatusException {
    List<Reading> affected = new ArrayList<>();
    Optional<Reading> next =
        find(TimeRange.after(changed.last()), /* latest= */ false, any -> true);
    while (next.isPresent()) {
      affected.add(next.get());
      int count = affected.size();
      long value = next.get().value();
      next = otherAfter(next.get().time(), value);
      if (count > 1) {
        long before = affected.get(count - 2).value();
        next = next.filter(after -> rule.isFalse(before, value, after.value()));
      }
    }
    changeJudgedFrom(changed.first()).ifPresent(affected::add);
    return affected.stream().map(one -> new TimeRange(one.time(), one.time())).toList();
  }

  /**
   * Returns the last change before a time if its step depends on the next value. The order of the
   * lookups avoids a search through the history of an idle counter.
   */
  private Optional<Reading> changeJudgedFrom(long time) throws StatusException {
    Optional<Reading> last = find(TimeRange.before(time), /* latest= */ true, any -> true);
    if (last.isEmpty()) {
      return last;
    }
    long latest = last.get().value();
    if (otherFrom(time, latest).isEmpty()
        && find(new TimeRange(time, Long.MAX_VALUE), /* latest= */ false, any -> true)
            .isPresent()) {
      return Optional.empty();
    }
    Optional<Reading> before =
        otherBefore(time, latest)
            .filter(
                one ->
                    rule.mayBeFalse(one.value(), latest)
                        || (rule.isZero(one.value()) && rule.isTotal(latest)));
    return before.isEmpty() ? before : otherAfter(before.get().time(), before.get().value());
  }
}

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
    Column increases = statistics[2];
    return increases.isNull(row) || Double.isNaN(increases.getDouble(row))
        ? Optional.empty()
        : Optional.of(
            new CounterRun(
                valueOf(statistics[0], row),
                valueOf(statistics[1], row),
                increases.getDouble(row),
                valueOf(statistics[3], row),
                valueOf(statistics[4], row)));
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

  /** A value affects the steps to the next two different values, and possibly a false start. */
  @Override
  public List<TimeRange> affectedBy(TimeRange changed) throws StatusException {
    List<Reading> affected = new ArrayList<>();
    Optional<Reading> next =
        find(TimeRange.after(changed.last()), /* latest= */ false, any -> true);
    if (next.isPresent()) {
      affected.add(next.get());
      otherFrom(next.get().time(), next.get().value()).ifPresent(affected::add);
    }
    startJudgedFrom(changed.first()).ifPresent(affected::add);
    return affected.stream().map(one -> new TimeRange(one.time(), one.time())).toList();
  }

  /**
   * Returns the step from the initial zero of the series if it precedes a time, and the next change
   * does not. The order of the lookups avoids a search through the history of an idle counter.
   */
  private Optional<Reading> startJudgedFrom(long time) throws StatusException {
    Optional<Reading> later =
        find(new TimeRange(time, Long.MAX_VALUE), /* latest= */ false, any -> true);
    Optional<Reading> first =
        later.isEmpty() ? later : find(TimeRange.before(time), /* latest= */ false, any -> true);
    if (first.filter(one -> rule.isZero(one.value())).isEmpty()) {
      return Optional.empty();
    }
    long latest =
        find(TimeRange.before(time), /* latest= */ true, any -> true).orElse(first.get()).value();
    if (!rule.isTotal(latest) || otherFrom(time, latest).isEmpty()) {
      return Optional.empty();
    }
    Optional<Reading> zero = otherBefore(time, latest).filter(one -> rule.isZero(one.value()));
    return zero.isEmpty() ? zero : otherFrom(zero.get().time(), zero.get().value());
  }
}

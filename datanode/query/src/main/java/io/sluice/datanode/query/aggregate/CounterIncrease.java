package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.read.series.CounterRule;
import io.sluice.storage.read.series.CounterRun;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code counter_increase}: the sum of the steps that lead to the rows of a group. Rows must be
 * added, and accumulators merged, in ascending order of time.
 */
final class CounterIncrease implements Accumulator {
  static final AggregateFunction FUNCTION =
      new AggregateFunction() {
        @Override
        public boolean coversTime() {
          return true;
        }

        @Override
        public Aggregation of(List<TSDataType> types, Attributes attributes)
            throws StatusException {
          return of(types, attributes, null);
        }

        @Override
        public Aggregation of(List<TSDataType> types, Attributes attributes, PointLookup lookup)
            throws StatusException {
          Arguments.require(1, types, attributes);
          Arguments.requireNumberOrBoolean(types.get(0), attributes);
          StepRule settings = ruleOf(attributes);
          if (lookup == null) {
            throw attributes.refusal(
                "is not allowed if its argument or the WHERE clause contains a function of several rows or a user-defined function");
          }
          var readings = new CounterReadings(CounterRule.of(settings, types.get(0)), lookup);
          var series = new Series(readings);
          Reach.Rows finite =
              (times, latest) -> lookup.findRow(times, latest, CounterReadings::isReading);
          return new Aggregation(
              TSDataType.DOUBLE,
              () -> new CounterIncrease(series),
              true,
              Optional.of(new Reach(Reach.Shape.DIFFERENCE, finite, Long.MAX_VALUE, readings)),
              Optional.of(new Aggregation.Steps(Statistic.RUN, settings)));
        }
      };

  private final Series series;

  /** The readings whose steps are not yet part of {@link #increase}. */
  private CounterRun.Builder own;

  /** The readings of the query that precede {@link #own}. */
  private Optional<CounterRun> earlier = Optional.empty();

  private boolean hasResult;
  private double increase;

  /** What the accumulators of all groups of one series share. */
  private static final class Series {
    final CounterReadings readings;

    /** The readings before those of {@link #adding}. */
    final CounterRun.Builder passed;

    /** The readings of the accumulator that has added the latest row; null before that. */
    CounterRun.Builder adding;

    /** Null before the first window is complete. */
    RangeCounter counter;

    Series(CounterReadings readings) {
      this.readings = readings;
      this.passed = new CounterRun.Builder(readings.rule());
    }

    /** Begins the readings of the next accumulator, and returns all earlier ones. */
    Optional<CounterRun> continueWith(CounterRun.Builder next) {
      if (adding != null) {
        passed.add(adding.build());
      }
      adding = next;
      return passed.isEmpty() ? Optional.empty() : Optional.of(passed.build());
    }
  }

  static StepRule ruleOf(Attributes attributes) throws StatusException {
    attributes.requireOnly(List.of("wrapsAt", "tolerance"));
    double wrapsAt = attributes.number("wrapsAt", 0);
    double tolerance = attributes.number("tolerance", 0);
    if (!(wrapsAt >= 0 && tolerance >= 0)) {
      throw attributes.refusal("takes numbers that are not negative as 'wrapsAt' and 'tolerance'");
    }
    return new StepRule(
        StepRule.PLAIN.holdMax(),
        wrapsAt,
        attributes.get("tolerance") == null ? StepRule.RELATIVE : tolerance);
  }

  private CounterIncrease(Series series) {
    this.series = series;
    this.own = new CounterRun.Builder(series.readings.rule());
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) {
    for (int row = from; row < to; row++) {
      if (arguments.length > 1) {
        CounterReadings.runOf(arguments, row).ifPresent(run -> begun().add(run));
      } else if (CounterReadings.isReading(arguments[0], row)) {
        begun().add(CounterReadings.valueOf(arguments[0], row));
      }
    }
  }

  private CounterRun.Builder begun() {
    if (own.isEmpty()) {
      earlier = series.continueWith(own);
    }
    return own;
  }

  @Override
  public void merge(Accumulator other) {
    var later = (CounterIncrease) other;
    if (!later.own.isEmpty()) {
      earlier = own.isEmpty() ? later.earlier : earlier;
      own.add(later.own.build());
    }
  }

  @Override
  public void bound(TimeRange window, boolean endIncluded) throws StatusException {
    if (series.counter == null) {
      series.counter = new RangeCounter(series.readings, window.first());
    }
    if (!own.isEmpty()) {
      series.counter.restart();
      if (earlier.isPresent()) {
        series.counter.stepThrough(earlier.get(), window.first() - 1);
      }
      increase += series.counter.stepThrough(own.build(), window.last());
      hasResult = true;
      own = new CounterRun.Builder(series.readings.rule());
    }
  }

  @Override
  public void join(Accumulator other) throws StatusException {
    increase += ((CounterIncrease) other).total();
    hasResult |= ((CounterIncrease) other).hasReadings();
  }

  private boolean hasReadings() {
    return hasResult || !own.isEmpty();
  }

  /** A group that is not a time window counts only the steps between its own readings. */
  private double total() throws StatusException {
    if (own.isEmpty()) {
      return increase;
    }
    var none =
        new CounterReadings(series.readings.rule(), (times, latest, any) -> Optional.empty());
    return increase
        + new RangeCounter(none, Long.MIN_VALUE).stepThrough(own.build(), Long.MAX_VALUE);
  }

  @Override
  public void write(ColumnBuilder results) throws StatusException {
    if (hasReadings()) {
      results.writeDouble(total());
    } else {
      results.appendNull();
    }
  }
}

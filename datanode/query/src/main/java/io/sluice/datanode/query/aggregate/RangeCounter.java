package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.CounterReadings.Reading;
import io.sluice.storage.read.series.CounterRule;
import io.sluice.storage.read.series.CounterRun;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Follows a counter from the start of a time range. It looks up an earlier reading only when a step
 * depends on it, so an idle counter costs no search through its history. Not thread-safe.
 */
public final class RangeCounter {
  private final CounterReadings readings;
  private final CounterRule rule;
  private final long start;

  /** For some values, the last reading before the range that differs from them. */
  private final Map<Long, Optional<Reading>> otherBefore = new HashMap<>();

  private Optional<Reading> lastBefore = Optional.empty();
  private boolean lastBeforeKnown;

  private boolean begun;
  private long latest;

  /** Equals {@link #latest} until the counter has changed. */
  private long previous;

  public RangeCounter(CounterReadings readings, long start) {
    this.readings = readings;
    this.rule = readings.rule();
    this.start = start;
  }

  /** Returns the last reading before the range. */
  public Optional<Reading> lastBefore() throws StatusException {
    if (!lastBeforeKnown) {
      lastBefore = readings.find(TimeRange.before(start), /* latest= */ true, any -> true);
      lastBeforeKnown = true;
    }
    return lastBefore;
  }

  /** Returns the value from which the step to the next value begins. */
  public long latestBefore(long next) throws StatusException {
    if (!begun) {
      begun = true;
      latest = lastBefore().map(Reading::value).orElse(next);
      previous = latest;
    }
    return latest;
  }

  /** Returns the step to the next value. The first value of a series has the step 0. */
  public double stepTo(long value) throws StatusException {
    if (rule.isSame(latestBefore(value), value)) {
      return 0;
    }
    double step = isFalseStart(value) ? 0 : rule.step(previousFor(value), latest, value);
    previous = latest;
    latest = value;
    return step;
  }

  /** Returns the sum of the steps to the readings of the next run. */
  public double stepThrough(CounterRun run) throws StatusException {
    double sum = stepTo(run.first()) + stepTo(run.resumed());
    if (!rule.isSame(run.previous(), run.last())) {
      sum += rule.deferred(previousFor(latest), latest) + run.increase();
      previous = run.previous();
      latest = run.last();
    }
    return sum;
  }

  /**
   * Continues after the readings with which the range begins, or at its start if there are none.
   */
  void restartAfter(Optional<CounterRun> passed) {
    begun = passed.isPresent();
    if (begun) {
      CounterRun run = passed.get();
      previous = rule.isSame(run.previous(), run.last()) ? run.first() : run.previous();
      latest = run.last();
    }
  }

  private long previousFor(long next) throws StatusException {
    if (!rule.isSame(previous, latest) || !rule.dependsOnPrevious(latest, next)) {
      return previous;
    }
    if (!otherBefore.containsKey(latest)) {
      otherBefore.put(latest, readings.otherBefore(start, latest));
    }
    return otherBefore.get(latest).map(Reading::value).orElse(latest);
  }

  private boolean isFalseStart(long next) throws StatusException {
    if (!rule.isZero(latest) || !rule.isTotal(next) || !rule.isSame(previousFor(next), latest)) {
      return false;
    }
    Optional<Reading> second = readings.otherFrom(start, latest);
    return second.isPresent()
        && readings
            .otherFrom(second.get().time(), next)
            .filter(third -> rule.isFalseStart(next, third.value()))
            .isPresent();
  }
}

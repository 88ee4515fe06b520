package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.CounterReadings.Reading;
import io.sluice.storage.read.series.CounterRule;
import io.sluice.storage.read.series.CounterRun;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/**
 * Follows a counter from the start of a time range. It looks up an earlier or a later reading only
 * when a step depends on it, so an idle counter costs no search through its history. Not
 * thread-safe.
 */
public final class RangeCounter {
  /** For a caller that has no later readings at hand. */
  public static final LongFunction<OptionalLong> NONE_AHEAD = value -> OptionalLong.empty();

  private final CounterReadings readings;
  private final CounterRule rule;
  private final long start;

  private Optional<Reading> lastBefore = Optional.empty();
  private boolean lastBeforeKnown;

  /** Null until the counter has changed for the first time. */
  private History history;

  /** The last search for a later reading, or null. */
  private Search search;

  private boolean begun;
  private long latest;

  /** Whether the counter has changed. The following fields are valid only after that. */
  private boolean changed;

  private long previous;

  /** The last value that is not false. */
  private long kept;

  private boolean startsFalsely;

  /** What precedes the first change. Without an earlier value, {@code previous} is the latest. */
  private record History(long previous, long kept, boolean startsFalsely) {}

  /** The first reading after a time that differs from a value. */
  private record Search(long time, long value, Optional<Reading> found) {}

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

  /** Returns the value that precedes the next one. */
  public long latestBefore(long next) throws StatusException {
    if (!begun) {
      begun = true;
      latest = lastBefore().map(Reading::value).orElse(next);
    }
    return latest;
  }

  /** Returns the value from which the step to the next value begins. */
  public long keptBefore(long next) throws StatusException {
    if (rule.isSame(latestBefore(next), next)) {
      return latest;
    }
    leaveFor(next);
    return kept;
  }

  /** Returns whether the latest change has been skipped as false. */
  public boolean hasSkipped() {
    return changed && !rule.isSame(kept, latest);
  }

  /**
   * Returns the step to the next value. The first value of a series has the step 0.
   *
   * @param ahead returns the next value that differs from this one, if the caller has it
   */
  public double stepTo(long value, long time, LongFunction<OptionalLong> ahead)
      throws StatusException {
    return rule.isSame(latestBefore(value), value)
        ? 0
        : leaveFor(value) + arriveAt(value, time, ahead);
  }

  /**
   * Returns the sum of the steps to the readings of the next run.
   *
   * @param end a time from the last reading of the run until before the next one
   */
  public double stepThrough(CounterRun run, long end) throws StatusException {
    if (rule.isSame(run.first(), run.second())) {
      return stepTo(run.first(), end, NONE_AHEAD);
    }
    double sum = stepTo(run.first(), end, first -> OptionalLong.of(run.second()));
    sum += leaveFor(run.second());
    if (run.keepsInnerValues()) {
      sum += keep(run.from()) + run.increase();
      kept = run.to();
    }
    latest = run.previous();
    return sum + arriveAt(run.last(), end, NONE_AHEAD);
  }

  /** Returns to the start of the range. */
  void restart() {
    begun = false;
    changed = false;
  }

  /** Returns the step that the latest value has left to the next change. */
  private double leaveFor(long next) throws StatusException {
    if (!changed) {
      changed = true;
      history = history == null ? historyBefore(next) : history;
      previous = history.previous();
      kept = history.kept();
      startsFalsely = history.startsFalsely();
    }
    return rule.deferred(previous, latest);
  }

  private double arriveAt(long value, long time, LongFunction<OptionalLong> ahead)
      throws StatusException {
    previous = latest;
    latest = value;
    if (rule.mayBeFalse(previous, value)) {
      OptionalLong next = ahead.apply(value);
      next = next.isPresent() ? next : otherAfter(time, value);
      if (next.isPresent() && rule.isFalse(previous, value, next.getAsLong())) {
        return 0;
      }
    }
    return keep(value) - rule.deferred(previous, value);
  }

  private double keep(long value) {
    double step = startsFalsely ? 0 : rule.directStep(kept, value);
    startsFalsely = false;
    kept = value;
    return step;
  }

  /** The windows of an idle time share one search. */
  private OptionalLong otherAfter(long time, long value) throws StatusException {
    if (search == null
        || !rule.isSame(search.value(), value)
        || time < search.time()
        || search.found().filter(one -> one.time() <= time).isPresent()) {
      search = new Search(time, value, readings.otherAfter(time, value));
    }
    return search.found().stream().mapToLong(Reading::value).findAny();
  }

  private History historyBefore(long next) throws StatusException {
    Optional<Reading> earlier =
        rule.dependsOnPrevious(latest, next)
            ? readings.otherBefore(start, latest)
            : Optional.empty();
    if (earlier.isEmpty()) {
      return new History(latest, latest, isFalseStart(next));
    }
    long before = earlier.get().value();
    long value = latest;
    long after = next;
    while (earlier.isPresent() && rule.isFalse(earlier.get().value(), value, after)) {
      after = value;
      value = earlier.get().value();
      earlier = readings.otherBefore(earlier.get().time(), value);
    }
    return new History(before, value, /* startsFalsely= */ false);
  }

  private boolean isFalseStart(long next) throws StatusException {
    if (!rule.isZero(latest) || !rule.isTotal(next)) {
      return false;
    }
    Optional<Reading> second = readings.otherFrom(start, latest);
    return second.isPresent()
        && readings
            .otherAfter(second.get().time(), next)
            .filter(third -> rule.isFalseStart(next, third.value()))
            .isPresent();
  }
}

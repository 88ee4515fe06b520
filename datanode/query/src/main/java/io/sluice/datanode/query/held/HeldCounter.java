package io.sluice.datanode.query.held;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.CounterReadings;
import io.sluice.datanode.query.aggregate.CounterReadings.Reading;
import io.sluice.datanode.query.aggregate.RangeCounter;
import io.sluice.storage.read.series.CounterRule;
import io.sluice.storage.read.series.CounterRun;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;

/** Computes the steps of a held counter, whose condition may reject values. Not thread-safe. */
public final class HeldCounter {
  private final Rejected rejected;
  private final CounterReadings all;
  private final CounterRule rule;
  private final RangeCounter counter;
  private final long start;
  private boolean begun;

  /** The last rejected value since the last accepted one, except for zeros. */
  private OptionalLong bypassed = OptionalLong.empty();

  /** What a value means while the condition is not true. */
  public enum Rejected {
    /** The condition tests the counter or its quality, so the value is no reading. */
    IGNORED,
    /** The condition selects times, and the value is a state that cannot be wrong. */
    FOLLOWED,
    /**
     * The condition selects times, or marks false values. The next step begins at the rejected
     * value only if that is closer than the last accepted one.
     */
    BYPASSED
  }

  /**
   * Creates the counter for a range.
   *
   * @param followed the accepted values, and those that are {@link Rejected#FOLLOWED}
   * @param all the values regardless of the condition
   */
  public HeldCounter(Rejected rejected, CounterReadings followed, CounterReadings all, long start) {
    this.rejected = rejected;
    this.all = all;
    this.rule = followed.rule();
    this.counter = new RangeCounter(followed, start);
    this.start = start;
  }

  /** Takes a value whose step does not count. */
  void reject(long value, long time) throws StatusException {
    if (rejected == Rejected.FOLLOWED) {
      counter.stepTo(value, time, RangeCounter.NONE_AHEAD);
    } else if (rejected == Rejected.BYPASSED && !rule.isZero(value)) {
      bypassed = OptionalLong.of(value);
    }
  }

  /** Returns the step to an accepted value. See {@link RangeCounter#stepTo}. */
  double stepTo(long value, long time, LongFunction<OptionalLong> ahead) throws StatusException {
    if (rejected != Rejected.BYPASSED) {
      return counter.stepTo(value, time, ahead);
    }
    if (!begun && bypassed.isEmpty()) {
      findBypassed();
    }
    begun = true;
    long latest = counter.latestBefore(value);
    long kept = counter.keptBefore(value);
    if (!rule.isSame(kept, latest)) {
      // The false value can have followed rejected ones, also before the range.
      findBypassed(TimeRange.before(time), other -> !rule.isSame(other, latest));
    }
    double step = counter.stepTo(value, time, ahead);
    if (bypassed.isPresent()
        && !counter.hasSkipped()
        && Math.abs(rule.difference(bypassed.getAsLong(), value))
            < Math.abs(rule.difference(kept, value))) {
      step = rule.directStep(bypassed.getAsLong(), value);
    }
    bypassed = OptionalLong.empty();
    return step;
  }

  boolean isSame(long one, long other) {
    return rule.isSame(one, other);
  }

  private void findBypassed() throws StatusException {
    Optional<Reading> accepted = counter.lastBefore();
    if (accepted.isPresent()) {
      TimeRange since = TimeRange.after(accepted.get().time()).intersect(TimeRange.before(start));
      findBypassed(since, any -> true);
    }
  }

  private void findBypassed(TimeRange times, LongPredicate wanted) throws StatusException {
    all.find(times, /* latest= */ true, value -> !rule.isZero(value) && wanted.test(value))
        .ifPresent(reading -> bypassed = OptionalLong.of(reading.value()));
  }

  /** Returns the steps to the readings of a counter that has no condition. */
  double stepThrough(CounterRun run, long lastTime) throws StatusException {
    return counter.stepThrough(run, lastTime);
  }
}

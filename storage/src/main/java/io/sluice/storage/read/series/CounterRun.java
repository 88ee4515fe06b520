package io.sluice.storage.read.series;

/**
 * What a {@link CounterRule} needs to know of consecutive readings to continue a counter through
 * them, whatever surrounds them. Repetitions count as one value. Only the values around the run
 * show whether its first and its last value are false. The others are its <em>inner</em> values.
 *
 * @param second the value after {@code first}, or {@code first} if the run is constant
 * @param from the first inner value that is kept, or {@code second} if there is none
 * @param increase the direct steps between the inner values that are kept, or NaN if there is none
 * @param to the last inner value that is kept, or {@code previous} if there is none
 * @param previous the value before {@code last}, or {@code last} if the run is constant
 */
public record CounterRun(
    long first, long second, long from, double increase, long to, long previous, long last) {
  public boolean keepsInnerValues() {
    return !Double.isNaN(increase);
  }

  /** Collects readings and runs in ascending order of time. Not thread-safe. */
  public static final class Builder {
    private final CounterRule rule;
    private boolean empty = true;
    private boolean skipped;
    private long first = Double.doubleToRawLongBits(Double.NaN);
    private long second;
    private long from;
    private double increase = Double.NaN;
    private long to;
    private long previous;
    private long last;

    public Builder(CounterRule rule) {
      this.rule = rule;
    }

    public void add(long value) {
      if (empty) {
        empty = false;
        first = value;
        second = value;
        previous = value;
        last = value;
      } else if (!rule.isSame(last, value)) {
        if (rule.isSame(previous, last)) {
          second = value;
        } else if (rule.isFalse(previous, last, value)) {
          skipped = true;
        } else {
          keep(last, 0, last);
        }
        previous = last;
        last = value;
      }
    }

    public void add(CounterRun run) {
      add(run.first);
      if (!rule.isSame(run.first, run.second)) {
        add(run.second);
        if (run.keepsInnerValues()) {
          keep(run.from, run.increase, run.to);
        }
        previous = run.previous;
        last = run.last;
      }
    }

    private void keep(long start, double steps, long end) {
      if (Double.isNaN(increase)) {
        from = start;
        increase = steps;
      } else {
        increase += rule.directStep(to, start) + steps;
      }
      to = end;
    }

    public boolean isEmpty() {
      return empty;
    }

    /** Returns whether it has found a false value, not counting the inner ones of added runs. */
    boolean hasSkipped() {
      return skipped;
    }

    long last() {
      return last;
    }

    /** Returns the run so far. If there is no reading, its first value is NaN. */
    public CounterRun build() {
      boolean keeps = !Double.isNaN(increase);
      return new CounterRun(
          canonical(first),
          canonical(second),
          canonical(keeps ? from : second),
          increase,
          canonical(keeps ? to : previous),
          canonical(previous),
          canonical(last));
    }

    /** Turns -0.0 into 0.0, so that a run does not depend on how its readings were divided. */
    private long canonical(long value) {
      return rule.isSame(value, 0) ? 0 : value;
    }
  }
}

package io.sluice.datanode.query.held;

import io.sluice.storage.read.series.StepRule;

/** The latest known value of a counter, from which its next step is computed. Not thread-safe. */
public final class Counter {
  private final StepRule rule;
  private double previous;

  /** Creates a counter whose previous value is NaN if it has none. */
  public Counter(StepRule rule, double previous) {
    this.rule = rule;
    this.previous = previous;
  }

  /** Returns the step to a finite value. The first value has the step 0. */
  double stepTo(double value) {
    double step = Double.isNaN(previous) ? 0 : rule.increase(previous, value);
    previous = value;
    return step;
  }
}

package io.sluice.storage.read.series;

import io.sluice.storage.rollup.Bucket;
import org.apache.tsfile.enums.TSDataType;

/** Adds up the steps between points that arrive in ascending order. Not thread-safe. */
final class StepSums {
  private final StepRule rule;
  private boolean started;
  private long lastTime;
  private double lastValue;
  private double area;
  private double covered;
  private long longestGap;
  private double firstFinite = Double.NaN;
  private double lastFinite = Double.NaN;
  private double increase;

  /** See {@link Bucket.Steps#fall}. */
  private double fall;

  StepSums(StepRule rule) {
    this.rule = rule;
  }

  void add(KeyedPoints points) {
    for (int i = points.from(); i < points.to(); i++) {
      add(points.keys()[i], numberAt(points.values(), i));
    }
  }

  /** Adds a bucket whose steps the rule {@linkplain StepRule#canUse can use}. */
  void add(TSDataType type, Bucket bucket) {
    Bucket.Steps steps = bucket.steps();
    double first = Bucket.number(type, bucket.first());
    add(bucket.times().first(), first);
    lastTime = bucket.times().last();
    lastValue = Bucket.number(type, bucket.last());
    lastFinite = lastValue;
    area += steps.area();
    covered += (double) (lastTime - bucket.times().first());
    longestGap = Math.max(longestGap, steps.longestGap());
    increase +=
        steps.fall() > 0 && !rule.isReset(steps.fall())
            ? lastValue - first + rule.overflow(steps.fall())
            : steps.increase();
    if (steps.fall() != 0) {
      addFall(steps.fall());
    }
  }

  private void add(long time, double value) {
    if (started) {
      long gap = time - lastTime < 0 ? Long.MAX_VALUE : time - lastTime;
      double held = (double) gap < rule.holdMax() ? (double) gap : rule.holdMax();
      area += lastValue * held;
      covered += held;
      longestGap = Math.max(longestGap, gap);
    }
    started = true;
    lastTime = time;
    lastValue = value;
    if (Double.isFinite(value)) {
      if (Double.isNaN(lastFinite)) {
        firstFinite = value;
      } else {
        increase += rule.increase(lastFinite, value);
      }
      if (value < lastFinite) {
        addFall(lastFinite - value);
      }
      lastFinite = value;
    }
  }

  private void addFall(double size) {
    fall = fall == 0 ? size : Double.NaN;
  }

  private static double numberAt(Object values, int position) {
    if (values instanceof double[] doubles) {
      return doubles[position];
    } else if (values instanceof float[] floats) {
      return floats[position];
    } else if (values instanceof long[] longs) {
      return (double) longs[position];
    } else if (values instanceof int[] ints) {
      return ints[position];
    }
    return ((boolean[]) values)[position] ? 1 : 0;
  }

  double get(Statistic statistic) {
    return switch (statistic) {
      case AREA -> area;
      case COVERED -> covered;
      case INCREASE -> increase;
      case FIRST_FINITE -> firstFinite;
      case LAST_FINITE -> lastFinite;
      default -> throw new IllegalArgumentException(statistic + " does not depend on steps");
    };
  }

  Bucket.Steps toSteps() {
    return new Bucket.Steps(area, longestGap, increase, fall);
  }
}

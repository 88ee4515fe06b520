package io.sluice.storage.read.series;

import io.sluice.storage.rollup.Bucket;
import org.apache.tsfile.enums.TSDataType;

/** Adds up the steps between points that arrive in ascending order. Not thread-safe. */
final class StepSums {
  private final double holdMax;

  /** Null if no statistic of a counter is needed. */
  private final CounterRule rule;

  private final CounterRun.Builder run;
  private final boolean needsDirectSteps;
  private boolean started;
  private long lastTime;
  private double lastValue;
  private double area;
  private double covered;
  private long longestGap;

  /** See {@link Statistic#INCREASE}. */
  private double directSteps;

  /** See {@link Bucket.Steps#fall}. */
  private double fall;

  StepSums(Summary.Needs needs) {
    this.holdMax = needs.holdMax();
    this.rule = needs.counter();
    this.needsDirectSteps = needs.directSteps();
    this.run = new CounterRun.Builder(rule);
  }

  void add(KeyedPoints points) {
    Object values = points.values();
    for (int i = points.from(); i < points.to(); i++) {
      double number = numberAt(values, i);
      hold(points.keys()[i], number);
      if (rule != null && Double.isFinite(number)) {
        count(
            values instanceof long[] longs
                ? longs[i]
                : rule.floating() ? Double.doubleToRawLongBits(number) : (long) number);
      }
    }
  }

  /** Adds a bucket that {@linkplain Summary.Needs#areMetBy meets the needs}. */
  void add(TSDataType type, Bucket bucket) {
    Bucket.Steps steps = bucket.steps();
    hold(bucket.times().first(), Bucket.number(type, bucket.first()));
    lastTime = bucket.times().last();
    lastValue = Bucket.number(type, bucket.last());
    area += steps.area();
    covered += (double) (lastTime - bucket.times().first());
    longestGap = Math.max(longestGap, steps.longestGap());
    if (rule != null) {
      count(bucket.first());
      run.add(rule.runOf(bucket).orElseThrow());
      directSteps += rule.difference(bucket.first(), bucket.last());
      if (steps.fall() != 0) {
        addFall(steps.fall());
      }
    }
  }

  private void hold(long time, double value) {
    if (started) {
      long gap = time - lastTime < 0 ? Long.MAX_VALUE : time - lastTime;
      double held = (double) gap < holdMax ? (double) gap : holdMax;
      area += lastValue * held;
      covered += held;
      longestGap = Math.max(longestGap, gap);
    }
    started = true;
    lastTime = time;
    lastValue = value;
  }

  private void count(long value) {
    if (!run.isEmpty()) {
      if (needsDirectSteps) {
        directSteps += rule.directStep(run.last(), value);
      }
      double rise = rule.difference(run.last(), value);
      if (rise < 0) {
        addFall(-rise);
      }
    }
    run.add(value);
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
      case INCREASE -> directSteps;
      case FIRST_FINITE -> run.isEmpty() ? Double.NaN : rule.number(run().first());
      case LAST_FINITE -> run.isEmpty() ? Double.NaN : rule.number(run().last());
      case RUN_INCREASE -> run().increase();
      default -> throw new IllegalArgumentException(statistic + " is not a sum of steps");
    };
  }

  CounterRun run() {
    return run.build();
  }

  Bucket.Steps toSteps() {
    CounterRun all = run();
    return new Bucket.Steps(
        area,
        longestGap,
        run.hasSkipped() ? Double.NaN : fall,
        new Bucket.Counter(all.second(), all.from(), all.increase(), all.to(), all.previous()));
  }
}

package io.sluice.storage.read.series;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.rollup.Bucket;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import org.apache.tsfile.enums.TSDataType;

/**
 * Computes {@link Statistic}s of points that are added by ascending time. Values are kept as longs
 * with the same order, so that one comparison serves all types. Not thread-safe.
 */
final class Summary {
  private final TSDataType type;
  private final Needs needs;
  private long count;
  private long firstMs;
  private long lastMs;
  private double sum;
  private double sumWithoutNan;
  private long nanCount;
  private final IntegerSum integerSum = new IntegerSum();
  private long first;
  private long last;

  /** The smallest value except NaN; there is none while {@code least > greatest}. */
  private long least = Long.MAX_VALUE;

  private long greatest = Long.MIN_VALUE;

  /** Null unless steps are needed. */
  private final StepSums steps;

  /** The lowest detail of the needs and of the buckets that were added. */
  private Bucket.Detail detail;

  /**
   * The work that the requested statistics need, besides counting the points.
   *
   * @param skipsNan whether floating-point values must also be added without NaN
   * @param counter null if no statistic is that of a counter
   */
  record Needs(
      Bucket.Detail detail,
      boolean sum,
      boolean skipsNan,
      boolean least,
      boolean greatest,
      boolean directSteps,
      double holdMax,
      CounterRule counter) {
    static Needs of(TSDataType type, List<Statistic> statistics, StepRule rule) {
      boolean withoutNan = statistics.stream().anyMatch(Statistic.WITHOUT_NAN::contains);
      return new Needs(
          statistics.stream()
              .filter(one -> one.known(type))
              .map(Statistic::detail)
              .max(Comparator.naturalOrder())
              .orElse(Bucket.Detail.TIMES),
          statistics.contains(Statistic.SUM) || (withoutNan && !Bucket.isFloating(type)),
          withoutNan && Bucket.isFloating(type),
          statistics.contains(Statistic.LEAST),
          statistics.contains(Statistic.GREATEST),
          statistics.contains(Statistic.INCREASE),
          rule.holdMax(),
          statistics.stream().anyMatch(Statistic::isOfCounter) ? CounterRule.of(rule, type) : null);
    }

    boolean values() {
      return detail != Bucket.Detail.TIMES;
    }

    boolean areMetBy(Bucket bucket) {
      return bucket.detail().includes(detail)
          && !(skipsNan && Double.isNaN(Double.longBitsToDouble(bucket.sum())))
          && (detail != Bucket.Detail.STEPS || hasSteps(bucket));
    }

    private boolean hasSteps(Bucket bucket) {
      return (double) bucket.steps().longestGap() <= holdMax
          && (!directSteps || bucket.steps().fall() == 0)
          && (counter == null || counter.runOf(bucket).isPresent());
    }
  }

  Summary(TSDataType type, Needs needs) {
    this.type = type;
    this.needs = needs;
    this.detail = needs.detail();
    this.steps = detail == Bucket.Detail.STEPS ? new StepSums(needs) : null;
  }

  /**
   * Adds the points of a bucket. If it does not meet the needs, only {@link #toBucket} stays valid.
   */
  void add(Bucket bucket) {
    detail = detail.atMost(bucket.detail());
    ends(converted(bucket.first()), converted(bucket.last()));
    if (!Double.isNaN(Bucket.number(type, bucket.least()))) {
      least = Math.min(least, converted(bucket.least()));
      greatest = Math.max(greatest, converted(bucket.greatest()));
    }
    if (Bucket.isFloating(type)) {
      sum += Double.longBitsToDouble(bucket.sum());
      sumWithoutNan += Double.longBitsToDouble(bucket.sum());
    } else {
      integerSum.add(bucket.sum());
    }
    if (detail == Bucket.Detail.STEPS) {
      steps.add(type, bucket);
    }
    span(bucket.times().first(), bucket.times().last(), bucket.count());
  }

  /** Returns the statistics of a summary whose needs include all of them. */
  Bucket toBucket() {
    OptionalLong total =
        Bucket.isFloating(type)
            ? OptionalLong.of(Double.doubleToLongBits(sum))
            : integerSum.toLong();
    boolean finiteEnds =
        Double.isFinite(Bucket.number(type, converted(first)))
            && Double.isFinite(Bucket.number(type, converted(last)));
    Bucket.Detail valid =
        detail.atMost(
            total.isEmpty()
                ? Bucket.Detail.EXTREMES
                : finiteEnds ? Bucket.Detail.STEPS : Bucket.Detail.SUM);
    return new Bucket(
        valid,
        new TimeRange(firstMs, lastMs),
        count,
        converted(first),
        converted(last),
        converted(extreme(least)),
        converted(extreme(greatest)),
        total.orElse(0),
        valid == Bucket.Detail.STEPS ? steps.toSteps() : null);
  }

  /** Converts a value of a bucket to the form of this class, or back. */
  private long converted(long value) {
    return Bucket.isFloating(type) ? turned(value) : value;
  }

  private long extreme(long value) {
    return least > greatest ? ordered(Double.NaN) : value;
  }

  private void span(long fromMs, long toMs, long points) {
    firstMs = count == 0 ? fromMs : firstMs;
    lastMs = toMs;
    count += points;
  }

  /** Takes in at least one point. */
  void add(KeyedPoints points) {
    if (needs.values()) {
      addValues(points);
    }
    span(points.firstKey(), points.lastKey(), points.count());
  }

  private void addValues(KeyedPoints points) {
    Object values = points.values();
    int from = points.from();
    int to = points.to();
    if (needs.sum()) {
      addSum(values, from, to);
    }
    if (needs.skipsNan()) {
      addWithoutNan(values, from, to);
    }
    if (needs.least()) {
      include(values, ValueLoops.extreme(values, from, to, /* least= */ true));
    }
    if (needs.greatest()) {
      include(values, ValueLoops.extreme(values, from, to, /* least= */ false));
    }
    if (steps != null) {
      steps.add(points);
    }
    ends(ordered(values, from), ordered(values, to - 1));
  }

  private void addSum(Object values, int from, int to) {
    if (values instanceof double[] doubles) {
      sum = ValueLoops.sum(sum, doubles, from, to);
    } else if (values instanceof float[] floats) {
      sum = ValueLoops.sum(sum, floats, from, to);
    } else if (values instanceof long[] longs) {
      ValueLoops.sum(integerSum, longs, from, to);
    } else if (values instanceof int[] ints) {
      integerSum.add(ValueLoops.sum(ints, from, to));
    } else if (values instanceof boolean[] booleans) {
      integerSum.add(ValueLoops.sum(booleans, from, to));
    }
  }

  private void addWithoutNan(Object values, int from, int to) {
    for (int i = from; i < to; i++) {
      double value = values instanceof double[] doubles ? doubles[i] : ((float[]) values)[i];
      if (Double.isNaN(value)) {
        nanCount++;
      } else {
        sumWithoutNan += value;
      }
    }
  }

  private void include(Object values, int position) {
    if (position >= 0) {
      long value = ordered(values, position);
      least = Math.min(least, value);
      greatest = Math.max(greatest, value);
    }
  }

  private static long ordered(Object values, int position) {
    if (values instanceof double[] doubles) {
      return ordered(doubles[position]);
    } else if (values instanceof float[] floats) {
      return ordered(floats[position]);
    } else if (values instanceof long[] longs) {
      return longs[position];
    } else if (values instanceof int[] ints) {
      return ints[position];
    }
    return number(values instanceof boolean[] booleans && booleans[position]);
  }

  private void ends(long earliest, long latest) {
    first = count == 0 ? earliest : first;
    last = latest;
  }

  private static long number(boolean value) {
    return value ? 1 : 0;
  }

  /** A long that is to others as the number is to theirs; the same turns it back into bits. */
  private static long ordered(double value) {
    return turned(Double.doubleToRawLongBits(value));
  }

  private static long turned(long bits) {
    return bits ^ ((bits >> (Long.SIZE - 1)) & Long.MAX_VALUE);
  }

  /** Stores a statistic in an array of its {@link Statistic#type}. */
  void write(Statistic statistic, Object column, int row) {
    long value =
        switch (statistic) {
          case COUNT -> count;
          case FIRST_MS -> firstMs;
          case LAST_MS -> lastMs;
          case SUM -> ordered(sum + integerSum.toDouble());
          case SUM_WITHOUT_NAN -> ordered(sumWithoutNan + integerSum.toDouble());
          case COUNT_WITHOUT_NAN -> count - nanCount;
          case FIRST -> first;
          case LAST -> last;
          case LEAST -> extreme(least);
          case GREATEST -> extreme(greatest);
          case RUN_FIRST -> converted(steps.run().first());
          case RUN_SECOND -> converted(steps.run().second());
          case RUN_FROM -> converted(steps.run().from());
          case RUN_TO -> converted(steps.run().to());
          case RUN_PREVIOUS -> converted(steps.run().previous());
          case RUN_LAST -> converted(steps.run().last());
          default -> ordered(steps.get(statistic));
        };
    if (column instanceof long[] longs) {
      longs[row] = value;
    } else if (column instanceof double[] doubles) {
      doubles[row] = Double.longBitsToDouble(turned(value));
    } else if (column instanceof float[] floats) {
      floats[row] = (float) Double.longBitsToDouble(turned(value));
    } else if (column instanceof int[] ints) {
      ints[row] = (int) value;
    } else {
      ((boolean[]) column)[row] = value != 0;
    }
  }
}

package io.sluice.common.value;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The increase of a counter as the manual describes it, in exact arithmetic.
 *
 * @param tolerance negative if it is not given
 */
public record CounterModel(double wrapsAt, double tolerance) {
  public static final CounterModel DEFAULT = new CounterModel(0, -1);

  public static BigDecimal exact(Object value) {
    return switch (value) {
      case Boolean state -> state ? BigDecimal.ONE : BigDecimal.ZERO;
      case Long whole -> BigDecimal.valueOf(whole);
      default -> new BigDecimal(((Number) value).doubleValue());
    };
  }

  /** Returns the readings of a meter that idles, dips, misreads, boots and is reset. */
  public static List<Long> randomReadings(Random random, int count) {
    List<Long> readings = new ArrayList<>(random.nextBoolean() ? List.of() : List.of(0L, 0L));
    long total = random.nextBoolean() ? random.nextInt(120) : 900;
    while (readings.size() < count) {
      int event = random.nextInt(16);
      for (int left = random.nextInt(3); left >= 0; left--) {
        total += random.nextBoolean() ? 0 : random.nextInt(3);
        readings.add(
            switch (event) {
              case 0 -> left * 7L;
              case 1, 2 -> total - random.nextInt(4);
              case 3 -> left == 1 ? total : total * random.nextInt(1, 6) / 2;
              default -> total;
            });
      }
      total =
          switch (random.nextInt(30)) {
            case 0 -> 0;
            case 1 -> random.nextInt(1_000);
            case 2 -> total + 200;
            default -> total;
          };
    }
    return readings.subList(0, count);
  }

  /** Returns the step to each reading of a whole series. */
  public double[] ofSeries(List<BigDecimal> readings, boolean defersDips) {
    double[] steps = ofGroup(readings, defersDips);
    List<Integer> changes = changes(readings);
    if (changes.size() > 2 && readings.getFirst().signum() <= 0) {
      BigDecimal second = readings.get(changes.get(1));
      double next = Math.abs(readings.get(changes.get(2)).subtract(second).doubleValue());
      if (isTotal(second) && second.doubleValue() > 100 * next) {
        steps[changes.get(1)] = 0;
      }
    }
    return steps;
  }

  /** Returns the step to each reading, if nothing is known of those before and after them. */
  public double[] ofGroup(List<BigDecimal> readings, boolean defersDips) {
    List<Integer> changes = changes(readings);
    List<Integer> kept = kept(readings);
    double[] steps = new double[readings.size()];
    for (int i = 1; i < kept.size(); i++) {
      steps[kept.get(i)] =
          step(readings.get(kept.get(i - 1)), readings.get(kept.get(i))).doubleValue();
    }
    for (int i = changes.size() - 1; i > 0 && defersDips && tolerance < 0; i--) {
      double dip =
          step(readings.get(changes.get(i - 1)), readings.get(changes.get(i))).doubleValue();
      if (dip < 0) {
        steps[changes.get(i)] -= dip;
        if (i + 1 < changes.size()) {
          steps[changes.get(i + 1)] += dip;
        }
      }
    }
    return steps;
  }

  /** Returns the {@link #changes} that are not false. */
  public List<Integer> kept(List<BigDecimal> readings) {
    List<Integer> changes = changes(readings);
    List<BigDecimal> values = changes.stream().map(readings::get).toList();
    return IntStream.range(0, values.size())
        .filter(
            i ->
                i == 0
                    || i == values.size() - 1
                    || !isFalse(values.get(i - 1), values.get(i), values.get(i + 1)))
        .mapToObj(changes::get)
        .toList();
  }

  private boolean isFalse(BigDecimal before, BigDecimal value, BigDecimal after) {
    boolean apart =
        Stream.of(before, after)
            .noneMatch(other -> isWithinATenth(other, value) && isWithinATenth(value, other));
    BigDecimal rise = after.subtract(before);
    double ratio = before.max(value).doubleValue() / before.min(value).doubleValue();
    boolean returns =
        (ratio >= 1.75 && ratio < 10)
            ? rise.signum() > 0 && rise.movePointRight(3).compareTo(before) <= 0
            : rise.abs().movePointRight(1).compareTo(value.subtract(before).abs()) <= 0;
    return isTotal(before)
        && apart
        && isWithinATenth(before, after)
        && (returns || value.movePointRight(1).compareTo(before) <= 0);
  }

  /** Returns the step between two values on their own. */
  public BigDecimal step(BigDecimal from, BigDecimal to) {
    BigDecimal rise = to.subtract(from);
    double fall = -rise.doubleValue();
    if (fall <= 0 || fall <= tolerance) {
      return rise;
    } else if (fall > wrapsAt / 2 && fall <= wrapsAt) {
      return rise.add(new BigDecimal(wrapsAt));
    }
    return tolerance < 0 && isWithinATenth(from, to) ? rise : to.max(BigDecimal.ZERO);
  }

  /** Returns the positions of the first reading, and of those that differ from the one before. */
  public static List<Integer> changes(List<BigDecimal> readings) {
    List<Integer> changes = new ArrayList<>();
    for (int i = 0; i < readings.size(); i++) {
      if (i == 0 || readings.get(i).compareTo(readings.get(i - 1)) != 0) {
        changes.add(i);
      }
    }
    return changes;
  }

  private boolean isTotal(BigDecimal value) {
    boolean whole = value.stripTrailingZeros().scale() <= 0;
    return tolerance != 0 && value.doubleValue() >= (whole ? 100 : 10);
  }

  private static boolean isWithinATenth(BigDecimal level, BigDecimal value) {
    return value.compareTo(level.subtract(level.abs().movePointLeft(1))) >= 0;
  }
}

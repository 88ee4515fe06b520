package io.sluice.storage.read.series;

import io.sluice.storage.tsfile.read.ToldPoints;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.statistics.Statistics;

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
  private final IntegerSum integerSum = new IntegerSum();
  private long first;
  private long last;

  /** The smallest value except NaN; there is none while {@code least > greatest}. */
  private long least = Long.MAX_VALUE;

  private long greatest = Long.MIN_VALUE;

  /** The work that the requested statistics need, besides counting the points. */
  record Needs(boolean values, boolean sum, boolean least, boolean greatest) {
    static Needs of(List<Statistic> statistics) {
      return new Needs(
          !statistics.stream().allMatch(Statistic::ofTimes),
          statistics.contains(Statistic.SUM),
          statistics.contains(Statistic.LEAST),
          statistics.contains(Statistic.GREATEST));
    }
  }

  Summary(TSDataType type, Needs needs) {
    this.type = type;
    this.needs = needs;
  }

  /**
   * Whether statistics describe the values completely; if their sum is NaN, the extremes are
   * missing.
   */
  static boolean complete(TSDataType type, ToldPoints told) {
    return switch (type) {
      case FLOAT, DOUBLE ->
          told.type() == type && !Double.isNaN(told.statistics().getSumDoubleValue());
      default -> told.type() == type;
    };
  }

  /** Whether the sum in statistics is exact. Files store the sum of INT64 values as a double. */
  static boolean exactSum(TSDataType type, ToldPoints told) {
    if (type != TSDataType.INT64) {
      return true;
    }
    double least = ((Long) told.statistics().getMinValue()).doubleValue();
    double greatest = ((Long) told.statistics().getMaxValue()).doubleValue();
    return Math.max(-least, greatest) * told.count() < 0x1p53;
  }

  /** Takes in points whose statistics are {@link #complete}, if values count. */
  void add(ToldPoints told) {
    if (needs.values()) {
      addValues(told.statistics());
    }
    span(told.times().first(), told.times().last(), told.count());
  }

  private void addValues(Statistics<?> chunk) {
    boolean earliest = count == 0;
    switch (type) {
      case INT32, DATE -> {
        integerSum.add(chunk.getSumLongValue());
        addValues(earliest, chunk, value -> ((Integer) value).longValue());
      }
      case INT64, TIMESTAMP -> {
        integerSum.add((long) chunk.getSumDoubleValue());
        addValues(earliest, chunk, value -> (Long) value);
      }
      case FLOAT, DOUBLE -> {
        sum += chunk.getSumDoubleValue();
        addValues(earliest, chunk, value -> ordered(((Number) value).doubleValue()));
      }
      case BOOLEAN -> {
        first = earliest ? number((Boolean) chunk.getFirstValue()) : first;
        last = number((Boolean) chunk.getLastValue());
      }
      default -> {
        // For texts the file has only the number and the times.
      }
    }
  }

  private interface Ordered {
    long of(Object value);
  }

  private void addValues(boolean earliest, Statistics<?> chunk, Ordered ordered) {
    first = earliest ? ordered.of(chunk.getFirstValue()) : first;
    last = ordered.of(chunk.getLastValue());
    least = Math.min(least, ordered.of(chunk.getMinValue()));
    greatest = Math.max(greatest, ordered.of(chunk.getMaxValue()));
  }

  private void span(long fromMs, long toMs, int points) {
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
    if (needs.least()) {
      include(values, ValueLoops.extreme(values, from, to, /* least= */ true));
    }
    if (needs.greatest()) {
      include(values, ValueLoops.extreme(values, from, to, /* least= */ false));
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
          case FIRST -> first;
          case LAST -> last;
          case LEAST -> least > greatest ? ordered(Double.NaN) : least;
          case GREATEST -> least > greatest ? ordered(Double.NaN) : greatest;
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

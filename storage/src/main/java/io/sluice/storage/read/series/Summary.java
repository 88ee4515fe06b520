package io.sluice.storage.read.series;

import io.sluice.storage.tsfile.read.ToldPoints;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.statistics.Statistics;

/**
 * Computes {@link Statistic}s of points that are added by ascending time. Values are kept as longs
 * with the same order, so that one comparison serves all types. Not thread-safe.
 */
public final class Summary {
  private final TSDataType type;
  private final boolean withValues;
  private final boolean withExtremes;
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

  /**
   * @param withValues false when only numbers and times of points are asked for
   * @param withExtremes false when nobody asks for the smallest or greatest value
   */
  Summary(TSDataType type, boolean withValues, boolean withExtremes) {
    this.type = type;
    this.withValues = withValues;
    this.withExtremes = withExtremes;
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
    if (withValues) {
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
    if (withValues) {
      addValues(points);
    }
    span(points.firstKey(), points.lastKey(), points.count());
  }

  private void addValues(KeyedPoints points) {
    int from = points.from();
    int to = points.to();
    if (points.values() instanceof double[] values) {
      for (int i = from; i < to; i++) {
        add(values[i]);
      }
      ends(ordered(values[from]), ordered(values[to - 1]));
    } else if (points.values() instanceof float[] values) {
      for (int i = from; i < to; i++) {
        add(values[i]);
      }
      ends(ordered(values[from]), ordered(values[to - 1]));
    } else if (points.values() instanceof long[] values) {
      for (int i = from; i < to; i++) {
        add(values[i]);
      }
      ends(values[from], values[to - 1]);
    } else if (points.values() instanceof int[] values) {
      for (int i = from; i < to; i++) {
        add((long) values[i]);
      }
      ends(values[from], values[to - 1]);
    } else if (points.values() instanceof boolean[] values) {
      ends(number(values[from]), number(values[to - 1]));
    }
  }

  private void add(double value) {
    sum += value;
    if (withExtremes && !Double.isNaN(value)) {
      long ordered = ordered(value);
      least = Math.min(least, ordered);
      greatest = Math.max(greatest, ordered);
    }
  }

  private void add(long value) {
    integerSum.add(value);
    least = Math.min(least, value);
    greatest = Math.max(greatest, value);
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

  public void write(Statistic statistic, ColumnBuilder column) {
    switch (statistic) {
      case COUNT -> column.writeLong(count);
      case FIRST_MS -> column.writeLong(firstMs);
      case LAST_MS -> column.writeLong(lastMs);
      case SUM -> column.writeDouble(sum + integerSum.toDouble());
      case FIRST -> writeValue(first, column);
      case LAST -> writeValue(last, column);
      case LEAST -> writeValue(least > greatest ? ordered(Double.NaN) : least, column);
      case GREATEST -> writeValue(least > greatest ? ordered(Double.NaN) : greatest, column);
    }
  }

  private void writeValue(long value, ColumnBuilder column) {
    switch (type) {
      case INT32, DATE -> column.writeInt((int) value);
      case INT64, TIMESTAMP -> column.writeLong(value);
      case FLOAT -> column.writeFloat((float) Double.longBitsToDouble(turned(value)));
      case DOUBLE -> column.writeDouble(Double.longBitsToDouble(turned(value)));
      case BOOLEAN -> column.writeBoolean(value != 0);
      default -> throw new IllegalArgumentException("no value of " + type + " is summarized");
    }
  }
}

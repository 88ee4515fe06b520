package io.sluice.common.sync.rows;

import io.sluice.common.sync.StoredSeries;
import java.util.Arrays;
import java.util.Objects;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/**
 * One or more points of one series, as parallel arrays. The times may have any order. There are no
 * null values: a series that has no value in a row of an aligned device has no point at that time.
 *
 * <p>The arrays may be longer than {@link #count} and may be shared, so nobody modifies them.
 */
public final class SeriesPoints {
  private final StoredSeries series;
  private final long[] times;
  private final Object values;
  private final int count;

  /**
   * Wraps the first {@code count} elements of the arrays without copying them.
   *
   * @param values {@code boolean[]} for BOOLEAN, {@code int[]} for INT32 and DATE, {@code long[]}
   *     for INT64 and TIMESTAMP, {@code float[]}, {@code double[]}, or {@code Binary[]} for TEXT,
   *     STRING and BLOB
   */
  public SeriesPoints(StoredSeries series, long[] times, Object values, int count) {
    if (count < 1 || count > times.length) {
      throw new IllegalArgumentException(count + " points with " + times.length + " times");
    }
    this.series = series;
    this.times = times;
    this.values = values;
    this.count = count;
  }

  public StoredSeries series() {
    return series;
  }

  public long[] times() {
    return times;
  }

  public Object values() {
    return values;
  }

  public int count() {
    return count;
  }

  static Object newValues(TSDataType type, int count) {
    return switch (type) {
      case BOOLEAN -> new boolean[count];
      case INT32, DATE -> new int[count];
      case INT64, TIMESTAMP -> new long[count];
      case FLOAT -> new float[count];
      case DOUBLE -> new double[count];
      case TEXT, STRING, BLOB -> new Binary[count];
      default -> throw new IllegalArgumentException("no points of type " + type);
    };
  }

  /** Returns the points from {@code from}, inclusive, to {@code to}, exclusive. */
  SeriesPoints slice(int from, int to) {
    if (from == 0) {
      return to == count ? this : new SeriesPoints(series, times, values, to);
    }
    Object part = newValues(series.type(), to - from);
    System.arraycopy(values, from, part, 0, to - from);
    return new SeriesPoints(series, Arrays.copyOfRange(times, from, to), part, to - from);
  }

  boolean hasTimesOf(SeriesPoints other) {
    return Arrays.equals(times, 0, count, other.times, 0, other.count);
  }

  /** Returns the bits of a number, or the {@link Binary} of a text. */
  private Object exactValue(int index) {
    return switch (series.type()) {
      case BOOLEAN -> ((boolean[]) values)[index];
      case INT32, DATE -> ((int[]) values)[index];
      case INT64, TIMESTAMP -> ((long[]) values)[index];
      case FLOAT -> Float.floatToRawIntBits(((float[]) values)[index]);
      case DOUBLE -> Double.doubleToRawLongBits(((double[]) values)[index]);
      default -> ((Binary[]) values)[index];
    };
  }

  /** Compares the series, the times and the values, which must be equal bit for bit. */
  @Override
  public boolean equals(Object object) {
    if (!(object instanceof SeriesPoints other)
        || !series.equals(other.series)
        || !hasTimesOf(other)) {
      return false;
    }
    for (int i = 0; i < count; i++) {
      if (!exactValue(i).equals(other.exactValue(i))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int hashCode() {
    return Objects.hash(series, count, times[0]);
  }

  @Override
  public String toString() {
    return count + " " + series.type() + " points of " + series.path() + " from " + times[0];
  }
}

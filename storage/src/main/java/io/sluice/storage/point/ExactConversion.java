package io.sluice.storage.point;

import io.sluice.common.value.Conversions;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Converts stored values to another type if that does not change them. A FLOAT stands for the
 * decimal number with its digits, so the FLOAT 21.3 and the DOUBLE 21.3 are the same value.
 */
public final class ExactConversion {
  private static final Set<TSDataType> NUMBERS =
      EnumSet.of(
          TSDataType.INT32,
          TSDataType.INT64,
          TSDataType.TIMESTAMP,
          TSDataType.FLOAT,
          TSDataType.DOUBLE);

  /** The powers of ten that a double represents exactly. */
  private static final double[] POWERS_OF_TEN =
      DoubleStream.iterate(1, power -> power * 10).limit(23).toArray();

  /** A normal float keeps this many digits of any decimal number. */
  private static final int FLOAT_DIGITS_MIN = 6;

  private static final int FLOAT_DIGITS_MAX = 9;

  private ExactConversion() {}

  /** A point whose value another type cannot represent. */
  public record Misfit(long time, Object value) {}

  /** Returns whether the type {@code to} represents any values of the type {@code from}. */
  public static boolean convertible(TSDataType from, TSDataType to) {
    return WiderType.takes(to, from) || (NUMBERS.contains(from) && NUMBERS.contains(to));
  }

  /** Returns whether a series can change from one type to another. This relation is transitive. */
  public static boolean widens(TSDataType from, TSDataType to) {
    return from != to
        && (WiderType.takes(to, from) || (from == TSDataType.TIMESTAMP && to == TSDataType.DOUBLE));
  }

  /** Returns the magnitude up to which a type represents every integer of a narrower type. */
  public static long integerMax(TSDataType type) {
    return switch (type) {
      case FLOAT -> 1 << 24;
      case DOUBLE -> Conversions.DOUBLE_EXACT_MAX;
      default -> Long.MAX_VALUE;
    };
  }

  /**
   * Converts points that were stored before their series got a type that {@link #widens} theirs.
   * Only a value that had been overwritten by then can exceed {@link #integerMax} and be rounded.
   */
  public static PointBatch widen(PointBatch points, TSDataType to) {
    int count = points.count();
    Object values = points.values();
    if (values instanceof float[] floats && to == TSDataType.DOUBLE) {
      values = IntStream.range(0, count).mapToDouble(i -> toDouble(floats[i])).toArray();
    } else if (values instanceof long[] longs && to == TSDataType.DOUBLE) {
      values = Arrays.stream(longs, 0, count).asDoubleStream().toArray();
    } else if (values instanceof int[] ints && to == TSDataType.DOUBLE) {
      values = Arrays.stream(ints, 0, count).asDoubleStream().toArray();
    } else if (values instanceof int[] ints && to == TSDataType.FLOAT) {
      float[] floats = new float[count];
      for (int i = 0; i < count; i++) {
        floats[i] = (float) ints[i];
      }
      values = floats;
    } else if (values instanceof int[] ints && widens(points.type(), to)) {
      values = Arrays.stream(ints, 0, count).asLongStream().toArray();
    }
    return new PointBatch(to, points.times(), values, count);
  }

  /**
   * Returns a value in the class that a type has in a {@link PointBatch}, or null if it would
   * change.
   *
   * @param value of a type that is {@link #convertible} to or from {@code to}
   */
  public static Object value(TSDataType to, Object value) {
    if (value instanceof Float number) {
      return to == TSDataType.FLOAT ? value : ofDouble(to, toDouble(number));
    } else if (value instanceof Double number) {
      return ofDouble(to, number);
    }
    return value instanceof Number number ? ofLong(to, number.longValue()) : value;
  }

  private static Object ofLong(TSDataType to, long value) {
    if (to == TSDataType.INT32) {
      return value == (int) value ? (Object) (int) value : null;
    } else if (to == TSDataType.FLOAT || to == TSDataType.DOUBLE) {
      return isSame(value, (double) value) ? ofDouble(to, (double) value) : null;
    }
    return value;
  }

  private static Object ofDouble(TSDataType to, double value) {
    if (to == TSDataType.DOUBLE) {
      return value;
    } else if (to == TSDataType.FLOAT) {
      return Double.compare(toDouble((float) value), value) == 0 ? (Object) (float) value : null;
    }
    return isSame((long) value, value) ? ofLong(to, (long) value) : null;
  }

  /** A cast turns 2^63 into Long.MAX_VALUE, and -0.0 into 0. */
  private static boolean isSame(long integer, double number) {
    return (long) number == integer
        && Double.compare((double) integer, number) == 0
        && integer != Long.MAX_VALUE;
  }

  /**
   * Converts points, and omits those whose values would change.
   *
   * @param to a type to which that of the points is {@link #convertible}
   * @param omitted receives each omitted point
   */
  public static PointBatch points(PointBatch points, TSDataType to, Consumer<Misfit> omitted) {
    if (points.type() == to) {
      return points;
    }
    long[] times = new long[points.count()];
    Object values = PointBatch.newValues(to, points.count());
    int count = 0;
    for (int i = 0; i < points.count(); i++) {
      Object original = Array.get(points.values(), i);
      Object converted = value(to, original);
      if (converted == null) {
        omitted.accept(new Misfit(points.times()[i], original));
      } else {
        times[count] = points.times()[i];
        Array.set(values, count++, converted);
      }
    }
    return new PointBatch(to, times, values, count);
  }

  /**
   * Returns the decimal number with the fewest digits that rounds to the float. Replicas and both
   * ends of a pipe must agree on it, and the digits of {@link Float#toString} depend on the JDK.
   */
  static double toDouble(float value) {
    if (value == 0 || !Float.isFinite(value)) {
      return value;
    }
    int exponent = (int) Math.floor(StrictMath.log10(Math.abs(value)));
    int digits = Math.abs(value) < Float.MIN_NORMAL ? 2 : FLOAT_DIGITS_MIN;
    for (; digits <= FLOAT_DIGITS_MAX; digits++) {
      double decimal = rounded(value, digits - 1 - exponent);
      if ((float) decimal == value) {
        return decimal;
      }
    }
    return value;
  }

  private static double rounded(double value, int places) {
    if (Math.abs(places) >= POWERS_OF_TEN.length) {
      return new BigDecimal(value).setScale(places, RoundingMode.HALF_EVEN).doubleValue();
    }
    double scale = POWERS_OF_TEN[Math.abs(places)];
    return places >= 0 ? Math.rint(value * scale) / scale : Math.rint(value / scale) * scale;
  }
}

package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.PointBatch;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Finds the number of decimal places with which the library's TS_2DIFF encoding restores FLOAT or
 * DOUBLE values bit for bit. That encoding stores the digits as integers and records the number of
 * places in each page.
 */
final class DecimalPlaces {
  /** Stands for the places of a value that has none, such as 1/3, NaN or -0.0. */
  static final int NONE = 10;

  /** Stands for the digits of a value that they would not restore. */
  static final long NO_DIGITS = Long.MIN_VALUE;

  private static final double[] FACTORS = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9};

  // More digits than these are no smaller than GORILLA, or do not fit the encoding's integers.
  private static final double DOUBLE_DIGITS_MAX = 1e13;
  private static final double FLOAT_DIGITS_MAX = 1e7;

  private DecimalPlaces() {}

  /** Returns the fewest places that restore all values. */
  static OptionalInt of(PointBatch points) {
    return IntStream.range(0, NONE).filter(places -> restoreAll(points, places)).findFirst();
  }

  /** Returns the fewest places that restore one value, or {@link #NONE}. */
  static int of(PointBatch points, int index) {
    int places = 0;
    while (places < NONE && digits(points, index, places) == NO_DIGITS) {
      places++;
    }
    return places;
  }

  private static boolean restoreAll(PointBatch points, int places) {
    for (int i = 0; i < points.count(); i++) {
      if (digits(points, i, places) == NO_DIGITS) {
        return false;
      }
    }
    return true;
  }

  /** Returns the digits of one value, or {@link #NO_DIGITS}. */
  static long digits(PointBatch points, int index, int places) {
    return points.values() instanceof double[] doubles
        ? digitsOfDouble(doubles[index], FACTORS[places])
        : digitsOfFloat(points.floats()[index], FACTORS[places]);
  }

  private static long digitsOfDouble(double value, double factor) {
    long digits = (long) Math.rint(value * factor);
    return Math.abs((double) digits) < DOUBLE_DIGITS_MAX
            && Double.doubleToRawLongBits(digits / factor) == Double.doubleToRawLongBits(value)
        ? digits
        : NO_DIGITS;
  }

  private static long digitsOfFloat(float value, double factor) {
    long digits = (long) Math.rint(value * factor);
    return Math.abs((double) digits) < FLOAT_DIGITS_MAX
            && Float.floatToRawIntBits((float) (digits / factor)) == Float.floatToRawIntBits(value)
        ? digits
        : NO_DIGITS;
  }
}

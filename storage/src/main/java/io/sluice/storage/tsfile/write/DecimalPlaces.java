package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.PointBatch;
import java.util.OptionalInt;

/**
 * Finds the number of decimal places with which the library's TS_2DIFF encoding restores a column
 * of FLOAT or DOUBLE values bit for bit. That encoding stores the digits as integers and records
 * the number of places in each page.
 */
final class DecimalPlaces {
  private static final int PLACES_MAX = 9;

  // More digits than these are no smaller than GORILLA, or do not fit the encoding's integers.
  private static final double DOUBLE_DIGITS_MAX = 1e13;
  private static final double FLOAT_DIGITS_MAX = 1e7;

  private DecimalPlaces() {}

  /** Returns the fewest places, or nothing if a value such as 1/3, NaN or -0.0 has none. */
  static OptionalInt of(PointBatch points) {
    double factor = 1;
    for (int places = 0; places <= PLACES_MAX; places++, factor *= 10) {
      if (points.values() instanceof double[] doubles
          ? restores(doubles, points.count(), factor)
          : restores(points.floats(), points.count(), factor)) {
        return OptionalInt.of(places);
      }
    }
    return OptionalInt.empty();
  }

  private static boolean restores(double[] values, int count, double factor) {
    for (int i = 0; i < count; i++) {
      double digits = (double) Math.round(values[i] * factor);
      if (Math.abs(digits) >= DOUBLE_DIGITS_MAX
          || Double.compare(digits / factor, values[i]) != 0) {
        return false;
      }
    }
    return true;
  }

  private static boolean restores(float[] values, int count, double factor) {
    for (int i = 0; i < count; i++) {
      double digits = (double) Math.round(values[i] * factor);
      if (Math.abs(digits) >= FLOAT_DIGITS_MAX
          || Float.compare((float) (digits / factor), values[i]) != 0) {
        return false;
      }
    }
    return true;
  }
}

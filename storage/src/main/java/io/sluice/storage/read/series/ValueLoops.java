package io.sluice.storage.read.series;

/** The loops of a {@link Summary} over the non-empty range {@code [from, to)} of an array. */
final class ValueLoops {
  private ValueLoops() {}

  static double sum(double initial, double[] values, int from, int to) {
    double sum = initial;
    for (int i = from; i < to; i++) {
      sum += values[i];
    }
    return sum;
  }

  static double sum(double initial, float[] values, int from, int to) {
    double sum = initial;
    for (int i = from; i < to; i++) {
      sum += values[i];
    }
    return sum;
  }

  static long sum(int[] values, int from, int to) {
    long sum = 0;
    for (int i = from; i < to; i++) {
      sum += values[i];
    }
    return sum;
  }

  static long sum(boolean[] values, int from, int to) {
    long sum = 0;
    for (int i = from; i < to; i++) {
      sum += values[i] ? 1 : 0;
    }
    return sum;
  }

  static void sum(IntegerSum sum, long[] values, int from, int to) {
    for (int i = from; i < to; i++) {
      sum.add(values[i]);
    }
  }

  /**
   * Returns the position of the least or the greatest number, or -1 if there is no number. -0.0 is
   * less than 0.0.
   */
  static int extreme(Object values, int from, int to, boolean least) {
    if (values instanceof double[] doubles) {
      return greatest(doubles, from, to, least ? -1 : 1);
    } else if (values instanceof float[] floats) {
      return greatest(floats, from, to, least ? -1 : 1);
    } else if (values instanceof boolean[] booleans) {
      int position = from;
      while (position < to - 1 && booleans[position] == least) {
        position++;
      }
      return position;
    }
    // The complement reverses the order of integers, and cannot overflow.
    int flip = least ? -1 : 0;
    if (values instanceof long[] longs) {
      return greatest(longs, from, to, flip);
    }
    return values instanceof int[] ints ? greatest(ints, from, to, flip) : -1;
  }

  private static int greatest(double[] values, int from, int to, double sign) {
    int position = -1;
    double best = Double.NEGATIVE_INFINITY;
    for (int i = from; i < to; i++) {
      double value = values[i] * sign;
      if (value >= best && (value != 0 || Double.compare(value, best) >= 0)) {
        best = value;
        position = i;
      }
    }
    return position;
  }

  private static int greatest(float[] values, int from, int to, float sign) {
    int position = -1;
    float best = Float.NEGATIVE_INFINITY;
    for (int i = from; i < to; i++) {
      float value = values[i] * sign;
      if (value >= best && (value != 0 || Float.compare(value, best) >= 0)) {
        best = value;
        position = i;
      }
    }
    return position;
  }

  private static int greatest(long[] values, int from, int to, long flip) {
    int position = -1;
    long best = Long.MIN_VALUE;
    for (int i = from; i < to; i++) {
      long value = values[i] ^ flip;
      if (value >= best) {
        best = value;
        position = i;
      }
    }
    return position;
  }

  private static int greatest(int[] values, int from, int to, int flip) {
    int position = -1;
    int best = Integer.MIN_VALUE;
    for (int i = from; i < to; i++) {
      int value = values[i] ^ flip;
      if (value >= best) {
        best = value;
        position = i;
      }
    }
    return position;
  }
}

package io.sluice.storage.tsfile.read;

/** Converts decoded bit patterns to numbers. */
final class BitPatterns {
  private BitPatterns() {}

  /** Fills an array of any numeric type. */
  static void toValues(long[] bits, int count, Object values) {
    if (values instanceof double[] doubles) {
      for (int i = 0; i < count; i++) {
        doubles[i] = Double.longBitsToDouble(bits[i]);
      }
    } else if (values instanceof float[] floats) {
      for (int i = 0; i < count; i++) {
        floats[i] = Float.intBitsToFloat((int) bits[i]);
      }
    } else if (values instanceof int[] ints) {
      for (int i = 0; i < count; i++) {
        ints[i] = (int) bits[i];
      }
    } else {
      System.arraycopy(bits, 0, (long[]) values, 0, count);
    }
  }
}

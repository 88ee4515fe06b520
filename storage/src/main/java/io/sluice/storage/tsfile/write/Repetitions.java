package io.sluice.storage.tsfile.write;

import java.util.BitSet;

/** Estimates how often values repeat, which decides whether a compressor can gain from them. */
final class Repetitions {
  private static final int HASH_BITS = 14;
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private Repetitions() {}

  /** Returns whether at least a third of the first values equal an earlier one. */
  static boolean areCommon(long[] values, int countMax) {
    int count = Math.min(values.length, countMax);
    var seen = new BitSet(1 << HASH_BITS);
    for (int i = 0; i < count; i++) {
      seen.set((int) ((values[i] * MULTIPLIER) >>> (Long.SIZE - HASH_BITS)));
    }
    return 3 * seen.cardinality() <= 2 * count;
  }
}

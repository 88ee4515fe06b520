package io.sluice.storage.tsfile.write;

/** Writes GORILLA as {@code GorillaPages} describes it, with the same bytes as the library. */
final class GorillaEncoder {
  private GorillaEncoder() {}

  /** Encodes bit patterns of 32 or 64 bits. The last one must be the type's end marker. */
  static void encode(long[] patterns, int bits, PageBytes out) {
    long mask = -1L >>> (Long.SIZE - bits);
    int countBits = Integer.numberOfTrailingZeros(bits);
    int windowLeading = Integer.MAX_VALUE;
    int windowTrailing = 0;
    out.bits(patterns[0] & mask, bits);
    for (int i = 1; i < patterns.length; i++) {
      long changed = (patterns[i] ^ patterns[i - 1]) & mask;
      if (changed == 0) {
        out.bits(0, 1);
        continue;
      }
      int leading = Long.numberOfLeadingZeros(changed) - (Long.SIZE - bits);
      int trailing = Long.numberOfTrailingZeros(changed);
      if (leading >= windowLeading && trailing >= windowTrailing) {
        out.bits(0b10, 2);
      } else {
        windowLeading = leading;
        windowTrailing = trailing;
        out.bits(0b11, 2);
        out.bits(leading, countBits);
        out.bits(bits - leading - trailing - 1, countBits);
      }
      out.bits(changed >>> windowTrailing, bits - windowLeading - windowTrailing);
    }
    // The library's decoder reads a byte ahead when the values end at a byte boundary.
    out.bits(0, 1);
    out.align();
  }
}

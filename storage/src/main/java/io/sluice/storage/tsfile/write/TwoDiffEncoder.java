package io.sluice.storage.tsfile.write;

/** Writes TS_2DIFF as {@code TwoDiffPages} describes it. */
final class TwoDiffEncoder {
  private static final int BLOCK_DIFFERENCES = 128;

  private TwoDiffEncoder() {}

  /** Encodes values of 32 or 64 bits. Differences wrap at that width. */
  static void encode(long[] values, int count, int bits, PageBytes out) {
    int unused = Long.SIZE - bits;
    long mask = -1L >>> unused;
    long[] differences = new long[Math.min(count, BLOCK_DIFFERENCES)];
    for (int first = 0; first < count; first += BLOCK_DIFFERENCES + 1) {
      int length = Math.min(BLOCK_DIFFERENCES, count - first - 1);
      long smallest = mask >>> 1;
      long largest = Long.MIN_VALUE;
      for (int i = 0; i < length; i++) {
        long difference = (values[first + i + 1] - values[first + i]) << unused >> unused;
        differences[i] = difference;
        smallest = Math.min(smallest, difference);
        largest = Math.max(largest, difference);
      }
      int width = length == 0 ? 0 : Long.SIZE - Long.numberOfLeadingZeros(largest - smallest);
      writeHeader(length, width, smallest, values[first], bits, out);
      if (width > 0) {
        out.pack(differences, 0, length, smallest, width);
      }
    }
  }

  /** Begins a block of {@code length} differences. */
  static void writeHeader(
      int length, int width, long smallest, long first, int bits, PageBytes out) {
    long mask = -1L >>> (Long.SIZE - bits);
    out.bits(length, Integer.SIZE);
    out.bits(width, Integer.SIZE);
    out.bits(smallest & mask, bits);
    out.bits(first & mask, bits);
  }
}

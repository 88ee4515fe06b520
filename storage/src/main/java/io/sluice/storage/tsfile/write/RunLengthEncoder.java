package io.sluice.storage.tsfile.write;

/**
 * Writes RLE for the small numbers of BOOLEAN and DICTIONARY pages: the length in bytes, the bits
 * of a value, and then runs. A run is either one repeated value or packed groups of eight.
 */
final class RunLengthEncoder {
  private static final int GROUP = 8;
  private static final int GROUPS_MAX = 63;
  private static final int REPEATS_MAX = 0x7FFF;

  private RunLengthEncoder() {}

  /** Encodes values from 0 to {@code largest}. */
  static void encode(int[] values, int largest, PageBytes out) {
    int width = Math.max(1, Integer.SIZE - Integer.numberOfLeadingZeros(largest));
    PageBytes runs = new PageBytes();
    runs.bits(width, Byte.SIZE);
    for (int at = 0; at < values.length; ) {
      int repeats = repeats(values, at, REPEATS_MAX);
      at +=
          repeats >= GROUP
              ? repeated(values[at], repeats, width, runs)
              : packed(values, at, width, runs);
    }
    out.appendWithLength(runs);
  }

  private static int repeats(int[] values, int from, int limit) {
    int count = 1;
    while (count < limit && from + count < values.length && values[from + count] == values[from]) {
      count++;
    }
    return count;
  }

  private static int repeated(int value, int count, int width, PageBytes out) {
    out.unsignedVarInt(count << 1);
    for (int shift = 0; shift < width; shift += Byte.SIZE) {
      out.bits((value >>> shift) & 0xFF, Byte.SIZE);
    }
    return count;
  }

  /** Packs groups until one consists of a single value, and returns the number of values. */
  private static int packed(int[] values, int from, int width, PageBytes out) {
    int groups = 1;
    while (groups < GROUPS_MAX
        && from + groups * GROUP < values.length
        && repeats(values, from + groups * GROUP, GROUP) < GROUP) {
      groups++;
    }
    int count = Math.min(groups * GROUP, values.length - from);
    out.unsignedVarInt((groups << 1) | 1);
    out.bits(count - (groups - 1) * GROUP, Byte.SIZE);
    for (int i = 0; i < groups * GROUP; i++) {
      out.bits(i < count ? values[from + i] : 0, width);
    }
    return count;
  }
}

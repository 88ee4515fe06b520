package io.sluice.storage.tsfile.write;

import java.util.Arrays;

/**
 * Writes TS_2DIFF for a page that ZSTD compresses. All blocks have the same width and offset, so
 * equal differences become equal bytes. A block ends only at an unusual difference, which therefore
 * does not widen the others.
 */
final class UniformTwoDiff {
  /** The approximate size of a compressed block header. */
  private static final int BLOCK_BITS = 128;

  private static final int SAMPLES = 15;
  private static final int REPETITION_SAMPLES = 128;

  private UniformTwoDiff() {}

  /** The differences that a block can hold. */
  private record Window(long smallest, long largest) {
    boolean contains(long difference) {
      return smallest <= difference && difference <= largest;
    }
  }

  /** Encodes at least one value of 32 or 64 bits. Differences wrap at that width. */
  static void encode(long[] values, int count, int bits, PageBytes out) {
    long[] differences = differences(values, count, bits);
    Window window = count == 1 ? new Window(0, 0) : window(differences);
    int width = width(window, differences);
    int first = 0;
    while (first < count) {
      int last = endOfBlock(differences, first, window);
      TwoDiffEncoder.writeHeader(last - first, width, window.smallest(), values[first], bits, out);
      if (width > 0) {
        out.pack(differences, first, last, window.smallest(), width);
      }
      first = last + 1;
    }
  }

  private static long[] differences(long[] values, int count, int bits) {
    int unused = Long.SIZE - bits;
    long[] differences = new long[count - 1];
    for (int i = 0; i < differences.length; i++) {
      differences[i] = (values[i + 1] - values[i]) << unused >> unused;
    }
    return differences;
  }

  private static int endOfBlock(long[] differences, int first, Window window) {
    int last = first;
    while (last < differences.length && window.contains(differences[last])) {
      last++;
    }
    return last;
  }

  private static Window window(long[] differences) {
    if (Arrays.equals(differences, 0, differences.length - 1, differences, 1, differences.length)) {
      return new Window(differences[0], differences[0]);
    }
    long[] samples = new long[SAMPLES];
    Arrays.setAll(samples, i -> differences[i * differences.length / SAMPLES]);
    Arrays.sort(samples);
    long median = samples[SAMPLES / 2];
    int reach = cheapestReach(countByDistance(differences, median), differences.length);
    return spanWithin(differences, median, reach);
  }

  private static Window spanWithin(long[] differences, long median, int reach) {
    long smallest = median;
    long largest = median;
    for (long difference : differences) {
      if ((difference < smallest || difference > largest)
          && distanceBits(difference, median) <= reach) {
        smallest = Math.min(smallest, difference);
        largest = Math.max(largest, difference);
      }
    }
    return new Window(smallest, largest);
  }

  private static int[] countByDistance(long[] differences, long median) {
    int[] counts = new int[Long.SIZE + 1];
    for (long difference : differences) {
      if (difference != median) {
        counts[distanceBits(difference, median)]++;
      }
    }
    return counts;
  }

  /** Returns the distance from the median, in bits, beyond which a new block is cheaper. */
  private static int cheapestReach(int[] counts, int length) {
    // The compressor removes most of the width of the differences that equal the median.
    int costPerBit = Arrays.stream(counts).sum() + length / 16 + 1;
    int cheapest = Long.SIZE;
    long lowestCost = Long.MAX_VALUE;
    long blocks = 0;
    for (int reach = Long.SIZE; reach >= Byte.SIZE - 1; reach--) {
      long cost = (long) reach * costPerBit + blocks * BLOCK_BITS;
      if (cost < lowestCost) {
        lowestCost = cost;
        cheapest = reach;
      }
      blocks += counts[reach];
    }
    return cheapest;
  }

  /** Returns the number of bits in the distance between two values. */
  static int distanceBits(long a, long b) {
    return Long.SIZE - Long.numberOfLeadingZeros(Math.abs(a - b));
  }

  /**
   * Rounds the width up to whole symbols of the compressor, unless it would find no repetitions.
   */
  private static int width(Window window, long[] differences) {
    int width = Long.SIZE - Long.numberOfLeadingZeros(window.largest() - window.smallest());
    if (width <= Byte.SIZE) {
      return width <= 1 ? width : Integer.highestOneBit(width - 1) << 1;
    }
    return Repetitions.areCommon(differences, REPETITION_SAMPLES)
        ? (width + Byte.SIZE - 1) / Byte.SIZE * Byte.SIZE
        : width;
  }
}

package io.sluice.common.sync.rows;

import java.util.Arrays;

/**
 * A binary range coder with adaptive probabilities, as in LZMA. A decision that almost always has
 * the same outcome costs a small fraction of a bit. One instance writes or reads one batch.
 */
abstract sealed class RangeCoder {
  private static final int PROBABILITY_BITS = 12;
  private static final int ONE = 1 << PROBABILITY_BITS;
  private static final int ADAPTATION_SHIFT = 4;
  private static final int PLAIN_BITS_MAX = 16;
  private static final long RANGE_MIN = 1L << 24;
  private static final long WORD_MASK = 0xFFFF_FFFFL;

  long range = WORD_MASK;

  /** Returns the probabilities of {@code count} decisions about which nothing is known yet. */
  static short[] probabilities(int count) {
    short[] probabilities = new short[count];
    Arrays.fill(probabilities, (short) (ONE / 2));
    return probabilities;
  }

  /** Returns whether the arguments of the {@code code} methods are meaningful. */
  final boolean writing() {
    return this instanceof Writer;
  }

  /** Codes a decision with the probability at {@code context}, and adapts that probability. */
  final boolean code(short[] probabilities, int context, boolean decision)
      throws MalformedRowsException {
    int ofFalse = probabilities[context];
    boolean result = divide((range >>> PROBABILITY_BITS) * ofFalse, decision);
    int step = result ? -(ofFalse >> ADAPTATION_SHIFT) : (ONE - ofFalse) >> ADAPTATION_SHIFT;
    probabilities[context] = (short) (ofFalse + step);
    normalize();
    return result;
  }

  /** Codes a symbol below the length of {@code tree}, a power of two, one decision per bit. */
  final int codeSymbol(short[] tree, int symbol) throws MalformedRowsException {
    int node = 1;
    for (int bit = tree.length >> 1; bit > 0; bit >>= 1) {
      node = 2 * node + (code(tree, node, (symbol & bit) != 0) ? 1 : 0);
    }
    return node - tree.length;
  }

  /** Codes the lowest {@code count} bits of {@code bits} at one bit each. */
  final long codePlain(long bits, int count) throws MalformedRowsException {
    long result = 0;
    for (int left = count; left > 0; ) {
      int now = Math.min(left, PLAIN_BITS_MAX);
      left -= now;
      range >>>= now;
      long mask = (1L << now) - 1;
      result = (result << now) | select((bits >>> left) & mask, mask);
      normalize();
    }
    return result;
  }

  private void normalize() throws MalformedRowsException {
    while (range < RANGE_MIN) {
      range <<= Byte.SIZE;
      shift();
    }
  }

  /** Narrows the interval to the part below {@code bound} for false, or to the rest for true. */
  abstract boolean divide(long bound, boolean decision);

  /** Moves the interval up by {@code slot} times its width. */
  abstract long select(long slot, long slotMax) throws MalformedRowsException;

  /** Moves on by one byte. */
  abstract void shift() throws MalformedRowsException;

  /** Produces the bytes. */
  static final class Writer extends RangeCoder {
    private byte[] bytes = new byte[256];
    private int length;
    private long low;

    @Override
    boolean divide(long bound, boolean decision) {
      if (decision) {
        raise(bound);
      }
      range = decision ? range - bound : bound;
      return decision;
    }

    @Override
    long select(long slot, long slotMax) {
      raise(slot * range);
      return slot;
    }

    private void raise(long amount) {
      low += amount;
      if (low > WORD_MASK) {
        low &= WORD_MASK;
        int carryAt = length - 1;
        while (++bytes[carryAt] == 0) {
          carryAt--;
        }
      }
    }

    @Override
    void shift() {
      if (length == bytes.length) {
        bytes = Arrays.copyOf(bytes, 2 * length);
      }
      bytes[length++] = (byte) (low >>> 24);
      low = (low << Byte.SIZE) & WORD_MASK;
    }

    /** Ends with the one byte that, followed by zeros, lies inside the interval. */
    byte[] finish() {
      raise(RANGE_MIN - 1);
      shift();
      return Arrays.copyOf(bytes, length);
    }
  }

  /** Consumes the bytes. */
  static final class Reader extends RangeCoder {
    /** The zeros that the writer omits at the end. */
    private static final int PADDING_BYTES = 3;

    private final byte[] bytes;
    private int position;

    /** The distance of the encoded number from the lower end of the interval. */
    private long offset;

    Reader(byte[] bytes) throws MalformedRowsException {
      this.bytes = bytes;
      for (int i = 0; i < Integer.BYTES; i++) {
        shift();
      }
    }

    @Override
    boolean divide(long bound, boolean ignored) {
      boolean decision = offset >= bound;
      if (decision) {
        offset -= bound;
      }
      range = decision ? range - bound : bound;
      return decision;
    }

    @Override
    long select(long ignored, long slotMax) throws MalformedRowsException {
      long slot = offset / range;
      if (slot > slotMax) {
        throw new MalformedRowsException("a number is outside its range");
      }
      offset -= slot * range;
      return slot;
    }

    @Override
    void shift() throws MalformedRowsException {
      if (position == bytes.length + PADDING_BYTES) {
        throw new MalformedRowsException("it ends too early");
      }
      int next = position < bytes.length ? bytes[position] & 0xFF : 0;
      offset = ((offset << Byte.SIZE) | next) & WORD_MASK;
      position++;
    }

    void finish() throws MalformedRowsException {
      if (position != bytes.length + PADDING_BYTES) {
        throw new MalformedRowsException("bytes follow its end");
      }
    }
  }
}

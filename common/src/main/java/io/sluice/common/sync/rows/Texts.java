package io.sluice.common.sync.rows;

import java.util.Arrays;

/**
 * Codes byte strings of one kind. A short string that occurred recently is sent as its slot in a
 * cache. Any other is sent as the bytes that follow its common prefix with the previous one.
 */
final class Texts {
  static final byte[] EMPTY = {};

  private static final int SLOTS = 256;

  /** Longer strings are not cached, and only this much of them serves as a prefix. */
  private static final int RETAINED_BYTES_MAX = 128;

  private final byte[][] cache = new byte[SLOTS][];
  private final short[] cached = RangeCoder.probabilities(1);
  private final short[] sameSlot = RangeCoder.probabilities(1);
  private final short[] slots = RangeCoder.probabilities(SLOTS);
  private final short[] bytes = RangeCoder.probabilities(1 << Byte.SIZE);
  private final Residuals lengths = new Residuals();
  private byte[] previous = EMPTY;

  /** Returns the slot that {@code text} has if it is cached. */
  static int slotOf(byte[] text) {
    return Arrays.hashCode(text) & (SLOTS - 1);
  }

  /** Codes a string of at most {@code lengthMax} bytes. The caller must not modify the result. */
  byte[] code(RangeCoder coder, byte[] text, int expectedSlot, long lengthMax)
      throws MalformedRowsException {
    int slot = slotOf(text);
    byte[] result;
    if (coder.code(cached, 0, Arrays.equals(cache[slot], text))) {
      boolean expected = coder.code(sameSlot, 0, slot == expectedSlot);
      result = cache[expected ? expectedSlot : coder.codeSymbol(slots, slot)];
      if (result == null) {
        throw new MalformedRowsException("it refers to a text that was not sent");
      }
    } else {
      result = codeLiteral(coder, text, lengthMax);
    }
    if (result.length <= RETAINED_BYTES_MAX) {
      cache[slotOf(result)] = result;
      previous = result;
    } else {
      previous = Arrays.copyOf(result, RETAINED_BYTES_MAX);
    }
    return result;
  }

  private byte[] codeLiteral(RangeCoder coder, byte[] text, long lengthMax)
      throws MalformedRowsException {
    int length = lengths.codeCount(coder, text.length, previous.length, lengthMax);
    int prefixMax = Math.min(length, previous.length);
    int mismatch = Arrays.mismatch(text, previous);
    int prefix = lengths.codeCount(coder, mismatch < 0 ? length : mismatch, prefixMax, prefixMax);
    byte[] result = Arrays.copyOf(previous, length);
    for (int i = prefix; i < length; i++) {
      result[i] = (byte) coder.codeSymbol(bytes, coder.writing() ? text[i] : 0);
    }
    return result;
  }
}

package io.sluice.storage.tsfile.read;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Decodes GORILLA, the encoding of most fractions, into an array at once: the library does it bit
 * by bit.
 *
 * <p>The first value stands as it is. Each further one is told by how its bits differ from those of
 * the one before: {@code 0} not at all; {@code 11}, then the number of equal bits before the first
 * difference, the number of bits from there to the last difference less one, and these bits; {@code
 * 10} and these bits, when they are at the same place as the last ones told. Most significant bit
 * first.
 */
final class GorillaPages {
  private static final VarHandle EIGHT_BYTES =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  /** Bytes that may be read behind the last bit. */
  private static final int SPARE_BYTES = 3 * Long.BYTES;

  private static final int VALUE_BYTES_MAX = 10;

  private GorillaPages() {}

  /**
   * Fills a non-empty array with the bits of values, and returns it. Other columns may follow in
   * the buffer.
   *
   * @param size bits of a value, 64 or 32
   * @throws RuntimeException when the bytes are not as many values
   */
  static long[] decode(ByteBuffer bytes, long[] values, int size) {
    int count = values.length;
    int start = bytes.position();
    int length = (int) Math.min(bytes.remaining(), (long) count * VALUE_BYTES_MAX + 1);
    byte[] packed = new byte[length + SPARE_BYTES];
    bytes.get(packed, 0, length);
    int numberBits = size == Long.SIZE ? 6 : 5;
    long value = bits(packed, 0) >>> (Long.SIZE - size);
    int at = size;
    int width = 0;
    int equalBehind = 0;

    values[0] = value;
    for (int i = 1; i < count; i++) {
      long next = (long) EIGHT_BYTES.get(packed, at >>> 3) << (at & 7);
      if (next >= 0) {
        at++;
      } else {
        at += 2;
        if (next << 1 < 0) {
          int numbers = (int) (next << 2 >>> (Long.SIZE - 2 * numberBits));
          at += 2 * numberBits;
          width = (numbers & (size - 1)) + 1;
          equalBehind = size - width - (numbers >>> numberBits);
        }
        if (width == 0 || equalBehind < 0) {
          throw new IllegalStateException("a difference of " + width + " bits at the wrong place");
        }
        value ^= bits(packed, at) >>> (Long.SIZE - width) << equalBehind;
        at += width;
      }
      values[i] = value;
    }
    if (at > length * Byte.SIZE) {
      throw new IllegalStateException(length + " bytes are not " + count + " values");
    }
    // The encoder always writes the byte that the next bit would go into.
    bytes.position(start + Math.min(length, at / Byte.SIZE + 1));
    return values;
  }

  /** The next 64 bits. */
  private static long bits(byte[] packed, int at) {
    int index = at >>> 3;
    int shift = at & 7;
    long last = (packed[index + Long.BYTES] & 0xFF) >>> (Byte.SIZE - shift);
    return (long) EIGHT_BYTES.get(packed, index) << shift | last;
  }
}

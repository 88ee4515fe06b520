package io.sluice.storage.tsfile.read;

import java.nio.ByteBuffer;
import java.util.BitSet;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;

/**
 * Decodes TS_2DIFF, the encoding of every page's time stamps, into an array at once: the library
 * does it value by value, and allocates what a block's header says before looking how much there
 * is.
 *
 * <p>A page is a sequence of blocks. A block: int32 number of differences, int32 bits of each, the
 * smallest difference and the first value (int64 or int32, as the type is), then the differences
 * less the smallest, packed, most significant bit first, padded to a byte. All big-endian;
 * arithmetic wraps.
 */
final class TwoDiffPages {
  private TwoDiffPages() {}

  /**
   * Fills {@code values}.
   *
   * @throws RuntimeException when the bytes are not as many values
   */
  static void decode(ByteBuffer bytes, long[] values) {
    decode(bytes, Long.SIZE, values);
  }

  /** As {@link #decode(ByteBuffer, long[])}. */
  static void decode(ByteBuffer bytes, int[] values, PageArrays arrays) {
    long[] wide = arrays.scratch(values.length);
    decode(bytes, Integer.SIZE, wide);
    for (int i = 0; i < wide.length; i++) {
      values[i] = (int) wide[i];
    }
  }

  private static void decode(ByteBuffer bytes, int bits, long[] values) {
    for (int at = 0; at < values.length; ) {
      at = decodeBlock(bytes, bits, values, at);
    }
  }

  /** Decodes a block of 32-bit or 64-bit values, and returns the position after its last value. */
  private static int decodeBlock(ByteBuffer bytes, int bits, long[] values, int at) {
    int differences = bytes.getInt();
    int width = bytes.getInt();
    long smallest = bits == Long.SIZE ? bytes.getLong() : bytes.getInt();
    values[at] = bits == Long.SIZE ? bytes.getLong() : bytes.getInt();
    checkBlock(differences, width, bits, values.length - at, bytes.remaining());
    int end = at + 1 + differences;
    if (width == 0) {
      addConstant(smallest, values, at + 1, end);
    } else if (width == Byte.SIZE / 2 || width == Byte.SIZE || width == Short.SIZE) {
      byte[] packed = new byte[packedBytes(differences, width)];
      bytes.get(packed);
      addAligned(packed, width, smallest, values, at + 1, end);
    } else {
      addPacked(bytes, width, smallest, values, at + 1, end);
      bytes.position(bytes.position() + packedBytes(differences, width));
    }
    return end;
  }

  private static void addConstant(long difference, long[] values, int from, int to) {
    long value = values[from - 1];
    for (int i = from; i < to; i++) {
      value += difference;
      values[i] = value;
    }
  }

  /** Handles the usual widths of compact files, which need no state between two values. */
  private static void addAligned(
      byte[] packed, int width, long smallest, long[] values, int from, int to) {
    long value = values[from - 1];
    for (int i = 0; i < to - from; i++) {
      if (width == Byte.SIZE) {
        value += smallest + (packed[i] & 0xFF);
      } else if (width == Short.SIZE) {
        value += smallest + (((packed[2 * i] & 0xFF) << Byte.SIZE) | (packed[2 * i + 1] & 0xFF));
      } else {
        value += smallest + ((packed[i >> 1] >> ((~i & 1) << 2)) & 0xF);
      }
      values[from + i] = value;
    }
  }

  private static void addPacked(
      ByteBuffer bytes, int width, long smallest, long[] values, int from, int to) {
    long value = values[from - 1];
    long mask = -1L >>> (Long.SIZE - width);
    int index = bytes.position();
    long word = 0;
    int unreadBits = 0;
    for (int i = from; i < to; i++) {
      unreadBits -= width;
      long high = 0;
      if (unreadBits < 0) {
        // Two shifts, because a shift by 64 bits would have no effect.
        high = word << 1 << (-unreadBits - 1);
        word = wordAt(bytes, index);
        index += Long.BYTES;
        unreadBits += Long.SIZE;
      }
      value += smallest + ((high | word >>> unreadBits) & mask);
      values[i] = value;
    }
  }

  static boolean holdsDecimals(TSDataType type, TSEncoding encoding) {
    return encoding == TSEncoding.TS_2DIFF
        && (type == TSDataType.FLOAT || type == TSDataType.DOUBLE);
  }

  /**
   * Fills a {@code float[]} or {@code double[]} from a page that has the number of decimal places
   * and then the digits as integers. In place of that number, the two largest integers announce
   * bitmaps: first of the values that are divided, and then of those that are bit patterns.
   *
   * @param digits working space, as long as {@code values}
   */
  static void decodeDecimals(ByteBuffer bytes, Object values, long[] digits) {
    int places = ReadWriteForEncodingUtils.readUnsignedVarInt(bytes);
    BitSet undivided = new BitSet();
    BitSet patterns = new BitSet();
    if (places >= Integer.MAX_VALUE - 1) {
      int bitmapBytes = ReadWriteForEncodingUtils.readUnsignedVarInt(bytes) / Byte.SIZE + 1;
      undivided = BitSet.valueOf(IndexFields.take(bytes, bitmapBytes));
      undivided.flip(0, digits.length);
      if (places < Integer.MAX_VALUE) {
        patterns = BitSet.valueOf(IndexFields.take(bytes, bitmapBytes));
      }
      undivided.or(patterns);
      places = ReadWriteForEncodingUtils.readUnsignedVarInt(bytes);
    }
    double factor = Math.pow(10, Math.max(0, places));
    decode(bytes, values instanceof double[] ? Long.SIZE : Integer.SIZE, digits);
    if (patterns.nextClearBit(0) >= digits.length) {
      BitPatterns.toValues(digits, digits.length, values);
      return;
    }
    if (values instanceof double[] doubles) {
      divide(digits, factor, doubles);
    } else {
      divide(digits, factor, (float[]) values);
    }
    for (int i = undivided.nextSetBit(0);
        i >= 0 && i < digits.length;
        i = undivided.nextSetBit(i + 1)) {
      if (values instanceof double[] doubles) {
        doubles[i] = patterns.get(i) ? Double.longBitsToDouble(digits[i]) : (double) digits[i];
      } else {
        ((float[]) values)[i] =
            patterns.get(i) ? Float.intBitsToFloat((int) digits[i]) : (float) (int) digits[i];
      }
    }
  }

  /** The division has a loop of its own, so that it is compiled to vector instructions. */
  private static void divide(long[] digits, double factor, double[] values) {
    for (int i = 0; i < digits.length; i++) {
      values[i] = (double) digits[i];
    }
    for (int i = 0; i < digits.length; i++) {
      values[i] /= factor;
    }
  }

  private static void divide(long[] digits, double factor, float[] values) {
    for (int i = 0; i < digits.length; i++) {
      values[i] = (float) ((int) digits[i] / factor);
    }
  }

  private static void checkBlock(int differences, int width, int bits, int room, int remaining) {
    boolean fits =
        differences >= 0
            && differences < room
            && width >= 0
            && width <= bits
            && packedBytes(differences, width) <= remaining;
    if (!fits) {
      throw new IllegalStateException(differences + " differences of " + width + " bits");
    }
  }

  private static int packedBytes(int differences, int width) {
    return (int) (((long) differences * width + Byte.SIZE - 1) / Byte.SIZE);
  }

  /** Returns eight bytes, with zeros in place of those after the end of the buffer. */
  private static long wordAt(ByteBuffer bytes, int index) {
    if (index <= bytes.limit() - Long.BYTES) {
      return bytes.getLong(index);
    }
    long word = 0;
    for (int i = index; i < index + Long.BYTES; i++) {
      word = word << Byte.SIZE | (i < bytes.limit() ? bytes.get(i) & 0xFF : 0);
    }
    return word;
  }
}

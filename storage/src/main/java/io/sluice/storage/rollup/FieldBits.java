package io.sluice.storage.rollup;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Stores records of signed integers as bits, after one leading byte. Each field has the change of
 * its length since the previous record, and then its digits. A field that stays 0 takes one bit.
 */
final class FieldBits {
  private static final int FIELDS_MAX = 23;

  private FieldBits() {}

  private static long zigzag(long value) {
    return (value << 1) ^ (value >> (Long.SIZE - 1));
  }

  private static long signed(long zigzag) {
    return (zigzag >>> 1) ^ -(zigzag & 1);
  }

  private static int lengthOf(long value) {
    return Long.SIZE - Long.numberOfLeadingZeros(value);
  }

  /** Not thread-safe. */
  static final class Writer {
    private final int[] lengths = new int[FIELDS_MAX];
    private long[] words = new long[4];
    private int position;
    private int field;

    Writer(byte leading) {
      append(Byte.toUnsignedLong(leading), Byte.SIZE);
    }

    void beginRecord() {
      field = 0;
    }

    void write(long value) {
      long digits = zigzag(value);
      int length = lengthOf(digits);
      long change = zigzag((long) length - lengths[field]) + 1;
      lengths[field++] = length;
      append(change, 2 * lengthOf(change) - 1);
      if (length > 1) {
        append(digits, length - 1);
      }
    }

    /** Appends the lowest bits of a value, at least one. */
    private void append(long value, int width) {
      int word = position / Long.SIZE;
      if (word + 1 == words.length) {
        words = Arrays.copyOf(words, 2 * words.length);
      }
      long bits = value << (Long.SIZE - width);
      int used = position % Long.SIZE;
      words[word] |= bits >>> used;
      words[word + 1] = bits << 1 << (Long.SIZE - 1 - used);
      position += width;
    }

    int size() {
      return (position + Byte.SIZE - 1) / Byte.SIZE;
    }

    byte[] toBytes() {
      ByteBuffer bytes = ByteBuffer.allocate(words.length * Long.BYTES);
      bytes.asLongBuffer().put(words);
      return Arrays.copyOf(bytes.array(), size());
    }
  }

  /** Not thread-safe. */
  static final class Reader {
    private final int[] lengths = new int[FIELDS_MAX];
    private final long[] words;
    private int position = Byte.SIZE;
    private int field;

    Reader(byte[] bytes) {
      words = new long[bytes.length / Long.BYTES + 2];
      ByteBuffer.wrap(Arrays.copyOf(bytes, words.length * Long.BYTES)).asLongBuffer().get(words);
    }

    /** Begins the next record, and returns false if only padding is left. */
    boolean nextRecord() {
      field = 0;
      return peek() != 0;
    }

    long read() {
      long bits = peek();
      int width = 2 * Long.numberOfLeadingZeros(bits) + 1;
      position += width;
      int length = lengths[field] + (int) signed((bits >>> (Long.SIZE - width)) - 1);
      lengths[field++] = length;
      if (length == 0) {
        return 0;
      }
      long digits = (Long.MIN_VALUE | (peek() >>> 1)) >>> (Long.SIZE - length);
      position += length - 1;
      return signed(digits);
    }

    private long peek() {
      int word = position >>> 6;
      int used = position & (Long.SIZE - 1);
      return (words[word] << used) | (words[word + 1] >>> 1 >>> (Long.SIZE - 1 - used));
    }
  }
}

package io.sluice.storage.tsfile.write;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** A growing array that is written bit by bit, the most significant first. Not thread-safe. */
final class PageBytes {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private byte[] bytes = new byte[256];
  private int length;

  /** Holds the bits that do not fill a word yet, aligned to the left. */
  private long word;

  private int wordBits;

  /** Appends a value that has no bits set beyond the lowest {@code width}, from 1 to 64. */
  void bits(long value, int width) {
    int free = Long.SIZE - wordBits;
    if (width < free) {
      word |= value << (free - width);
      wordBits += width;
    } else {
      wordBits = width - free;
      store(word | (value >>> wordBits));
      length += Long.BYTES;
      word = wordBits == 0 ? 0 : value << (Long.SIZE - wordBits);
    }
  }

  /** Appends the values {@code [from, to)}, each minus {@code offset}, between byte boundaries. */
  void pack(long[] values, int from, int to, long offset, int width) {
    align();
    if (width > Long.SIZE - Byte.SIZE) {
      for (int i = from; i < to; i++) {
        bits(values[i] - offset, width);
      }
      align();
      return;
    }
    reserve((to - from) * width / Byte.SIZE + 1);
    byte[] target = bytes;
    int at = length;
    long pending = 0;
    int pendingBits = 0;
    for (int i = from; i < to; i++) {
      pending = (pending << width) | (values[i] - offset);
      for (pendingBits += width; pendingBits >= Byte.SIZE; pendingBits -= Byte.SIZE) {
        target[at++] = (byte) (pending >>> (pendingBits - Byte.SIZE));
      }
    }
    if (pendingBits > 0) {
      target[at++] = (byte) (pending << (Byte.SIZE - pendingBits));
    }
    length = at;
  }

  private void store(long full) {
    reserve(Long.BYTES);
    LONGS.set(bytes, length, full);
  }

  private void reserve(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, Math.addExact(length, more)));
    }
  }

  /** Fills the current byte with zeros. */
  void align() {
    store(word);
    length += (wordBits + Byte.SIZE - 1) / Byte.SIZE;
    word = 0;
    wordBits = 0;
  }

  void unsignedVarInt(int value) {
    int rest = value;
    for (; (rest & ~0x7F) != 0; rest >>>= 7) {
      bits((rest & 0x7F) | 0x80, Byte.SIZE);
    }
    bits(rest, Byte.SIZE);
  }

  /** Appends a length in zigzag form, and then the bytes. */
  void text(byte[] text) {
    unsignedVarInt(text.length << 1);
    append(text, text.length);
  }

  /** Appends the first bytes of an array, from the next byte boundary on. */
  void append(byte[] source, int count) {
    align();
    reserve(count);
    System.arraycopy(source, 0, bytes, length, count);
    length += count;
  }

  /** Appends the length of another array, and then its content. */
  void appendWithLength(PageBytes other) {
    unsignedVarInt(other.length());
    append(other.array(), other.length());
  }

  /** Aligns to a byte, and returns the number of bytes. */
  int length() {
    align();
    return length;
  }

  /** Returns the array, which is valid up to {@link #length}. */
  byte[] array() {
    align();
    return bytes;
  }
}

package io.sluice.storage.rollup;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The variable-length fields of a rollup. */
final class Varints {
  private Varints() {}

  static void write(ByteArrayOutputStream out, long unsigned) {
    long rest = unsigned;
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      out.write((int) rest | 0x80);
    }
    out.write((int) rest);
  }

  static long read(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  static int readInt(ByteBuffer in) {
    return Math.toIntExact(read(in));
  }

  static void writeBytes(ByteArrayOutputStream out, byte[] bytes) {
    write(out, bytes.length);
    out.writeBytes(bytes);
  }

  static byte[] readBytes(ByteBuffer in) {
    byte[] bytes = new byte[readInt(in)];
    in.get(bytes);
    return bytes;
  }

  static void writeText(ByteArrayOutputStream out, String text) {
    writeBytes(out, text.getBytes(StandardCharsets.UTF_8));
  }

  static String readText(ByteBuffer in) {
    return new String(readBytes(in), StandardCharsets.UTF_8);
  }
}

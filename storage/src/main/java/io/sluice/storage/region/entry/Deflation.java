package io.sluice.storage.region.entry;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Compresses the content of log entries: an int32 with the plain length, and a zlib stream. */
final class Deflation {
  private static final int INFLATED_BYTES_MAX = 256 << 20;

  private Deflation() {}

  static byte[] deflate(byte[] body) {
    Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    try {
      deflater.setInput(body);
      deflater.finish();
      ByteArrayOutputStream out = new ByteArrayOutputStream(body.length / 4 + 64);
      out.writeBytes(ByteBuffer.allocate(4).putInt(body.length).array());
      byte[] buffer = new byte[Math.min(body.length, 1 << 16)];
      while (!deflater.finished()) {
        out.write(buffer, 0, deflater.deflate(buffer));
      }
      return out.toByteArray();
    } finally {
      deflater.end();
    }
  }

  static ByteBuffer inflate(ByteBuffer body) throws DataFormatException, CorruptLogEntryException {
    int length = body.getInt();
    if (length < 0 || length > INFLATED_BYTES_MAX) {
      throw new CorruptLogEntryException("log entry of " + length + " bytes when inflated");
    }
    Inflater inflater = new Inflater();
    try {
      inflater.setInput(body);
      byte[] plain = new byte[length];
      int done = 0;
      while (done < length) {
        int count = inflater.inflate(plain, done, length - done);
        if (count == 0) {
          throw new CorruptLogEntryException("deflated log entry ends early");
        }
        done += count;
      }
      return ByteBuffer.wrap(plain);
    } finally {
      inflater.end();
    }
  }
}

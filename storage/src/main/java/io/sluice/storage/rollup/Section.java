package io.sluice.storage.rollup;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The place of some bytes in a rollup. A checksum follows them. */
record Section(long offset, int length) {
  /** Returns the offset after the checksum. */
  long end() {
    return offset + length + Integer.BYTES;
  }

  /** The checksum also covers the place, so bytes of another section or rollup do not pass. */
  int checksum(long rollupId, byte[] bytes) {
    var crc = new CRC32C();
    crc.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(rollupId).putLong(offset).flip());
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }

  ByteBuffer read(RandomAccessFile file, long rollupId) throws IOException {
    byte[] bytes = new byte[length + Integer.BYTES];
    file.seek(offset);
    file.readFully(bytes);
    if (ByteBuffer.wrap(bytes).getInt(length) != checksum(rollupId, bytes)) {
      throw new IOException("the bytes at offset " + offset + " do not match their checksum");
    }
    return ByteBuffer.wrap(bytes, 0, length);
  }
}

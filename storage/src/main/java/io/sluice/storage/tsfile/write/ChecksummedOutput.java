package io.sluice.storage.tsfile.write;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.apache.tsfile.write.writer.TsFileOutput;

/**
 * The library's output for a new TsFile: an append-only file whose checksum is computed while it is
 * written. Not thread-safe.
 */
final class ChecksummedOutput implements TsFileOutput {
  /** Enough for a file of a few rows; nodes with many regions write mostly such files. */
  private static final int BUFFER_BYTES_FIRST = 8 << 10;

  private static final int BUFFER_BYTES_MAX = 256 << 10;

  /** Chunks of this size are worth a direct buffer, which saves two copies in memory. */
  private static final int DIRECT_COPY_BYTES_MIN = 32 << 10;

  /** So many of the last bytes stay in the buffer for {@link #takeBack}. */
  private static final int TAIL_BYTES = 4 << 10;

  private final FileChannel channel;
  private ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES_FIRST);
  private final CRC32C crc = new CRC32C();
  private final OutputStream stream = new Stream();
  private long position;

  /** Creates {@code file}, which must not exist. */
  ChecksummedOutput(Path file) throws IOException {
    channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
  }

  @Override
  public void write(byte[] bytes) throws IOException {
    write(bytes, 0, bytes.length);
  }

  @Override
  public void write(byte b) throws IOException {
    if (!buffer.hasRemaining()) {
      makeRoom();
    }
    buffer.put(b);
    position++;
  }

  @Override
  public void write(ByteBuffer bytes) throws IOException {
    position += bytes.remaining();
    while (bytes.hasRemaining()) {
      if (!buffer.hasRemaining()) {
        makeRoom();
      }
      int length = Math.min(bytes.remaining(), buffer.remaining());
      buffer.put(buffer.position(), bytes, bytes.position(), length);
      buffer.position(buffer.position() + length);
      bytes.position(bytes.position() + length);
    }
  }

  private void write(byte[] bytes, int from, int length) throws IOException {
    write(ByteBuffer.wrap(bytes, from, length));
  }

  /** Appends bytes that {@code source} reads straight into this output's buffer. */
  void copy(NewTsFile.Pages source, int lengthBytes) throws IOException {
    if (lengthBytes >= DIRECT_COPY_BYTES_MIN && !buffer.isDirect()) {
      buffer = ByteBuffer.allocateDirect(BUFFER_BYTES_MAX).put(buffer.flip());
    }
    int copied = 0;
    while (copied < lengthBytes) {
      if (!buffer.hasRemaining()) {
        makeRoom();
      }
      int length = Math.min(lengthBytes - copied, buffer.remaining());
      source.read(copied, buffer.slice(buffer.position(), length));
      buffer.position(buffer.position() + length);
      copied += length;
    }
    position += lengthBytes;
  }

  private void makeRoom() throws IOException {
    if (buffer.capacity() < BUFFER_BYTES_MAX) {
      buffer = ByteBuffer.allocate(BUFFER_BYTES_MAX).put(buffer.flip());
    } else {
      drain(buffer.position() - TAIL_BYTES);
    }
  }

  private void drain(int length) throws IOException {
    ByteBuffer bytes = buffer.slice(0, length);
    crc.update(bytes.duplicate());
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
    buffer.flip().position(length).compact();
  }

  /** Removes a few bytes from the end, and returns them. */
  ByteBuffer takeBack(int length) {
    byte[] bytes = new byte[length];
    buffer.position(buffer.position() - length).get(buffer.position(), bytes);
    position -= length;
    return ByteBuffer.wrap(bytes);
  }

  /** Writes the rest of the buffer, which {@link #sync} then makes durable. */
  void finish() throws IOException {
    drain(buffer.position());
  }

  @Override
  public long getPosition() {
    return position;
  }

  /** CRC32C of everything written; complete after {@link #finish}. */
  int crc32c() {
    return (int) crc.getValue();
  }

  @Override
  public OutputStream wrapAsStream() {
    return stream;
  }

  /** Does nothing: the buffer goes out when it is full, and at the file's end. */
  @Override
  public void flush() {}

  @Override
  public void truncate(long size) {
    throw new UnsupportedOperationException("a checksummed file only grows");
  }

  /** Does nothing, because the end of the file may still change. */
  @Override
  public void force() {}

  /** Does nothing: the library calls it before the file is durable. */
  @Override
  public void close() {}

  void sync() throws IOException {
    channel.force(true);
  }

  /** Closes the file. */
  void release() throws IOException {
    channel.close();
  }

  private final class Stream extends OutputStream {
    @Override
    public void write(int b) throws IOException {
      ChecksummedOutput.this.write((byte) b);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      ChecksummedOutput.this.write(bytes, from, length);
    }
  }
}

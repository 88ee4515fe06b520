package io.sluice.cli.dump;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.tsfile.write.writer.TsFileOutput;

/** Lets the TsFile library write to a stream, which it leaves open. Not thread-safe. */
final class StreamOutput extends OutputStream implements TsFileOutput {
  private static final int BUFFER_BYTES = 64 << 10;

  private final OutputStream stream;
  private long position;

  StreamOutput(OutputStream stream) {
    this.stream = new BufferedOutputStream(stream, BUFFER_BYTES);
  }

  @Override
  public void write(int value) throws IOException {
    stream.write(value);
    position++;
  }

  @Override
  public void write(byte value) throws IOException {
    write((int) value);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    stream.write(bytes, offset, length);
    position += length;
  }

  @Override
  public void write(ByteBuffer bytes) throws IOException {
    byte[] copy = new byte[bytes.remaining()];
    bytes.get(copy);
    write(copy);
  }

  @Override
  public long getPosition() {
    return position;
  }

  @Override
  public OutputStream wrapAsStream() {
    return this;
  }

  @Override
  public void truncate(long size) {
    throw new UnsupportedOperationException("a stream cannot be truncated");
  }

  /** Hands over all bytes; the library calls it at the end of the file. */
  @Override
  public void force() throws IOException {
    stream.flush();
  }
}

package io.sluice.storage.tsfile.read;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import org.apache.tsfile.read.reader.TsFileInput;

/** An open file as the library's metadata reader wants it. Does not close the channel. */
final class ChannelInput implements TsFileInput, ReadableByteChannel {
  private final OpenTsFile file;
  private final FileChannel channel;

  ChannelInput(OpenTsFile file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  @Override
  public long size() throws IOException {
    return channel.size();
  }

  @Override
  public long position() throws IOException {
    return channel.position();
  }

  @Override
  public TsFileInput position(long newPosition) throws IOException {
    channel.position(newPosition);
    return this;
  }

  @Override
  public int read(ByteBuffer bytes) throws IOException {
    file.verify(channel.position(), bytes.remaining());
    return channel.read(bytes);
  }

  @Override
  public int read(ByteBuffer bytes, long position) throws IOException {
    file.verify(position, bytes.remaining());
    int sum = 0;
    while (bytes.hasRemaining()) {
      int read = channel.read(bytes, position + sum);
      if (read < 0) {
        return sum == 0 ? -1 : sum;
      }
      sum += read;
    }
    return sum;
  }

  @Override
  public InputStream wrapAsInputStream() {
    return Channels.newInputStream(this);
  }

  @Override
  public boolean isOpen() {
    return channel.isOpen();
  }

  @Override
  public void close() {
    // The owner of the channel closes it.
  }

  @Override
  public String getFilePath() {
    return file.path().toString();
  }
}

package io.sluice.crash.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** A file of the recorded folder: executes each operation and reports it to the recorder. */
final class RecordingChannel extends FileChannel {
  private static final int COPY_BYTES = 1 << 16;

  private final FileChannel file;
  private final String name;
  private final boolean appends;
  private final int handle;
  private final Recorder recorder;

  RecordingChannel(FileChannel file, String name, boolean appends, int handle, Recorder recorder) {
    this.file = file;
    this.name = name;
    this.appends = appends;
    this.handle = handle;
    this.recorder = recorder;
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    FileFault.before("write", name, true);
    synchronized (recorder) {
      long offset = appends ? file.size() : file.position();
      ByteBuffer view = from.duplicate();
      int written = file.write(from);
      record(offset, view, written);
      return written;
    }
  }

  @Override
  public int write(ByteBuffer from, long offset) throws IOException {
    FileFault.before("write", name, true);
    synchronized (recorder) {
      ByteBuffer view = from.duplicate();
      int written = file.write(from, offset);
      record(offset, view, written);
      return written;
    }
  }

  private void record(long offset, ByteBuffer view, int written) {
    byte[] bytes = new byte[written];
    view.get(bytes);
    recorder.add(() -> new DiskEvent.Written(handle, offset, bytes));
  }

  @Override
  public long write(ByteBuffer[] from, int first, int count) throws IOException {
    long written = 0;
    for (int i = first; i < first + count; i++) {
      while (from[i].hasRemaining()) {
        written += write(from[i]);
      }
    }
    return written;
  }

  @Override
  public FileChannel truncate(long lengthBytes) throws IOException {
    synchronized (recorder) {
      if (lengthBytes < file.size()) {
        FileFault.before("truncate", name, false);
        recorder.add(() -> new DiskEvent.Truncated(handle, lengthBytes));
      }
      file.truncate(lengthBytes);
      return this;
    }
  }

  /**
   * Runs without the lock, since other threads may write during an fsync, which does not cover
   * their writes.
   */
  @Override
  public void force(boolean metadata) throws IOException {
    FileFault.before("sync", name, true);
    int begunAt = recorder.count();
    file.force(metadata);
    recorder.add(() -> new DiskEvent.Synced(handle, begunAt));
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long offset, long count) throws IOException {
    long done = 0;
    while (done < count) {
      ByteBuffer part = ByteBuffer.allocate((int) Math.min(COPY_BYTES, count - done));
      if (source.read(part) <= 0) {
        break;
      }
      part.flip();
      while (part.hasRemaining()) {
        done += write(part, offset + done);
      }
    }
    return done;
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long offset, long lengthBytes) throws IOException {
    if (mode != MapMode.READ_ONLY) {
      throw new UnsupportedOperationException("writes to a mapped file are not recorded");
    }
    return file.map(mode, offset, lengthBytes);
  }

  // ---------------------------------------------------------------- changes nothing

  @Override
  public int read(ByteBuffer into) throws IOException {
    return file.read(into);
  }

  @Override
  public long read(ByteBuffer[] into, int first, int count) throws IOException {
    return file.read(into, first, count);
  }

  @Override
  public int read(ByteBuffer into, long offset) throws IOException {
    return file.read(into, offset);
  }

  @Override
  public long position() throws IOException {
    return file.position();
  }

  @Override
  public FileChannel position(long offset) throws IOException {
    file.position(offset);
    return this;
  }

  @Override
  public long size() throws IOException {
    return file.size();
  }

  @Override
  public long transferTo(long offset, long count, WritableByteChannel target) throws IOException {
    return file.transferTo(offset, count, target);
  }

  @Override
  public FileLock lock(long offset, long count, boolean shared) throws IOException {
    return file.lock(offset, count, shared);
  }

  @Override
  public FileLock tryLock(long offset, long count, boolean shared) throws IOException {
    return file.tryLock(offset, count, shared);
  }

  @Override
  protected void implCloseChannel() throws IOException {
    file.close();
  }
}

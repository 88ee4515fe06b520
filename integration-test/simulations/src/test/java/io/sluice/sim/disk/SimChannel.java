package io.sluice.sim.disk;

import io.sluice.common.file.PartialChannel;
import io.sluice.sim.disk.SimDisk.Access;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;

/** An open file or directory. */
final class SimChannel extends PartialChannel {
  private final SimDisk disk;
  private final SimPath path;
  private final SimInode inode;
  private long position;

  SimChannel(SimPath path, SimInode inode) {
    this.disk = path.disk();
    this.path = path;
    this.inode = inode;
  }

  private void before(Access access) throws IOException {
    if (!isOpen()) {
      throw new ClosedChannelException();
    }
    disk.before(access, path);
  }

  @Override
  public int read(ByteBuffer into, long from) throws IOException {
    before(Access.READ);
    return ((SimFile) inode).read(into, from);
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    int count = read(into, position);
    position += Math.max(0, count);
    return count;
  }

  @Override
  public int write(ByteBuffer from, long at) throws IOException {
    before(Access.CHANGE);
    return disk.write(path, (SimFile) inode, from, at);
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    int count = write(from, position);
    position += count;
    return count;
  }

  @Override
  public long write(ByteBuffer[] from, int first, int count) throws IOException {
    long before = position;
    for (int i = first; i < first + count; i++) {
      while (from[i].hasRemaining()) {
        write(from[i]);
      }
    }
    return position - before;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public FileChannel position(long to) {
    position = to;
    return this;
  }

  @Override
  public long size() {
    return inode.size();
  }

  @Override
  public FileChannel truncate(long size) throws IOException {
    if (size < inode.size()) {
      before(Access.CHANGE);
      disk.truncate((SimFile) inode, size);
    }
    position = Math.min(position, size);
    return this;
  }

  @Override
  public void force(boolean metadata) throws IOException {
    if (inode instanceof SimFile file) {
      force(file);
    } else {
      before(Access.SYNC);
    }
    disk.synced(inode);
  }

  private void force(SimFile file) throws IOException {
    try {
      before(Access.SYNC);
    } catch (IOException e) {
      if (path.getFileSystem().isOpen()) {
        file.forceFailed();
      }
      throw e;
    }
    file.force();
  }

  /** Always succeeds, because only one process uses a disk. */
  @Override
  public FileLock tryLock(long from, long size, boolean shared) {
    return new FileLock(this, from, size, shared) {
      @Override
      public boolean isValid() {
        return isOpen();
      }

      @Override
      public void release() {}
    };
  }

  @Override
  protected void implCloseChannel() {}
}

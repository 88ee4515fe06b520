package io.sluice.sim.disk;

import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;

/** Reports the free space of a {@link SimDisk}. */
final class SimFileStore extends FileStore {
  private final SimDisk disk;

  SimFileStore(SimDisk disk) {
    this.disk = disk;
  }

  @Override
  public long getUsableSpace() {
    return Math.min(disk.freeBytes(), disk.reportedFreeBytes);
  }

  @Override
  public long getUnallocatedSpace() {
    return disk.freeBytes();
  }

  @Override
  public long getTotalSpace() {
    return disk.reportedTotalBytes;
  }

  @Override
  public String name() {
    return "sim";
  }

  @Override
  public String type() {
    return "sim";
  }

  @Override
  public boolean isReadOnly() {
    return false;
  }

  @Override
  public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
    return false;
  }

  @Override
  public boolean supportsFileAttributeView(String name) {
    return false;
  }

  @Override
  public <V extends FileStoreAttributeView> V getFileStoreAttributeView(Class<V> type) {
    return null;
  }

  @Override
  public Object getAttribute(String attribute) {
    throw new UnsupportedOperationException();
  }
}

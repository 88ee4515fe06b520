package io.sluice.datanode.replication;

import io.sluice.common.file.DiskReserve;
import io.sluice.datanode.replication.core.DiskPlan;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** One of a node's data directories, which holds whole logs with their regions. Thread-safe. */
final class DataDisk {
  private final Path root;
  private final ReplicaFolders folders;
  private final DiskReserve reserve;
  private final int reserveBytes;
  private FolderLock lock;
  private FileStore store;
  private volatile boolean full;

  DataDisk(Path root, int reserveBytes) {
    this.root = root;
    this.reserveBytes = reserveBytes;
    this.folders = ReplicaFolders.in(root);
    this.reserve = new DiskReserve(root, reserveBytes);
  }

  /** Creates the directories, and keeps other processes away until {@link #close}. */
  synchronized void open() throws IOException {
    folders.make();
    lock = FolderLock.take(root);
    reserve.adjust();
  }

  Path root() {
    return root;
  }

  ReplicaFolders folders() {
    return folders;
  }

  DiskReserve reserve() {
    return reserve;
  }

  /** Holds failed replicas until their successors have caught up. */
  Path replaced() {
    return root.resolve("replaced");
  }

  /** Holds the copy of a log that is moving here from another disk. */
  Path moving() {
    return root.resolve("moving");
  }

  /** Returns the size and the free space; a disk that does not answer has none. */
  synchronized DiskPlan.Space space() {
    try {
      if (store == null) {
        store = Files.getFileStore(root);
      }
      return new DiskPlan.Space(store.getTotalSpace(), store.getUsableSpace());
    } catch (IOException unreadable) {
      return DiskPlan.Space.NONE;
    }
  }

  /** Returns whether the disk can store a file now. Blocks. */
  boolean works() {
    try {
      reserve.probe();
      return true;
    } catch (IOException failed) {
      return false;
    }
  }

  /** Returns whether the disk fails for another reason than a lack of space. Blocks. */
  boolean isBroken() {
    if (works()) {
      return false;
    }
    DiskPlan.Space space = space();
    return space.totalBytes() == 0 || space.freeBytes() >= reserveBytes;
  }

  boolean isFull() {
    return full;
  }

  void setFull(boolean now) {
    full = now;
  }

  synchronized void close() {
    if (lock != null) {
      lock.close();
    }
  }

  @Override
  public String toString() {
    return root.toString();
  }
}

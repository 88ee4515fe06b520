package io.sluice.datanode.replication;

import io.sluice.common.file.DiskReserve;
import io.sluice.datanode.replication.core.DiskPlan;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** One of a node's data directories, which holds whole logs with their regions. Thread-safe. */
final class DataDisk {
  private final Path root;
  private final ReplicaFolders folders;
  private final DiskReserve reserve;
  private final int reserveBytes;
  private FolderLock lock;
  private FileStore store;
  private volatile boolean full;
  private volatile boolean broken;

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

  /**
   * Returns whether the directory is still the one that was opened. Only {@link #open} creates the
   * file that shows it.
   */
  boolean isMounted() {
    return !Files.notExists(root.resolve(FolderLock.FILE));
  }

  /** Keeps files off the file system below an empty mount point. */
  void requireMounted() throws IOException {
    if (!isMounted()) {
      throw new IOException(root + " has disappeared. Mount its disk.");
    }
  }

  /** Returns the file system, unless it is missing. */
  synchronized Optional<FileStore> store() {
    try {
      requireMounted();
      if (store == null) {
        store = Files.getFileStore(root);
      }
      return Optional.of(store);
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the size and the free space; a disk that does not answer has none. */
  DiskPlan.Space space() {
    Optional<FileStore> mounted = store();
    try {
      return mounted.isEmpty()
          ? DiskPlan.Space.NONE
          : new DiskPlan.Space(mounted.get().getTotalSpace(), mounted.get().getUsableSpace(), 0);
    } catch (IOException unreadable) {
      return DiskPlan.Space.NONE;
    }
  }

  /** Throws the reason why the disk cannot store a file now. Blocks. */
  void probe() throws IOException {
    requireMounted();
    reserve.probe();
  }

  /** Returns whether the disk can store a file now. Blocks. */
  boolean works() {
    try {
      probe();
      return true;
    } catch (IOException failed) {
      return false;
    }
  }

  /** Finds out whether the disk fails for another reason than a lack of space. Blocks. */
  void examine() {
    boolean works = works();
    DiskPlan.Space space = space();
    broken = !works && (space.totalBytes() == 0 || space.freeBytes() >= reserveBytes);
  }

  /** Returns whether the disk is mounted and has passed its latest examination. */
  boolean isUsable() {
    return !broken && isMounted();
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

package io.sluice.sim.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

/** One machine's disk: a tree of directories and files with a limited capacity. Not thread-safe. */
public final class SimDisk {
  /** A name takes space too, so that a full disk cannot create files. */
  private static final int NAME_BYTES = 32;

  private final SimDirectory root = new SimDirectory();
  private final boolean syncsNames;
  private final Hook hook;

  /** The changes of names that a crash may undo, oldest first. Each list is atomic. */
  private final List<List<NameChange>> unsynced = new ArrayList<>();

  private SimFileSystem mount = new SimFileSystem(this);
  private long capacityBytes = Long.MAX_VALUE;
  private long usedBytes;
  long reportedTotalBytes = Long.MAX_VALUE;
  long reportedFreeBytes = Long.MAX_VALUE;

  /** What an operation does to the disk. */
  public enum Access {
    READ,
    CHANGE,
    SYNC
  }

  /** Runs before each operation, except those that only ask for attributes. */
  @FunctionalInterface
  public interface Hook {
    /** If it throws, the operation has no effect. */
    void before(Access access, Path path) throws IOException;
  }

  /** A name in a directory that got another target; null stands for none. */
  record NameChange(SimDirectory directory, String name, SimInode before, SimInode after) {
    NameChange(SimDirectory directory, String name, SimInode after) {
      this(directory, name, directory.entries.get(name), after);
    }

    boolean touches(NameChange other) {
      return directory == other.directory && name.equals(other.name);
    }
  }

  /**
   * Creates an empty disk.
   *
   * @param syncsNames whether the sync of a file or directory also makes its names durable, as on
   *     Linux
   */
  public SimDisk(boolean syncsNames, Hook hook) {
    this.syncsNames = syncsNames;
    this.hook = hook;
  }

  /** Returns the root directory. */
  public Path folder() {
    return mount.getPath("/");
  }

  /** Returns the file at a path. It remains usable after the name is deleted. */
  public static SimFile file(Path path) {
    SimPath simulated = (SimPath) path;
    return (SimFile) Objects.requireNonNull(simulated.disk().find(simulated), path::toString);
  }

  /** Makes all existing paths and channels fail, as when their process has ended. */
  public void remount() {
    mount = new SimFileSystem(this);
  }

  public long freeBytes() {
    return Math.max(0, capacityBytes - usedBytes);
  }

  /** Lets another program take all space but these bytes. */
  public void fill(long leftBytes) {
    capacityBytes = usedBytes + leftBytes;
  }

  /** Makes the disk report this size and at most this free space, without limiting writes. */
  public void report(long totalBytes, long freeBytes) {
    reportedTotalBytes = totalBytes;
    reportedFreeBytes = freeBytes;
  }

  /** Ends the effect of {@link #fill}. */
  public void free() {
    capacityBytes = Long.MAX_VALUE;
  }

  /** Exchanges two directories below the root durably, as by mounting another disk. */
  public void exchange(String one, String other) {
    SimInode first = root.entries.getOrDefault(one, new SimDirectory());
    root.entries.put(one, root.entries.getOrDefault(other, new SimDirectory()));
    root.entries.put(other, first);
    synced(root);
  }

  /**
   * Simulates a power failure, in which changes that were not synced may be lost.
   *
   * @return whether bytes or names were lost
   */
  public boolean crash(Random random) {
    boolean lost = false;
    List<NameChange> kept = new ArrayList<>();
    for (int i = unsynced.size() - 1; i >= 0; i--) {
      List<NameChange> changes = unsynced.get(i);
      if (overlap(changes, kept) || random.nextBoolean()) {
        kept.addAll(changes);
      } else {
        lost = true;
        changes.forEach(change -> change.directory().set(change.name(), change.before()));
      }
    }
    unsynced.clear();
    usedBytes = 0;
    return recover(root, new HashSet<>(), random) || lost;
  }

  private boolean recover(SimInode inode, Set<SimInode> seen, Random random) {
    if (!seen.add(inode)) {
      inode.links++;
      return false;
    }
    inode.links = 1;
    boolean lost = inode instanceof SimFile file && file.crash(random);
    usedBytes += inode.size();
    if (inode instanceof SimDirectory directory) {
      for (SimInode entry : directory.entries.values()) {
        usedBytes += NAME_BYTES;
        lost |= recover(entry, seen, random);
      }
    }
    return lost;
  }

  private static boolean overlap(List<NameChange> some, List<NameChange> others) {
    for (NameChange one : some) {
      for (NameChange other : others) {
        if (one.touches(other)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Makes the affected changes of names durable, with the earlier ones that they depend on. */
  void synced(SimInode inode) {
    List<NameChange> durable = new ArrayList<>();
    for (int i = unsynced.size() - 1; i >= 0; i--) {
      List<NameChange> changes = unsynced.get(i);
      NameChange first = changes.get(0);
      if (first.directory() == inode
          || changes.get(changes.size() - 1).directory() == inode
          || (syncsNames && inode.equals(first.after()))
          || overlap(changes, durable)) {
        durable.addAll(unsynced.remove(i));
      }
    }
  }

  boolean isMounted(SimFileSystem system) {
    return system.equals(mount);
  }

  void before(Access access, SimPath path) throws IOException {
    if (path.getFileSystem().isOpen()) {
      hook.before(access, path);
    }
    if (!path.getFileSystem().isOpen()) {
      throw new FileSystemException(path.toString(), null, "the process has ended");
    }
  }

  /** Returns null if there is nothing at the path. */
  SimInode find(SimPath path) {
    SimInode found = root;
    for (String name : path.names()) {
      found = found instanceof SimDirectory directory ? directory.entries.get(name) : null;
    }
    return found;
  }

  /** Changes names atomically. */
  void change(SimPath path, NameChange... changes) throws IOException {
    if (changes[0].before() == null && freeBytes() < NAME_BYTES) {
      throw noSpace(path);
    }
    for (NameChange change : changes) {
      change.directory().set(change.name(), change.after());
      link(change.after(), 1);
      link(change.before(), -1);
    }
    unsynced.add(List.of(changes));
  }

  private void link(SimInode inode, int count) {
    if (inode != null) {
      inode.links += count;
      usedBytes += (long) count * NAME_BYTES - (inode.links == 0 ? inode.size() : 0);
    }
  }

  /** Writes as much as fits. */
  int write(SimPath path, SimFile file, ByteBuffer from, long position) throws IOException {
    long before = file.size();
    int count =
        (int)
            Math.min(
                from.remaining(), before - position + Math.min(freeBytes(), Integer.MAX_VALUE));
    if (count <= 0 && from.hasRemaining()) {
      throw noSpace(path);
    }
    file.write(from, (int) position, count);
    resized(file, before);
    return count;
  }

  void truncate(SimFile file, long size) {
    long before = file.size();
    file.truncate((int) size);
    resized(file, before);
  }

  private void resized(SimFile file, long before) {
    usedBytes += file.links > 0 ? file.size() - before : 0;
  }

  private static IOException noSpace(SimPath path) {
    return new FileSystemException(path.toString(), null, "No space left on device");
  }
}

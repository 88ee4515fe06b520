package io.sluice.datanode.pipe.copy.core;

import io.sluice.datanode.pipe.copy.core.HardwareId.Part;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the data of a DataNode is: in which directory, and on which hardware.
 *
 * <p>A node that waits by mistake stops delivering, so only a contradiction counts as evidence of a
 * copy. What either fingerprint lacks proves nothing.
 *
 * @param path of the directory. A rename changes it.
 * @param inode of the directory. A copy of the files changes it, and so does each mount of a few
 *     file systems. A disk image keeps it.
 * @param detachable whether the directory is on a volume that can follow its container to another
 *     machine
 */
public record Fingerprint(String path, long inode, Set<HardwareId> hardware, boolean detachable) {
  /** What shows that data is a copy. */
  public enum Change {
    HARDWARE,
    DIRECTORY,
    INHERITED
  }

  /** Is recorded by a node that has never run as a part of the original. */
  public static final Fingerprint NONE = new Fingerprint("none", 0, Set.of(), false);

  public Fingerprint {
    hardware = Set.copyOf(hardware);
  }

  /** Returns why data that was last used at {@code recorded} is a copy here, if it is one. */
  public Optional<Change> changeFrom(Fingerprint recorded) {
    if (recorded.equals(NONE)) {
      return Optional.of(Change.INHERITED);
    }
    boolean sameInode = inode == recorded.inode;
    if (hasOtherHardwareThan(recorded) && !(sameInode && detachable)) {
      return Optional.of(Change.HARDWARE);
    }
    return sameInode || path.equals(recorded.path)
        ? Optional.empty()
        : Optional.of(Change.DIRECTORY);
  }

  /**
   * Returns what to record in place of {@code recorded}. It keeps the parts of this machine that
   * are not visible at the moment, such as an interface whose driver is loaded late.
   */
  public Fingerprint succeeding(Fingerprint recorded) {
    if (hasOtherHardwareThan(recorded)) {
      return this;
    }
    Set<HardwareId> all =
        Stream.concat(hardware.stream(), recorded.hardware.stream()).collect(Collectors.toSet());
    return new Fingerprint(path, inode, all, detachable);
  }

  /** A disk can move to another machine, so disks count only if nothing else can be compared. */
  private boolean hasOtherHardwareThan(Fingerprint other) {
    Set<Part> machine =
        Stream.of(Part.BOARD, Part.NETWORK)
            .filter(part -> has(part) && other.has(part))
            .collect(Collectors.toSet());
    Set<Part> compared = machine.isEmpty() ? Set.of(Part.DISK) : machine;
    return compared.stream()
        .allMatch(
            part ->
                has(part) && other.has(part) && Collections.disjoint(ids(part), other.hardware));
  }

  private boolean has(Part part) {
    return !ids(part).isEmpty();
  }

  private Set<HardwareId> ids(Part part) {
    return hardware.stream().filter(id -> id.part() == part).collect(Collectors.toSet());
  }
}

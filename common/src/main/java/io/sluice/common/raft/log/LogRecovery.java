package io.sluice.common.raft.log;

import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a group's log into a state that Ratis can open and may trust, whatever a crash left of it.
 * No server may have the group open.
 */
public final class LogRecovery {
  /**
   * Entries that Ratis writes at most before it fsyncs them; to be set as {@code
   * raft.server.log.force.sync.num}.
   */
  public static final int UNSYNCED_ENTRIES_MAX = 128;

  private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

  private final Path folder;
  private final long durableIndex;
  private final Disk disk;
  private final List<Segment> segments;

  /** The file layer. */
  interface Disk {
    /** Opens a file to be written. */
    FileChannel open(Path file) throws IOException;

    /** Makes the names in a folder durable. */
    void syncFolder(Path folder) throws IOException;
  }

  private static final Disk SYSTEM =
      new Disk() {
        @Override
        public FileChannel open(Path file) throws IOException {
          return FileChannel.open(file, StandardOpenOption.WRITE);
        }

        @Override
        public void syncFolder(Path folder) throws IOException {
          DurableFiles.syncFolder(folder);
        }
      };

  LogRecovery(Path groupFolder, long durableIndex, Disk disk) throws IOException {
    this.folder = Segment.folder(groupFolder);
    this.durableIndex = durableIndex;
    this.disk = disk;
    this.segments = new ArrayList<>(Segment.of(groupFolder));
  }

  /**
   * Repairs the log; on return, all its entries are complete and durable.
   *
   * @param durableIndex the effects of the entries up to this one are durable without the log; -1
   *     for none
   * @return false if the log cannot be opened but is not needed, since only its last entry is
   *     broken, which is the one at {@code durableIndex}. Remove it by {@link #dropUpTo} then
   * @throws CorruptLogException if acknowledged entries may be corrupt or are missing; that segment
   *     was not changed
   * @throws IOException if the log could not be made durable; it must not be opened then
   */
  public static boolean recover(Path groupFolder, long durableIndex) throws IOException {
    renameFalseSegments(Segment.folder(groupFolder));
    LogRecovery recovery = new LogRecovery(groupFolder, durableIndex, SYSTEM);
    boolean useful = recovery.run();
    if (useful) {
      recovery.requireBeginning();
    }
    return useful;
  }

  /** Ratis would read a copy such as {@code log_inprogress_5.bak} as a second open segment. */
  private static void renameFalseSegments(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (DirectoryStream<Path> copies = Files.newDirectoryStream(folder, "log_inprogress_*.*")) {
      for (Path copy : copies) {
        Path target = copy;
        while (Files.exists(target)) {
          target = target.resolveSibling("ignored-" + target.getFileName());
        }
        Files.move(copy, target);
        LOG.warn("Renamed {} to {} because it is not part of the log", copy, target.getFileName());
      }
    }
  }

  /**
   * Removes the segments that begin and end no later than {@code index}, the open one also when it
   * goes on behind: a log that has a gap could not be opened.
   */
  public static void dropUpTo(Path groupFolder, long index) throws IOException {
    List<Segment> segments = Segment.of(groupFolder);
    for (Segment segment : segments) {
      long known = segment.open() ? segment.first() : segment.last();
      if (known <= index) {
        Files.delete(segment.file());
      }
    }
    if (!segments.isEmpty()) {
      DurableFiles.syncFolder(Segment.folder(groupFolder));
    }
  }

  /** Removes all segments, the newest first, so that a crash leaves a prefix of the log. */
  public static void dropAll(Path groupFolder) throws IOException {
    List<Segment> segments = Segment.of(groupFolder);
    for (int i = segments.size() - 1; i >= 0; i--) {
      Files.delete(segments.get(i).file());
      DurableFiles.syncFolder(Segment.folder(groupFolder));
    }
  }

  boolean run() throws IOException {
    End end = segments.isEmpty() ? End.WHOLE : End.EMPTY;
    while (end == End.EMPTY && !segments.isEmpty() && last().open()) {
      end = recoverEnd(last());
      if (end == End.EMPTY) {
        LOG.info("{}: removed, it has no entry", last().file());
        Files.delete(last().file());
        segments.remove(segments.size() - 1);
      }
    }
    if (end == End.NOT_NEEDED) {
      return false;
    }
    settleNames();
    for (int i = segments.size() - 1; i >= 0; i--) {
      if (!goesOn(i) || !segments.get(i).open() && !whole(i)) {
        dropOldest(i);
        break;
      }
    }
    if (Files.isDirectory(folder)) {
      disk.syncFolder(folder);
    }
    return true;
  }

  /** What the open segment comes to. */
  private enum End {
    WHOLE,
    EMPTY,
    NOT_NEEDED
  }

  private Segment last() {
    return segments.get(segments.size() - 1);
  }

  /**
   * A segment is renamed when it is closed, shortened or removed when a new leader overrules its
   * entries, and only then the next one begins. Where the disk has the new one but not the old
   * one's change, the change is made again.
   */
  private void settleNames() throws IOException {
    for (int i = segments.size() - 2; i >= 0; i--) {
      Segment one = segments.get(i);
      long nextFirst = segments.get(i + 1).first();
      if (one.last() < nextFirst) {
        continue;
      }
      if (one.first() == nextFirst) {
        Files.delete(one.file());
        segments.remove(i);
      } else {
        Path name = one.closedName(nextFirst - 1);
        Files.move(one.file(), name, StandardCopyOption.ATOMIC_MOVE);
        segments.set(i, new Segment(name, one.first(), nextFirst - 1));
      }
      LOG.info("{}: ends before {}, where the next one begins", one.file(), nextFirst);
    }
  }

  /** Whether the next segment begins where this one ends. */
  private boolean goesOn(int i) throws CorruptLogException {
    if (i == segments.size() - 1) {
      return true;
    }
    Segment next = segments.get(i + 1);
    long missing = segments.get(i).last() + 1;
    if (missing == next.first()) {
      return true;
    }
    // Ratis deletes the newest purged segment first, so a crash may leave older ones before a gap.
    if (next.first() - 1 > durableIndex) {
      throw new CorruptLogException(
          next.file(), 0, "entries " + missing + " to " + (next.first() - 1) + " are missing");
    }
    return false;
  }

  /** Whether a closed segment has all its entries; false when nobody needs them. */
  private boolean whole(int i) throws IOException {
    Segment segment = segments.get(i);
    SegmentBytes bytes = SegmentBytes.of(segment.file());
    Entries found = bytes.headerWhole() ? entries(segment, bytes) : new Entries(0, segment.first());
    if (found.next() == segment.last() + 1) {
      return true;
    }
    if (i == segments.size() - 1 || segment.last() > durableIndex) {
      throw new CorruptLogException(
          segment.file(),
          found.end(),
          "entry " + found.next() + " of " + segment.last() + " cannot be read");
    }
    return false;
  }

  private void dropOldest(int last) throws IOException {
    for (Segment segment : segments.subList(0, last + 1)) {
      LOG.warn(
          "{}: removed; the log has a gap behind it, and what its entries did is durable",
          segment.file());
      Files.delete(segment.file());
    }
    segments.subList(0, last + 1).clear();
  }

  /** A server that opens such a log may lead, or vote, without what the missing entries did. */
  private void requireBeginning() throws CorruptLogException {
    if (!segments.isEmpty() && segments.get(0).first() > durableIndex + 1) {
      Segment oldest = segments.get(0);
      throw new CorruptLogException(
          oldest.file(),
          0,
          String.format(
              "it begins with entry %d, but what entries did is durable up to %d: entries are"
                  + " missing",
              oldest.first(), durableIndex));
    }
  }

  /**
   * The whole entries from a segment's beginning.
   *
   * @param end where the last one ends
   * @param next index of the one that should follow
   * @param unsyncedFrom where the oldest one begins that may not have been fsynced
   */
  private record Entries(int end, long next, int unsyncedFrom) {
    Entries(int end, long next) {
      this(end, next, 0);
    }
  }

  private static Entries entries(Segment segment, SegmentBytes bytes) {
    int[] starts = new int[UNSYNCED_ENTRIES_MAX];
    int end = SegmentBytes.HEADER_BYTES;
    long next = segment.first();
    while (next <= segment.last()) {
      SegmentBytes.Entry entry = bytes.entryAt(end);
      if (entry == null || entry.index() != next) {
        break;
      }
      starts[(int) ((next - segment.first()) % UNSYNCED_ENTRIES_MAX)] = end;
      end = entry.end();
      next++;
    }
    long count = next - segment.first();
    // With so few entries the file's header may not have been fsynced either.
    int unsyncedFrom =
        count <= UNSYNCED_ENTRIES_MAX ? 0 : starts[(int) (count % UNSYNCED_ENTRIES_MAX)];
    return new Entries(end, next, unsyncedFrom);
  }

  /**
   * Discards what a crash left half written at the end of the open segment, and makes the rest
   * durable.
   */
  private End recoverEnd(Segment segment) throws IOException {
    SegmentBytes bytes = SegmentBytes.of(segment.file());
    if (bytes.unused()) {
      return End.EMPTY;
    }
    if (!bytes.headerWhole()) {
      throw new CorruptLogException(segment.file(), 0, "it does not begin as a log does");
    }
    Entries found = entries(segment, bytes);
    boolean torn = !bytes.zerosFrom(found.end());
    if (torn && found.next() == durableIndex && bytes.endsWithEntryAt(found.end())) {
      LOG.warn(
          "{}: removed with all before it; entry {} at offset {} cannot be read, and is the last,"
              + " and what they did is durable",
          segment.file(),
          found.next(),
          found.end());
      return End.NOT_NEEDED;
    }
    if (torn) {
      requireNeverAcknowledged(segment, bytes, found);
      LOG.warn(
          "{}: discarded the incomplete data after entry {} at offset {}. This is expected if the"
              + " node stopped during a write",
          segment.file(),
          found.next() - 1,
          found.end());
    }
    if (found.next() == segment.first()) {
      return End.EMPTY;
    }
    writeAgain(segment.file(), bytes.slice(found.unsyncedFrom(), found.end()), found);
    return End.WHOLE;
  }

  /**
   * Throws unless the broken entry was never acknowledged. Entries are acknowledged after an fsync,
   * and at most {@link #UNSYNCED_ENTRIES_MAX} are written between two fsyncs, so an entry with more
   * entries after it was completely on disk. Closer to the end, the bytes must look like an
   * interrupted write.
   */
  private void requireNeverAcknowledged(Segment segment, SegmentBytes bytes, Entries found)
      throws CorruptLogException {
    List<SegmentBytes.Entry> behind = bytes.entriesBehind(found.end());
    long last = behind.stream().mapToLong(SegmentBytes.Entry::index).max().orElse(-1);
    // After a write that failed half way, Ratis writes the same buffer again when it closes.
    boolean writtenTwice = behind.stream().anyMatch(entry -> entry.index() < found.next());
    if (found.next() <= durableIndex
        || last >= found.next() + UNSYNCED_ENTRIES_MAX
        || !writtenTwice && !bytes.unfinished(found.end(), behind)) {
      throw new CorruptLogException(
          segment.file(),
          found.end(),
          "entry "
              + found.next()
              + " cannot be read"
              + (behind.isEmpty() ? "" : ", but entry " + last + " behind it can"));
    }
  }

  /**
   * What reads well may not be on disk: the process was killed before its fsync, or that failed.
   *
   * <p>The file is truncated after its last entry even if only preallocated zeros follow. Ratis
   * fails with "Resetting to invalid mark" if the zeros are longer than its entry size limit and
   * the segment has an entry of more than half that limit. It never reads the end of a closed
   * segment.
   */
  private void writeAgain(Path file, ByteBuffer unsynced, Entries found) throws IOException {
    try (FileChannel channel = disk.open(file)) {
      channel.truncate(found.end());
      DurableFiles.writeAgain(channel, found.unsyncedFrom(), unsynced);
    }
  }
}

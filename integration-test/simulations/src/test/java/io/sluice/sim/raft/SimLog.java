package io.sluice.sim.raft;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.raft.log.LogEntries;
import io.sluice.common.raft.log.LogRecovery;
import io.sluice.common.raft.log.Segment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * The entries, the vote and the members of one Raft member. Its segments have the format of Ratis,
 * because the product repairs, checks and measures them.
 */
final class SimLog {
  static final int NOBODY = -1;

  private static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);
  private static final int SEGMENT_BYTES = 1_200;

  long term;
  int votedFor = NOBODY;

  private final Path folder;
  private final NavigableMap<Long, LogEntryProto> entries = new TreeMap<>();
  private final NavigableMap<Long, Membership> memberships = new TreeMap<>();
  private final List<Segment> segments;
  private LogEntryProto stored = LogEntryProto.newBuilder().setIndex(-1).build();
  private long nextIndex;

  /** Opens the log in a group's directory. */
  SimLog(Path group, long durableIndex, boolean create) throws IOException {
    this.folder = Segment.folder(group);
    if (create) {
      Files.createDirectories(folder);
      DurableFiles.syncFolder(group);
      DurableFiles.syncFolder(group.getParent());
      vote(0, NOBODY);
    }
    ByteBuffer meta = ByteBuffer.wrap(Files.readAllBytes(folder.resolve("raft-meta")));
    this.term = meta.getLong();
    this.votedFor = meta.getInt();
    if (Files.exists(membershipFile())) {
      stored = LogEntryProto.parseFrom(Files.readAllBytes(membershipFile()));
      memberships.put(stored.getIndex(), Membership.of(stored));
    }
    LogEntries.forEach(
        group, (entryTerm, index, proto) -> remember(LogEntryProto.parseFrom(proto)));
    if (nextIndex <= durableIndex) {
      LogRecovery.dropAll(group);
      entries.clear();
      nextIndex = durableIndex + 1;
    }
    this.segments = new ArrayList<>(Segment.of(group));
  }

  private void remember(LogEntryProto entry) {
    entries.put(entry.getIndex(), entry);
    nextIndex = entry.getIndex() + 1;
    if (entry.hasConfigurationEntry()) {
      memberships.put(entry.getIndex(), Membership.of(entry));
    }
  }

  void vote(long newTerm, int candidate) throws IOException {
    DurableFiles.replace(
        folder.resolve("raft-meta"),
        ByteBuffer.allocate(12).putLong(newTerm).putInt(candidate).array());
    term = newTerm;
    votedFor = candidate;
  }

  // ---------------------------------------------------------------- members

  Optional<Membership> membership() {
    return Optional.ofNullable(memberships.lastEntry()).map(Map.Entry::getValue);
  }

  long membershipIndex() {
    return memberships.isEmpty() ? -1 : memberships.lastKey();
  }

  /** Keeps a committed membership beyond the purge of its entry. */
  void store(LogEntryProto membership) throws IOException {
    if (membership.getIndex() > stored.getIndex()) {
      DurableFiles.replace(membershipFile(), membership.toByteArray());
      memberships.put(membership.getIndex(), Membership.of(membership));
      stored = membership;
    }
  }

  /** Returns the last membership that {@link #store} has kept. */
  Optional<LogEntryProto> stored() {
    return Optional.of(stored).filter(entry -> entry.getIndex() >= 0);
  }

  private Path membershipFile() {
    return folder.resolve("raft-meta.conf");
  }

  // ---------------------------------------------------------------- entries

  long startIndex() {
    return entries.isEmpty() ? nextIndex : entries.firstKey();
  }

  long nextIndex() {
    return nextIndex;
  }

  Optional<LogEntryProto> get(long index) {
    return Optional.ofNullable(entries.get(index));
  }

  List<LogEntryProto> from(long index, int countMax) {
    return entries.tailMap(index).values().stream().limit(countMax).toList();
  }

  /** Appends entries durably. */
  void append(List<LogEntryProto> more) throws IOException {
    if (!segments.isEmpty() && last().open() && Files.size(last().file()) >= SEGMENT_BYTES) {
      closeLast();
    }
    boolean begins = segments.isEmpty() || !last().open();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    if (begins) {
      segments.add(
          new Segment(folder.resolve("log_inprogress_" + nextIndex), nextIndex, Segment.OPEN));
      bytes.write(HEADER);
    }
    for (LogEntryProto entry : more) {
      bytes.write(encode(entry));
    }
    try (FileChannel file =
        FileChannel.open(last().file(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      if (begins) {
        DurableFiles.syncFolder(folder);
      }
      DurableFiles.writeAgain(file, file.size(), ByteBuffer.wrap(bytes.toByteArray()));
    }
    more.forEach(this::remember);
  }

  private static byte[] encode(LogEntryProto entry) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    entry.writeDelimitedTo(bytes);
    CRC32C checksum = new CRC32C();
    checksum.update(bytes.toByteArray());
    bytes.write(ByteBuffer.allocate(4).putInt((int) checksum.getValue()).array());
    return bytes.toByteArray();
  }

  private Segment last() {
    return segments.get(segments.size() - 1);
  }

  private void closeLast() throws IOException {
    Segment open = last();
    Path name = folder.resolve("log_" + open.first() + "-" + (nextIndex - 1));
    Files.move(open.file(), name, StandardCopyOption.ATOMIC_MOVE);
    segments.set(segments.size() - 1, new Segment(name, open.first(), nextIndex - 1));
  }

  /** Removes the entries from an index on. */
  void truncate(long index) throws IOException {
    while (!segments.isEmpty() && last().first() >= index) {
      Files.delete(segments.remove(segments.size() - 1).file());
      DurableFiles.syncFolder(folder);
    }
    entries.tailMap(index).clear();
    memberships.tailMap(Math.max(index, stored.getIndex() + 1)).clear();
    nextIndex = index;
    if (!segments.isEmpty() && last().last() >= index) {
      long lengthBytes = HEADER.length;
      for (LogEntryProto entry : entries.tailMap(last().first()).values()) {
        lengthBytes += encode(entry).length;
      }
      // The shorter name comes first, because a closed segment may be longer than its name says.
      closeLast();
      DurableFiles.syncFolder(folder);
      try (FileChannel file = FileChannel.open(last().file(), StandardOpenOption.WRITE)) {
        file.truncate(lengthBytes).force(true);
      }
    }
  }

  /** Deletes the segments that end at or before an index, the newest first. */
  void purge(long index) throws IOException {
    for (int i = segments.size() - 1; i >= 0; i--) {
      if (segments.get(i).last() <= index) {
        Segment purged = segments.remove(i);
        entries.headMap(purged.last(), true).clear();
        Files.delete(purged.file());
      }
    }
  }
}

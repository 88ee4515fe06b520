package io.sluice.common.raft.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Copies a Raft log that another process may be writing and purging. It keeps every segment open
 * that it has seen, so that a purge cannot take it away. It never changes the log. Thread-safe.
 */
public final class LiveLog implements AutoCloseable {
  /** Reads of an open segment after which an entry that stays unreadable counts as corrupt. */
  private static final int READS_MAX = 5;

  private final Path groupFolder;

  /** By the index of the first entry. */
  private final NavigableMap<Long, Held> segments = new TreeMap<>();

  private final List<FileChannel> opened = new ArrayList<>();

  /** The term and index of a log entry. */
  public record Position(long term, long index) {
    /** The position before the first entry. */
    public static final Position NONE = new Position(0, -1);
  }

  /** Receives the segments of a copy. */
  @FunctionalInterface
  public interface Sink {
    /** Receives a segment that ends with a complete entry, and the file name for it. */
    void accept(String name, ByteBuffer content) throws IOException;
  }

  private record Held(Segment segment, Object fileKey, FileChannel channel) {
    byte[] read() throws IOException {
      return Channels.newInputStream(channel.position(0)).readAllBytes();
    }
  }

  /** The consecutive entries at the beginning of a segment; {@code last} is null without any. */
  private record Prefix(Segment segment, SegmentBytes bytes, SegmentBytes.Entry last) {
    static Prefix of(Segment segment, byte[] content) {
      SegmentBytes bytes = new SegmentBytes(content);
      Prefix prefix = new Prefix(segment, bytes, null);
      while (bytes.headerWhole()) {
        SegmentBytes.Entry entry = bytes.entryAt(prefix.end());
        if (entry == null || entry.index() != prefix.nextIndex()) {
          break;
        }
        prefix = new Prefix(segment, bytes, entry);
      }
      return prefix;
    }

    int end() {
      return last == null ? SegmentBytes.HEADER_BYTES : last.end();
    }

    long nextIndex() {
      return last == null ? segment.first() : last.index() + 1;
    }

    /** Returns the entry that is nearest to an index. */
    SegmentBytes.Entry entryFrom(long index) {
      SegmentBytes.Entry entry = bytes.entryAt(SegmentBytes.HEADER_BYTES);
      while (entry.index() < Math.min(index, last.index())) {
        entry = bytes.entryAt(entry.end());
      }
      return entry;
    }

    boolean endsWithInterruptedAppend() {
      List<SegmentBytes.Entry> later = bytes.entriesBehind(end());
      return later.size() < LogRecovery.UNSYNCED_ENTRIES_MAX && bytes.unfinished(end(), later);
    }

    CorruptLogException unreadable() {
      return new CorruptLogException(
          segment.file(), end(), "entry " + nextIndex() + " cannot be read");
    }
  }

  /** Holds no segment before {@link #holdSegments} is called. */
  public LiveLog(Path groupFolder) {
    this.groupFolder = groupFolder;
  }

  /** Opens the segments that have appeared since the last call. */
  public synchronized void holdSegments() throws IOException {
    for (Segment segment : Segment.of(groupFolder)) {
      try {
        hold(segment);
      } catch (NoSuchFileException e) {
        if (segment.open() && !Segment.of(groupFolder).contains(segment)) {
          // It was closed in the meantime, and has another name now.
          holdSegments();
          return;
        }
      }
    }
  }

  private void hold(Segment segment) throws IOException {
    Object fileKey = Files.readAttributes(segment.file(), BasicFileAttributes.class).fileKey();
    Held held = segments.get(segment.first());
    if (held == null || !Objects.equals(held.fileKey(), fileKey)) {
      FileChannel channel = FileChannel.open(segment.file());
      opened.add(channel);
      segments.put(segment.first(), new Held(segment, fileKey, channel));
    }
  }

  /**
   * Copies the log from the entry at {@code durableIndex} to its last complete entry. One thread
   * may copy at a time.
   *
   * @param durableIndex the index of a snapshot that makes earlier entries unnecessary, or -1
   * @return the position of the last entry
   * @throws CorruptLogException if entries are missing or unreadable. This also happens if a new
   *     leader has replaced entries; a new instance then succeeds
   */
  public Position copy(long durableIndex, Sink sink) throws IOException {
    List<Held> needed = segmentsFrom(durableIndex);
    if (!needed.isEmpty() && needed.get(0).segment().first() > durableIndex + 1) {
      throw new CorruptLogException(
          needed.get(0).segment().file(), 0, "entry " + (durableIndex + 1) + " is missing");
    }
    Position end = Position.NONE;
    for (int i = 0; i < needed.size(); i++) {
      Held held = needed.get(i);
      boolean open = i == needed.size() - 1;
      Prefix prefix = open ? readOpen(held) : Prefix.of(held.segment(), held.read());
      if (!open && prefix.nextIndex() != needed.get(i + 1).segment().first()) {
        throw prefix.unreadable();
      }
      if (prefix.last() != null) {
        SegmentBytes.Entry start = prefix.entryFrom(durableIndex);
        long first = start.index();
        end = new Position(prefix.last().term(), prefix.last().index());
        String name = open ? "log_inprogress_" + first : "log_" + first + "-" + end.index();
        sink.accept(name, prefix.bytes().cut(start, prefix.last()));
      }
    }
    return end;
  }

  private synchronized List<Held> segmentsFrom(long index) throws IOException {
    holdSegments();
    Long first = segments.floorKey(index);
    return List.copyOf((first == null ? segments : segments.tailMap(first)).values());
  }

  /**
   * Reads the last segment. An unreadable entry is left out only if it was not acknowledged: it is
   * being written just now, or a crash interrupted it.
   */
  private static Prefix readOpen(Held held) throws IOException {
    byte[] content = held.read();
    Prefix first = Prefix.of(held.segment(), content);
    if (first.bytes().zerosFrom(first.end())) {
      return first;
    }
    for (int reads = 1; reads < READS_MAX; reads++) {
      byte[] again = held.read();
      Prefix prefix = Prefix.of(held.segment(), again);
      if (prefix.end() > first.end()
          || (Arrays.equals(content, again) && prefix.endsWithInterruptedAppend())) {
        return prefix;
      }
      content = again;
    }
    throw first.unreadable();
  }

  @Override
  public synchronized void close() throws IOException {
    for (FileChannel channel : opened) {
      channel.close();
    }
  }
}

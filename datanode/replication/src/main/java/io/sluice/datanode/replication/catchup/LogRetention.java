package io.sluice.datanode.replication.catchup;

import io.sluice.common.raft.log.Segment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Up to which index a replica's log may be purged: never past the manifest, nor past an image that
 * a peer copies, and not past the slowest member while what is kept for it stays below a limit. A
 * member that is further behind copies the image. Thread-safe.
 *
 * <p>Whoever goes on from an index is sent the entry before it too, by its term. A log that begins
 * right behind what a member has would make Ratis offer that member an image which it has already,
 * for ever.
 */
public final class LogRetention {
  /** A peer that has copied an image asks for the log behind it soon. */
  private static final long AFTER_COPY_MS = 60_000;

  /** An image nobody closes keeps the log for this long. */
  private static final long COPY_MS_MAX = 3_600_000;

  private final Map<Long, Hold> holds = new HashMap<>();
  private long lastHold;

  private record Hold(long index, long untilMs) {}

  /**
   * A closed file of the log.
   *
   * @param first its first log index
   * @param last its last one
   */
  public record Closed(long first, long last, long bytes) {}

  /** The log behind {@code index} stays until {@link #copied}. */
  synchronized long copying(long index, long nowMs) {
    lastHold++;
    holds.put(lastHold, new Hold(index, nowMs + COPY_MS_MAX));
    return lastHold;
  }

  /** Returns the index of the newest image that is held, or Long.MAX_VALUE if there is none. */
  public synchronized long newestHeld() {
    return holds.values().stream()
        .mapToLong(Hold::index)
        .filter(index -> index != Long.MAX_VALUE)
        .max()
        .orElse(Long.MAX_VALUE);
  }

  /** Nothing is copied after all. */
  synchronized void drop(long hold) {
    holds.remove(hold);
  }

  synchronized void copied(long hold, long nowMs) {
    holds.computeIfPresent(
        hold, (id, was) -> new Hold(was.index(), Math.min(was.untilMs(), nowMs + AFTER_COPY_MS)));
  }

  /**
   * @param durableIndex the manifest's
   * @param slowestIndex last index that every member has, as far as is known; Long.MAX_VALUE
   *     without others
   * @param segments closed files of the log, ascending
   * @param keptBytesMax of the log behind the manifest that stays for slow members
   */
  public synchronized long purgeIndex(
      long durableIndex, long slowestIndex, List<Closed> segments, long keptBytesMax, long nowMs) {
    holds.values().removeIf(hold -> hold.untilMs() <= nowMs);
    long index = forMembers(durableIndex, slowestIndex, segments, keptBytesMax);
    for (Hold hold : holds.values()) {
      index = Math.min(index, hold.index() - 1);
    }
    return index;
  }

  private static long forMembers(
      long durableIndex, long slowestIndex, List<Closed> segments, long keptBytesMax) {
    long index = durableIndex;
    long keptBytes = 0;
    for (int i = segments.size() - 1; i >= 0; i--) {
      Closed segment = segments.get(i);
      if (segment.last() > durableIndex) {
        continue;
      }
      keptBytes += segment.bytes();
      boolean passed = segment.last() < slowestIndex;
      if (passed || keptBytes > keptBytesMax && segment.last() > slowestIndex) {
        return Math.min(index, segment.last());
      }
      index = segment.first() - 1;
    }
    return index;
  }

  /** The closed files of the log in a group's folder, ascending. */
  public static List<Closed> closed(Path groupFolder) throws IOException {
    List<Closed> closed = new ArrayList<>();
    for (Segment segment : Segment.of(groupFolder)) {
      if (!segment.open()) {
        closed.add(new Closed(segment.first(), segment.last(), bytes(segment.file())));
      }
    }
    return closed;
  }

  private static long bytes(Path file) throws IOException {
    try {
      return Files.size(file);
    } catch (NoSuchFileException e) {
      return 0; // purged just now
    }
  }
}

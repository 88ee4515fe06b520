package io.sluice.sync.sender.core;

import io.sluice.common.sync.frame.RowContent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The changesets of rows that are sent and not yet applied. Their total size is limited to what the
 * link delivers without a long queue. While the window is full, rows accumulate at the sender and
 * travel in larger changesets, which take fewer bytes per point. Pure; owned by one feed.
 */
final class RowWindow {
  /** Enough for 40 changesets per second on a link with a round trip of 6 seconds. */
  private static final int CHANGESETS_MAX = 256;

  private static final long FIRST_LIMIT_BYTES = 16 << 10;
  private static final long LIMIT_BYTES_MIN = 2 << 10;

  /** The size of a changeset on a slow link, about ten seconds at 9.6 kbit/s. */
  static final int CHANGESET_POINTS_MIN = 8192;

  /** The size of a changeset that is sent again, at most four seconds at 9.6 kbit/s. */
  static final int REPEATED_CHANGESET_POINTS = 512;

  /** A link that can carry a changeset of this size will not lose it again and again. */
  private static final long SMALL_CHANGESET_BYTES = 8 << 10;

  /** A full window holds about this many changesets, at one byte per point. */
  private static final int CHANGESETS_PER_WINDOW = 8;

  /** The limit grows while acknowledgements are at most this much slower than the fastest. */
  private static final long QUEUE_MS = 1_000;

  private final ArrayDeque<Sent> unapplied = new ArrayDeque<>();
  private long bytes;
  private long limitBytes = FIRST_LIMIT_BYTES;
  private long fastestMs = Long.MAX_VALUE;

  /**
   * One changeset.
   *
   * @param completeAtMs when the region had no later rows; 0 if it had some
   */
  record Sent(long end, long bytes, long atMs, long completeAtMs) {}

  void add(Sent sent) {
    unapplied.add(sent);
    bytes += sent.bytes();
  }

  /** Removes and returns the changesets that end at or before the index. */
  List<Sent> applied(long end, long nowMs) {
    List<Sent> applied = new ArrayList<>(1);
    while (!unapplied.isEmpty() && unapplied.peek().end() <= end) {
      Sent sent = unapplied.remove();
      applied.add(sent);
      bytes -= sent.bytes();
      long delayMs = nowMs - sent.atMs();
      fastestMs = Math.min(fastestMs, delayMs);
      limitBytes =
          delayMs - fastestMs < QUEUE_MS
              ? Math.min(RowContent.WINDOW_BYTES, limitBytes + sent.bytes())
              : Math.max(
                  LIMIT_BYTES_MIN, Math.min(limitBytes, bytes + sent.bytes()) - sent.bytes() / 2);
    }
    return applied;
  }

  boolean hasRoom() {
    return unapplied.size() < CHANGESETS_MAX && bytes < limitBytes;
  }

  /** Returns the size for the next changeset. Large ones cost a fast link fewer thread changes. */
  int changesetPoints() {
    return (int) Math.max(CHANGESET_POINTS_MIN, limitBytes / CHANGESETS_PER_WINDOW);
  }

  /** Returns the end of the first changeset that may be too large for the link, or 0. */
  long firstLargeEnd() {
    return unapplied.stream()
        .filter(sent -> sent.bytes() > SMALL_CHANGESET_BYTES)
        .mapToLong(Sent::end)
        .findFirst()
        .orElse(0);
  }

  boolean isEmpty() {
    return unapplied.isEmpty();
  }

  /** Returns the end of the oldest changeset, or Long.MAX_VALUE. */
  long oldestEnd() {
    return unapplied.isEmpty() ? Long.MAX_VALUE : unapplied.peek().end();
  }
}

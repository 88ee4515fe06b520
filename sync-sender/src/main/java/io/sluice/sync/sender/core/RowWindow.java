package io.sluice.sync.sender.core;

import io.sluice.common.sync.frame.RowContent;
import java.util.ArrayDeque;

/**
 * The changesets of rows that are sent and not yet applied. Their number and size are limited to
 * what a receiver accepts. Pure; owned by one feed.
 */
final class RowWindow {
  /** Enough for 40 changesets per second on a link with a round trip of 6 seconds. */
  private static final int CHANGESETS_MAX = 256;

  /** The size of a changeset on a slow link, about ten seconds at 9.6 kbit/s. */
  static final int CHANGESET_POINTS_MIN = 8192;

  /** The size of a changeset that is sent again, at most four seconds at 9.6 kbit/s. */
  static final int REPEATED_CHANGESET_POINTS = 512;

  /** A link that can carry a changeset of this size will not lose it again and again. */
  private static final long SMALL_CHANGESET_BYTES = 8 << 10;

  /** A full window holds about this many changesets, at one byte per point. */
  private static final int CHANGESETS_PER_WINDOW = 8;

  private final ArrayDeque<Sent> unapplied = new ArrayDeque<>();
  private long bytes;

  /** One changeset. */
  record Sent(long end, long bytes) {}

  void add(Sent sent) {
    unapplied.add(sent);
    bytes += sent.bytes();
  }

  /** Removes the changesets that end at or before the index, and returns their size. */
  long applied(long end) {
    long before = bytes;
    while (!unapplied.isEmpty() && unapplied.peek().end() <= end) {
      bytes -= unapplied.remove().bytes();
    }
    return before - bytes;
  }

  boolean hasRoom() {
    return unapplied.size() < CHANGESETS_MAX && bytes < RowContent.WINDOW_BYTES;
  }

  /** Returns the size for the next changeset. Large ones cost a fast link fewer thread changes. */
  static int changesetPoints(long windowBytes) {
    long limitBytes = Math.min(RowContent.WINDOW_BYTES, 2 * windowBytes);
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

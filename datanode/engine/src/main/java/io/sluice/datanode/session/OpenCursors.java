package io.sluice.datanode.session;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The open cursors of one session, with their idle times. Only {@link #any} and {@link #anyIdle}
 * may be called from other threads.
 */
final class OpenCursors {
  /** Idle time after which a cursor releases its files and pages. */
  private static final long PAUSE_AFTER_MS = 10_000;

  private static final long NEVER = Long.MAX_VALUE;

  private final long closeAfterMs;
  private final List<Cursor> cursors = new ArrayList<>();

  /** The earliest last use of any cursor. */
  private volatile long oldestUseMs = NEVER;

  /** The earliest last use of a cursor that is not paused. */
  private volatile long oldestActiveUseMs = NEVER;

  OpenCursors(long closeAfterMs) {
    this.closeAfterMs = closeAfterMs;
  }

  int size() {
    return cursors.size();
  }

  void add(Cursor cursor) {
    cursors.add(cursor);
    update();
  }

  void remove(Cursor cursor) {
    cursors.remove(cursor);
    update();
  }

  /** Recomputes the idle times after a cursor has changed. */
  void update() {
    oldestUseMs = oldestUse(cursors.stream());
    oldestActiveUseMs = oldestUse(cursors.stream().filter(cursor -> !cursor.paused()));
  }

  private static long oldestUse(Stream<Cursor> some) {
    return some.mapToLong(Cursor::usedAtMs).min().orElse(NEVER);
  }

  boolean any() {
    return oldestUseMs != NEVER;
  }

  boolean anyIdle(long nowMs) {
    return oldestUseMs < nowMs - closeAfterMs || oldestActiveUseMs < nowMs - PAUSE_AFTER_MS;
  }

  void expireIdle(long nowMs) {
    if (!anyIdle(nowMs)) {
      return;
    }
    for (Cursor cursor : List.copyOf(cursors)) {
      long idleMs = nowMs - cursor.usedAtMs();
      if (idleMs > closeAfterMs && !cursor.delivering()) {
        cursor.close();
      } else if (idleMs > PAUSE_AFTER_MS) {
        cursor.pause();
      }
    }
    update();
  }

  void closeAll() {
    List.copyOf(cursors).forEach(Cursor::close);
  }
}

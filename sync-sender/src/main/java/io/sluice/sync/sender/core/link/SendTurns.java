package io.sluice.sync.sender.core.link;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Decides who may send to a sink. All sessions share one {@link LinkWindow}. Slices of backlogs
 * fill it, the most urgent first and equal ones in rotation. New rows may exceed it, so they wait
 * for about one window at most. Thread-safe.
 */
public final class SendTurns {
  /** The urgency of a turn that admits no slice. */
  public static final int NO_SLICE = -1;

  /**
   * A session that achieves nothing for this many windows holds back no other, and no backlog waits
   * longer.
   */
  private static final int PATIENT_WINDOWS = 8;

  /** A session loses its place in the rotation if it has not asked for this long. */
  private static final long ABSENT_MS = 500;

  /** The next step of a handshake is expected within this time, even behind a full window. */
  private static final long HANDSHAKE_STEP_MS = 3_000;

  /** Below this size, the headers would take much of the link. */
  private static final long SLICE_BYTES_MIN = 1_024;

  private static final long SLICE_BYTES_MAX = 16 << 10;

  private final Set<Session> sessions = new LinkedHashSet<>();

  /** The time until which each handshake keeps the queue short. */
  private final Map<Handshake, Long> handshakes = new HashMap<>();

  private LinkWindow window = new LinkWindow();
  private long bytesPerSecondMax = Long.MAX_VALUE;
  private long rowBytes;
  private long deliveredBytes;
  private long tickets;
  private long lastTurnMs;

  /**
   * What a session may open next.
   *
   * @param sliceUrgency the highest number of a slice that is admitted, or {@link #NO_SLICE}
   */
  public record Turn(int sliceUrgency, long windowBytes) {
    /** Returns the size of a slice, which takes about half a second of a slow link. */
    public long sliceBytes() {
      return Math.max(SLICE_BYTES_MIN, Math.min(SLICE_BYTES_MAX, windowBytes / 3));
    }
  }

  private record Changeset(long end, long bytes, long sentAtMs, long deliveredBefore) {}

  /** Sets the rate that the sink's limit and budget allow. */
  public synchronized void limit(long bytesPerSecond) {
    bytesPerSecondMax = bytesPerSecond;
  }

  /** Begins a session, which must be closed. The link is measured again after an outage. */
  public synchronized Session open(long nowMs) {
    if (sessions.isEmpty()) {
      window = new LinkWindow();
      lastTurnMs = nowMs;
    }
    var session = new Session();
    sessions.add(session);
    return session;
  }

  /** Returns what one feed reports its handshakes to. */
  public Handshake handshake() {
    return new Handshake();
  }

  private long windowBytes() {
    return window.bytes(bytesPerSecondMax);
  }

  /** Keeps the queue short while a feed connects, because each step of that waits in it. */
  public final class Handshake {
    private Handshake() {}

    /** Records a step, after which another is expected. */
    public void progressed(long nowMs) {
      synchronized (SendTurns.this) {
        handshakes.put(this, nowMs + HANDSHAKE_STEP_MS);
      }
    }

    /** Lets the queue grow again. */
    public void ended() {
      synchronized (SendTurns.this) {
        handshakes.remove(this);
      }
    }
  }

  /** The connection of one feed. */
  public final class Session {
    private final ArrayDeque<Changeset> rows = new ArrayDeque<>();
    private long ownRowBytes;
    private long fileBytes;
    private long reservedBytes;
    private OptionalInt urgency = OptionalInt.empty();

    /** The place in the rotation; Long.MAX_VALUE unless a slice waits. */
    private long ticket = Long.MAX_VALUE;

    private long askedAtMs;
    private long movedAtMs;

    private Session() {}

    /** Returns whether the session may open another changeset. */
    public boolean hasRoom() {
      synchronized (SendTurns.this) {
        return rows.isEmpty() || rowBytes < 2 * windowBytes();
      }
    }

    /** Sets the urgency of the session's next slice, and returns whether it is news. */
    public boolean owes(OptionalInt next, long nowMs) {
      synchronized (SendTurns.this) {
        if (next.equals(urgency)) {
          return false;
        }
        urgency = next;
        ticket = Long.MAX_VALUE;
        movedAtMs = nowMs;
        return next.isPresent();
      }
    }

    /**
     * Returns whether a slice has been denied. The session must then ask several times a second.
     */
    public boolean waits() {
      synchronized (SendTurns.this) {
        return ticket != Long.MAX_VALUE;
      }
    }

    /** Returns whether {@link #takeTurn} would admit a slice. */
    public boolean hasTurn(long nowMs) {
      synchronized (SendTurns.this) {
        if (urgency.isEmpty()) {
          return false;
        }
        askedAtMs = nowMs;
        long patienceMs = PATIENT_WINDOWS * window.durationMs();
        long occupied = 0;
        for (Session other : sessions) {
          boolean moves = nowMs - other.movedAtMs < patienceMs;
          boolean asks = other.waits() && nowMs - other.askedAtMs < ABSENT_MS;
          int order = Integer.compare(other.urgency.orElse(Integer.MAX_VALUE), urgency.getAsInt());
          if (order < 0 ? moves || asks : order == 0 && asks && other.ticket < ticket) {
            return false;
          }
          occupied +=
              moves || other == this
                  ? other.ownRowBytes + other.fileBytes + other.reservedBytes
                  : 0;
        }
        handshakes.values().removeIf(untilMs -> nowMs >= untilMs);
        long roomBytes = handshakes.isEmpty() ? windowBytes() : windowBytes() / 4;
        return occupied < roomBytes || nowMs - lastTurnMs >= patienceMs;
      }
    }

    /**
     * Begins to open a changeset. Room for an admitted slice is reserved until {@link #endTurn}.
     */
    public Turn takeTurn(long nowMs) {
      synchronized (SendTurns.this) {
        if (!hasTurn(nowMs)) {
          ticket = urgency.isPresent() ? Math.min(ticket, ++tickets) : ticket;
          return new Turn(NO_SLICE, windowBytes());
        }
        var turn = new Turn(urgency.getAsInt(), windowBytes());
        beginsWork(nowMs);
        ticket = Long.MAX_VALUE;
        lastTurnMs = nowMs;
        reservedBytes = turn.sliceBytes();
        return turn;
      }
    }

    /** Releases the reserved room. */
    public void endTurn() {
      synchronized (SendTurns.this) {
        reservedBytes = 0;
      }
    }

    /** Records a changeset of rows. */
    public void sent(long end, long bytes, long nowMs) {
      synchronized (SendTurns.this) {
        beginsWork(nowMs);
        rows.add(new Changeset(end, bytes, nowMs, deliveredBytes));
        ownRowBytes += bytes;
        rowBytes += bytes;
      }
    }

    private void beginsWork(long nowMs) {
      movedAtMs = rows.isEmpty() && fileBytes == 0 ? nowMs : movedAtMs;
    }

    /**
     * Sets how much of the announced files has yet to arrive. Files have a flow control of their
     * own.
     */
    public void filesLeft(long bytes, long nowMs) {
      synchronized (SendTurns.this) {
        fileBytes = bytes;
        movedAtMs = nowMs;
      }
    }

    /** Records that the receiver has applied all changesets up to a log index. */
    public void applied(long end, long nowMs) {
      synchronized (SendTurns.this) {
        movedAtMs = nowMs;
        while (!rows.isEmpty() && rows.peek().end() <= end) {
          Changeset done = rows.remove();
          ownRowBytes -= done.bytes();
          rowBytes -= done.bytes();
          deliveredBytes += done.bytes();
          window.measure(
              done.bytes(), deliveredBytes - done.deliveredBefore(), nowMs - done.sentAtMs());
        }
      }
    }

    /** Gives up the session's part of the window. */
    public void close() {
      synchronized (SendTurns.this) {
        rowBytes -= sessions.remove(this) ? ownRowBytes : 0;
      }
    }
  }
}

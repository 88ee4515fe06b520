package io.sluice.sync.sender.core.link;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The connection back-off of a sink: decides who may connect. A caller that has failed waits for a
 * pause of its own, which grows without limit, or for a turn that all failing callers share,
 * whichever comes first. The shared turns cost about 1 MB a day. When one caller recovers, all try
 * again. Thread-safe.
 */
public final class ConnectTurns {
  /** The time that a wasted byte adds between two shared turns. */
  private static final long MS_PER_BYTE = 80;

  /** The TCP/IP headers of a connection that is answered. */
  private static final long HEADER_BYTES = 500;

  private static final long SPACING_MS_MAX = 600_000;

  /** With this growth, a recovery is noticed after half the duration of the failure at most. */
  private static final double GROWTH = 1.5;

  private static final double RESTRICTED_GROWTH = 4;

  /** This many answered attempts in a row are a lasting failure. */
  private static final int LASTING_FAILURES = 3;

  /** Unanswered attempts cost little or nothing, so each caller has this many without a pause. */
  private static final int FREE_SILENT_FAILURES = 10;

  private static final long SILENT_SPACING_STEP_MS = 10;

  /** The spacing of attempts in which TCP does not even connect. */
  private static final long SILENT_SPACING_MS_MAX = 1_000;

  /** While no data is allowed, the heartbeats notice the return of the link. */
  private static final double IDLE_PAUSE_MS = 300_000;

  /** A caller loses its place in a queue if it has not asked for this long. */
  private static final long ABSENT_MS = 2_000;

  private final Line answered = new Line();
  private final Line silent = new Line();

  /**
   * Callers with a lasting failure shake hands one at a time, in case they have crowded each other
   * out.
   */
  private Caller shakingHands;

  /** The callers with one kind of failure. */
  private static final class Line {
    /** When each caller has last asked, in the order of their turns. */
    final Map<Caller, Long> askedAtMs = new LinkedHashMap<>();

    long lastTurnMs;
    long recoveries;

    boolean isNext(Caller caller, long nowMs) {
      askedAtMs.put(caller, nowMs);
      if (nowMs - lastTurnMs < caller.spacingMs) {
        return false;
      }
      askedAtMs.values().removeIf(atMs -> nowMs - atMs > ABSENT_MS);
      return askedAtMs.keySet().iterator().next() == caller;
    }
  }

  /** Returns a new caller, whose pauses grow from {@code firstPauseMs}. */
  public Caller caller(long firstPauseMs) {
    return new Caller(firstPauseMs);
  }

  /** A feed or the heartbeats of a pipe. It has one connection at a time. */
  public final class Caller {
    private final long firstPauseMs;
    private int answeredFailures;
    private int silentFailures;

    /** The bytes of the latest attempt, in both directions. */
    private long bytes;

    private boolean heard;

    /** Null unless the latest attempt has failed. */
    private Line line;

    private long recoveriesAtFailure;
    private double pauseMs;
    private double pauseEndsMs;
    private long spacingMs;

    /** A caller that may send nothing leaves the unanswered turns to the heartbeats. */
    private boolean sharesTurns;

    private Caller(long firstPauseMs) {
      this.firstPauseMs = firstPauseMs;
    }

    /** Returns whether the caller may connect now. Otherwise it must ask again within a second. */
    public boolean takeTurn(long nowMs) {
      synchronized (ConnectTurns.this) {
        if (line == null) {
          return true;
        }
        boolean due =
            line.recoveries != recoveriesAtFailure
                || nowMs >= pauseEndsMs
                || (sharesTurns && line.isNext(this, nowMs));
        boolean alone = line == answered && keepsFailing();
        if (!due || (alone && shakingHands != null)) {
          return false;
        }
        shakingHands = alone ? this : shakingHands;
        line.lastTurnMs = nowMs;
        return true;
      }
    }

    /** Records that an attempt begins, in a turn or on an operator's command. */
    public void connecting() {
      synchronized (ConnectTurns.this) {
        if (line != null) {
          line.askedAtMs.remove(this);
        }
        line = null;
        bytes = 0;
        heard = false;
      }
    }

    /** Records the bytes that the connection has written and read. */
    public void exchanged(long sentBytes, long receivedBytes) {
      synchronized (ConnectTurns.this) {
        bytes += sentBytes + receivedBytes;
        if (receivedBytes > 0 && !heard) {
          heard = true;
          silent.recoveries += silentFailures > 0 ? 1 : 0;
          silentFailures = 0;
        }
      }
    }

    /** Records that the handshake is over, because it is complete or the connection is closed. */
    public void handshakeEnded() {
      synchronized (ConnectTurns.this) {
        shakingHands = shakingHands == this ? null : shakingHands;
      }
    }

    /** Records that the connection has achieved something. */
    public void succeeded() {
      synchronized (ConnectTurns.this) {
        answered.recoveries += keepsFailing() ? 1 : 0;
        answeredFailures = 0;
        silentFailures = 0;
        bytes = 0;
      }
    }

    /** Records that the connection has failed, and so begins a pause. */
    public void failed(Allowance allowance, long nowMs) {
      synchronized (ConnectTurns.this) {
        sharesTurns = heard || allowance != Allowance.NOTHING;
        if (heard) {
          line = answered;
          line.lastTurnMs = nowMs;
          double growth = allowance == Allowance.EVERYTHING ? GROWTH : RESTRICTED_GROWTH;
          pauseMs = answeredFailures++ == 0 ? (double) firstPauseMs : pauseMs * growth;
          pauseEndsMs = nowMs + pauseMs;
          spacingMs = Math.min(SPACING_MS_MAX, (bytes + HEADER_BYTES) * MS_PER_BYTE);
        } else {
          line = silent;
          double ownPauseMs = sharesTurns ? Double.POSITIVE_INFINITY : IDLE_PAUSE_MS;
          pauseEndsMs = nowMs + (++silentFailures > FREE_SILENT_FAILURES ? ownPauseMs : 0);
          spacingMs =
              Math.min(
                  silentFailures * SILENT_SPACING_STEP_MS,
                  Math.max(SILENT_SPACING_MS_MAX, bytes * MS_PER_BYTE));
        }
        recoveriesAtFailure = line.recoveries;
      }
    }

    /** Returns whether several answered connections in a row have achieved nothing. */
    public boolean keepsFailing() {
      synchronized (ConnectTurns.this) {
        return answeredFailures >= LASTING_FAILURES;
      }
    }
  }
}

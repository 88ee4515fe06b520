package io.sluice.sync.sender.core;

import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.link.RoundTrip;

/**
 * Measures silence and lack of progress on a feed's connection, and says when they last too long.
 * Pure; owned by one feed.
 */
final class Watchdog {
  /** The time-out for connecting doubles after each expiry, and starts over after this many. */
  private static final int CONNECT_DOUBLINGS = 5;

  /** On an unknown link without an alternative, a short first time-out would gain nothing. */
  private static final int UNKNOWN_LINK_DOUBLINGS = 2;

  private static final long EAGER_CONNECT_MS = 1_500;

  /** After this many short attempts, one is long enough for the slowest links. */
  private static final int EAGER_ATTEMPTS_MAX = 200;

  private final SyncSenderOptions options;
  private final RoundTrip roundTrip;
  private int connectTimeouts;
  private int eagerTimeouts;

  private long heardAtMs;
  private long saidAtMs;
  private long lullAtMs = Long.MIN_VALUE;

  /** When an announced range last made progress of any kind. */
  private long movedAtMs;

  Watchdog(SyncSenderOptions options, RoundTrip roundTrip) {
    this.options = options;
    this.roundTrip = roundTrip;
  }

  /** For how long no announced range has made progress. */
  long unmovedMs(long nowMs) {
    return nowMs - movedAtMs;
  }

  /** Restarts all measurements, for a new phase. */
  void restart(long nowMs) {

    heardAtMs = nowMs;
    saidAtMs = nowMs;
    movedAtMs = nowMs;
  }

  void heard(long nowMs) {
    heardAtMs = nowMs;
  }

  void said(long nowMs) {
    saidAtMs = nowMs;
  }

  void moved(long nowMs) {
    movedAtMs = nowMs;
  }

  /**
   * For a connection that is being opened.
   *
   * @return null while there is time
   */
  Trouble connectOverdue(Receivers receivers, long nowMs) {
    int first = roundTrip.known() || receivers.hasAlternative() ? 0 : UNKNOWN_LINK_DOUBLINGS;
    int doublings = (first + connectTimeouts / receivers.size()) % CONNECT_DOUBLINGS;
    // Measured from the last progress: the PONGs of a receiver that hangs do not count.
    if (unmovedMs(nowMs) < (options.connectMsMax() << doublings) + roundTrip.allowanceMs()) {
      return null;
    }
    connectTimeouts++;
    return silence(receivers.currentText(), unmovedMs(nowMs));
  }

  /**
   * Like {@link #connectOverdue}, for a TCP handshake that must notice the link's return soon. The
   * kernel doubles the time between its attempts, so a new connection is faster than a patient one.
   */
  Trouble eagerConnectOverdue(Receivers receivers, long nowMs) {
    if (eagerTimeouts == EAGER_ATTEMPTS_MAX) {
      Trouble overdue = connectOverdue(receivers, nowMs);
      eagerTimeouts = overdue == null ? eagerTimeouts : 0;
      return overdue;
    }
    long attemptMs = Math.max(EAGER_CONNECT_MS, roundTrip.firstExchangeMs() * 5 / 4);
    if (unmovedMs(nowMs) < (eagerTimeouts % 4 == 0 ? 2 * attemptMs : attemptMs)) {
      return null;
    }
    eagerTimeouts++;
    return silence(receivers.currentText(), unmovedMs(nowMs));
  }

  /** A connection was opened in time. */
  void connected() {
    connectTimeouts = 0;
    eagerTimeouts = 0;
  }

  /** Returns true once for each heartbeat interval in which nothing was sent. */
  boolean takeLull(long nowMs) {
    boolean lull = nowMs - Math.max(saidAtMs, lullAtMs) >= options.heartbeatMs();
    lullAtMs = lull ? nowMs : lullAtMs;
    return lull;
  }

  long unsaidMs(long nowMs) {
    return nowMs - saidAtMs;
  }

  /**
   * @param owed what the receiver should do next and has not done; null for nothing
   * @return null while there is time
   */
  Trouble overdue(String receiver, String owed, long nowMs) {
    if (nowMs - heardAtMs >= options.silenceMsMax() + roundTrip.allowanceMs()) {
      return silence(receiver, nowMs - heardAtMs);
    }
    long stuckMs = nowMs - movedAtMs;
    return owed != null && stuckMs >= options.progressMsMax() + roundTrip.allowanceMs()
        ? new Trouble(
            Trouble.Cause.TRANSFER,
            receiver + " is connected, but " + owed + " for " + stuckMs + " ms")
        : null;
  }

  private static Trouble silence(String receiver, long silentMs) {
    return new Trouble(Trouble.Cause.UNREACHABLE, receiver + ": no answer for " + silentMs + " ms");
  }
}

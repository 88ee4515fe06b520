package io.sluice.sync.sender.core;

import io.sluice.sync.sender.config.SyncSenderOptions;

/**
 * Measures silence and lack of progress on a feed's connection, and says when they last too long.
 * Pure; owned by one feed.
 */
final class Watchdog {
  /** The time-out for connecting doubles after each expiry, and starts over after this many. */
  private static final int CONNECT_DOUBLINGS = 5;

  /** On an unknown link without an alternative, a short first time-out would gain nothing. */
  private static final int UNKNOWN_LINK_DOUBLINGS = 2;

  private final SyncSenderOptions options;
  private final RoundTrip roundTrip;
  private int connectTimeouts;

  private long heardAtMs;
  private long saidAtMs;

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

  /** A connection was opened in time. */
  void connected() {
    connectTimeouts = 0;
  }

  boolean heartbeatDue(long nowMs) {
    return nowMs - saidAtMs >= options.heartbeatMs();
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

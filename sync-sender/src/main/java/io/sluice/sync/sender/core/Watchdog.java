package io.sluice.sync.sender.core;

import io.sluice.sync.sender.config.SyncSenderOptions;

/**
 * Measures silence and lack of progress on a feed's connection, and says when they last too long.
 * Pure; owned by one feed.
 */
final class Watchdog {
  private final SyncSenderOptions options;
  private long restartedAtMs;
  private long heardAtMs;
  private long saidAtMs;

  /** When an announced range last made progress of any kind. */
  private long movedAtMs;

  Watchdog(SyncSenderOptions options) {
    this.options = options;
  }

  /** For how long no announced range has made progress. */
  long unmovedMs(long nowMs) {
    return nowMs - movedAtMs;
  }

  /** Restarts all measurements, for a new phase. */
  void restart(long nowMs) {
    restartedAtMs = nowMs;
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
  Trouble connectOverdue(String receiver, long nowMs) {
    long silentMs = nowMs - restartedAtMs;
    return silentMs >= options.connectMsMax() ? silence(receiver, silentMs) : null;
  }

  boolean heartbeatDue(long nowMs) {
    return nowMs - saidAtMs >= options.heartbeatMs();
  }

  /**
   * @param owed what the receiver should do next and has not done; null for nothing
   * @return null while there is time
   */
  Trouble overdue(String receiver, String owed, long nowMs) {
    if (nowMs - heardAtMs >= options.silenceMsMax()) {
      return silence(receiver, nowMs - heardAtMs);
    }
    long stuckMs = nowMs - movedAtMs;
    return owed != null && stuckMs >= options.progressMsMax()
        ? new Trouble(
            Trouble.Cause.TRANSFER,
            receiver + " is connected, but " + owed + " for " + stuckMs + " ms")
        : null;
  }

  private static Trouble silence(String receiver, long silentMs) {
    return new Trouble(Trouble.Cause.UNREACHABLE, receiver + ": no answer for " + silentMs + " ms");
  }
}

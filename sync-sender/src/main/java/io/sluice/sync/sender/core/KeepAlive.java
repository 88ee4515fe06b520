package io.sluice.sync.sender.core;

import io.sluice.common.sync.PingToken;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.sync.sender.config.SyncSenderOptions;
import java.util.Optional;

/**
 * Decides when a session sends a PING, and for how long it stays open without data. On a metered
 * link, both ends are silent while the receiver owes nothing. Pure; owned by one feed.
 */
final class KeepAlive {
  /** Below the time-outs of the receiver and of most NAT routers, and above one row a minute. */
  private static final long SILENCE_MS = 90_000;

  /** A quiet feed checks its receiver after this many times {@link SyncSenderOptions#idleMsMax}. */
  private static final int QUIET_FACTOR = 10;

  // A handshake costs as much as a silent connection does in about an hour.
  private static final int METERED_QUIET_FACTOR = 60;
  private static final int METERED_IDLE_FACTOR = 20;

  /** A silent session without data ends before a proxy would close it and so cause the next one. */
  private static final int UNUSED_IDLE_DIVISOR = 3;

  private final SyncSenderOptions options;
  private final Watchdog watchdog;
  private boolean supported;
  private boolean metered;
  private Receiver receiver = Receiver.SPEAKING;

  private enum Receiver {
    SPEAKING,
    ASKED_FOR_SILENCE,
    SILENT
  }

  KeepAlive(SyncSenderOptions options, Watchdog watchdog) {
    this.options = options;
    this.watchdog = watchdog;
  }

  void metered(boolean wanted) {
    metered = wanted;
  }

  /** Begins a connection. */
  void greeted(int protocolVersion) {
    supported = protocolVersion >= Opening.VERSION_6;
    receiver = Receiver.SPEAKING;
  }

  /** Follows the receiver's state, which the PINGs of a file's chunks change too. */
  void answered(Frame.Pong pong) {
    if (pong.token() != 0) {
      receiver = PingToken.asksForSilence(pong.token()) ? Receiver.SILENT : Receiver.SPEAKING;
    }
  }

  /** Returns whether the receiver sends only what it owes. */
  boolean isSilent() {
    return receiver == Receiver.SILENT;
  }

  /** Returns the PING that is due. */
  Optional<Frame.Ping> poll(boolean owed, long nowMs) {
    long unsaidMs = watchdog.unsaidMs(nowMs);
    if (!saves() || owed) {
      return unsaidMs >= options.heartbeatMs() ? ping(Receiver.SPEAKING, 1) : Optional.empty();
    }
    return receiver == Receiver.SPEAKING || unsaidMs >= SILENCE_MS
        ? ping(Receiver.ASKED_FOR_SILENCE, PingToken.forSilence(1))
        : Optional.empty();
  }

  private Optional<Frame.Ping> ping(Receiver next, long token) {
    receiver = next;
    return Optional.of(new Frame.Ping(token));
  }

  /** Returns the time without data after which the session ends. */
  long idleMsMax(boolean hadData) {
    if (!saves()) {
      return options.idleMsMax();
    }
    return hadData
        ? METERED_IDLE_FACTOR * options.idleMsMax()
        : options.idleMsMax() / UNUSED_IDLE_DIVISOR;
  }

  /**
   * Returns the time after which a feed without data asks whether the receiver has lost any, or has
   * room for series that wait.
   */
  long quietMs(boolean seriesWait) {
    long quietMs = (saves() ? METERED_QUIET_FACTOR : QUIET_FACTOR) * options.idleMsMax();
    return seriesWait ? quietMs / QUIET_FACTOR : quietMs;
  }

  private boolean saves() {
    return metered && supported;
  }
}

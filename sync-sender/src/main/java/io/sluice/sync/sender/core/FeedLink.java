package io.sluice.sync.sender.core;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.sender.config.SyncSenderOptions;
import java.util.List;

/**
 * The connection of one feed: to which of the receiver's nodes it goes, when it is given up, and
 * when and where the next one is tried. Holds the feed's phase, which follows from it. Pure; owned
 * by one feed.
 */
final class FeedLink {
  /** Handshakes in a row that may end with SHAKE_AGAIN before that counts as a failure. */
  private static final int SHAKES_QUIET_MAX = 2;

  /**
   * A quiet feed shakes hands again after this many times {@link SyncSenderOptions#idleMsMax}: the
   * receiver may have lost something, or refuse the feed by now.
   */
  private static final int QUIET_IDLE_TIMES = 10;

  private final SyncSenderOptions options;
  private final Receivers receivers;
  private final RangeFlow ranges;
  private final FeedHealth health;
  private final Watchdog watchdog;
  private final List<FeedEffect> effects;

  private FeedPhase phase = FeedPhase.IDLE;

  /** When to connect again, in the phases WAITING and QUIET. */
  private long retryAtMs;

  private boolean onlyNotifies;

  FeedLink(
      SyncSenderOptions options,
      Receivers receivers,
      RangeFlow ranges,
      FeedHealth health,
      Watchdog watchdog,
      List<FeedEffect> effects) {
    this.options = options;
    this.receivers = receivers;
    this.ranges = ranges;
    this.health = health;
    this.watchdog = watchdog;
    this.effects = effects;
  }

  /** Sets whether the pipe is stopped or dropped, so that a failure needs no operator. */
  void onlyNotifies(boolean notifies) {
    onlyNotifies = notifies;
  }

  FeedPhase phase() {
    return phase;
  }

  /** Whether there is neither a connection nor anything that will lead to one by itself soon. */
  boolean isDown() {
    return phase == FeedPhase.IDLE || phase == FeedPhase.WAITING || phase == FeedPhase.QUIET;
  }

  void enter(FeedPhase next, long nowMs) {
    phase = next;
    watchdog.restart(nowMs);
  }

  void connect(long nowMs) {
    connectTo(receivers.choose(nowMs), nowMs);
  }

  /** Connects to the better address that has answered, instead of the current one. */
  void move(long nowMs) {
    receivers.move();
    close(FeedPhase.CONNECTING);
    connectTo(receivers.current(), nowMs);
  }

  private void connectTo(HostPort address, long nowMs) {
    enter(FeedPhase.CONNECTING, nowMs);
    effects.add(new FeedEffect.Connect(address));
  }

  /** Ends the connection, and with it the session and its open files. */
  void close(FeedPhase next) {
    effects.add(new FeedEffect.Disconnect());
    ranges.end();
    receivers.disconnected();
    phase = next;
  }

  /** Closes the connection until there is something to send, or for a long time. */
  void closeWhileIdle(long nowMs) {
    close(FeedPhase.QUIET);
    retryAtMs = nowMs + QUIET_IDLE_TIMES * options.idleMsMax();
  }

  /** Closes the connection and tries again soon, without counting a failure. */
  void retrySoon(long nowMs) {
    close(FeedPhase.WAITING);
    retryAtMs = nowMs + options.retryDelayMsFirst();
  }

  boolean retryDue(long nowMs) {
    return nowMs >= retryAtMs;
  }

  // ------------------------------------------------------------------ failures

  /**
   * The receiver ends the connection.
   *
   * @param dropped see {@link #fail}
   */
  void refused(Frame.Refused refused, boolean dropped, long nowMs) {
    if (refused.code() == Refusal.SHAKE_AGAIN && health.failuresInRow() < SHAKES_QUIET_MAX) {
      effects.add(FeedLog.shakingAgain(refused.text()));
      health.triedInVain();
      waitAndRetry(dropped, nowMs);
      return;
    }
    if (refused.code() == Refusal.OLD_PIPE) {
      effects.add(new FeedEffect.GiveWay());
    }
    Trouble trouble = Trouble.of(refused.code(), refused.text());
    if (anotherNodeMayAccept(refused.code())) {
      failOver(trouble, dropped, nowMs);
    } else {
      fail(trouble, dropped, nowMs);
    }
  }

  private boolean anotherNodeMayAccept(Refusal code) {
    return switch (code) {
      case STOPPING, TOO_MANY_CONNECTIONS -> true;
      // Another node may reach the target's leader; this one is tried once more before.
      case UNAVAILABLE -> health.failuresInRow() > 0;
      // White lists and versions may differ between nodes; only the sink's answer is final.
      default -> !receivers.atSink() && phase == FeedPhase.OPENING;
    };
  }

  /** The connection broke, or could not be made. */
  void lost(String text, boolean dropped, long nowMs) {
    Trouble trouble = new Trouble(Trouble.Cause.UNREACHABLE, text);
    boolean worked = phase != FeedPhase.CONNECTING && phase != FeedPhase.OPENING;
    if (worked && health.failuresInRow() == 0) {
      // The same node is tried once more: it may hold half of a file.
      fail(trouble, dropped, nowMs);
    } else {
      failOver(trouble, dropped, nowMs);
    }
  }

  /**
   * What the receiver should have done by now.
   *
   * @param owed what a session waits for; null for nothing
   * @return null while there is time
   */
  Trouble overdue(String owed, long nowMs) {
    return phase == FeedPhase.CONNECTING || phase == FeedPhase.OPENING
        ? watchdog.connectOverdue(receivers.currentText(), nowMs)
        : watchdog.overdue(receivers.currentText(), owed, nowMs);
  }

  /** Fails, and tries another of the receiver's nodes next if there is one. */
  void failOver(Trouble what, boolean dropped, long nowMs) {
    receivers.leaveAside(nowMs);
    fail(what, dropped, nowMs);
  }

  /**
   * Closes the connection and tries again after a delay that grows with each failure.
   *
   * @param dropped whether the pipe was dropped, so that the receiver only has to be told
   */
  void fail(Trouble what, boolean dropped, long nowMs) {
    health.failed(what, phase == FeedPhase.FEEDING, nowMs);
    waitAndRetry(dropped, nowMs);
    if (onlyNotifies) {
      if (health.failuresInRow() == 1) {
        effects.add(FeedLog.noticeFailed(what));
      }
    } else if (health.worthLogging()) {
      effects.add(
          FeedLog.failed(
              what, health.failuresInRow(), retryAtMs - nowMs, receivers.nextText(nowMs)));
    }
  }

  private void waitAndRetry(boolean dropped, long nowMs) {
    close(FeedPhase.WAITING);
    retryAtMs = nowMs + health.retryDelayMs(receivers.size(), dropped);
  }
}

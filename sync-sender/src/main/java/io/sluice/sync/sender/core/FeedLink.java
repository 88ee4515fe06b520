package io.sluice.sync.sender.core;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.link.Allowance;
import io.sluice.sync.sender.core.link.ConnectTurns;
import io.sluice.sync.sender.core.link.SendTurns;
import java.util.List;

/**
 * The connection of one feed: to which of the receiver's nodes it goes, when it is given up, and
 * when and where the next one is tried. Holds the feed's phase, which follows from it. Pure; owned
 * by one feed.
 */
final class FeedLink {
  /** Handshakes in a row that may end with SHAKE_AGAIN before that counts as a failure. */
  private static final int SHAKES_QUIET_MAX = 2;

  /** For this long after bytes last arrived, a link is expected to return at any moment. */
  private static final long INTERMITTENT_MS = 120_000;

  private static final long INTERMITTENT_RETRY_MS = 500;

  private final SyncSenderOptions options;
  private final ConnectTurns.Caller caller;
  private final SendTurns.Handshake handshake;
  private final Receivers receivers;
  private final RangeFlow ranges;
  private final FeedHealth health;
  private final Watchdog watchdog;
  private final List<FeedEffect> effects;

  private FeedPhase phase = FeedPhase.IDLE;

  /** When to connect again, in the phases WAITING and QUIET. */
  private long retryAtMs;

  private boolean onlyNotifies;
  private boolean liveFirst;
  private Allowance allowance = Allowance.EVERYTHING;

  /** Whether TCP has connected in the present attempt. */
  private boolean reached;

  /** Null unless the connection is silent and is kept nevertheless. */
  private Outage outage;

  private long intermittentUntilMs = Long.MIN_VALUE;

  /** The failures of additional attempts on an intermittent link do not count before this time. */
  private long countsFromMs = Long.MIN_VALUE;

  FeedLink(
      SyncSenderOptions options,
      ConnectTurns.Caller caller,
      SendTurns.Handshake handshake,
      Receivers receivers,
      RangeFlow ranges,
      FeedHealth health,
      Watchdog watchdog,
      List<FeedEffect> effects) {
    this.options = options;
    this.caller = caller;
    this.handshake = handshake;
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

  /** Sets whether new rows must arrive within seconds of the link's return. */
  void liveFirst(boolean wanted) {
    liveFirst = wanted;
  }

  void allow(Allowance allowed) {
    allowance = allowed;
  }

  /** A feed gives up connections early only while new ones are easy to get. */
  private boolean eager() {
    return liveFirst && !onlyNotifies && !caller.keepsFailing();
  }

  FeedPhase phase() {
    return phase;
  }

  /** Whether there is neither a connection nor anything that will lead to one by itself soon. */
  boolean isDown() {
    return phase == FeedPhase.IDLE
        || phase == FeedPhase.WAITING
        || phase == FeedPhase.QUIET
        || phase == FeedPhase.PAUSED;
  }

  void enter(FeedPhase next, long nowMs) {
    if (next == FeedPhase.HELLO || next == FeedPhase.NOTICE) {
      watchdog.connected();
    } else if (next == FeedPhase.FEEDING) {
      caller.handshakeEnded();
      handshake.ended();
    }
    outage = null;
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
    caller.connecting();
    // An attempt after a failure may get no answer, so it must not slow the other feeds yet.
    if (phase == FeedPhase.QUIET) {
      handshake.progressed(nowMs);
    }
    reached = false;
    enter(FeedPhase.CONNECTING, nowMs);
    effects.add(new FeedEffect.Connect(address));
  }

  /** Ends the connection, and with it the session and its open files. */
  void close(FeedPhase next) {
    effects.add(new FeedEffect.Disconnect());
    caller.handshakeEnded();
    handshake.ended();
    ranges.end();
    receivers.disconnected();
    outage = null;
    phase = next;
  }

  /** Closes the connection until there is something to send, or until the given time. */
  void closeWhileIdle(long untilMs) {
    close(FeedPhase.QUIET);
    retryAtMs = untilMs;
  }

  /** Closes the connection and tries again soon, without counting a failure. */
  void retrySoon(long nowMs) {
    close(FeedPhase.WAITING);
    retryAtMs = nowMs + options.retryDelayMsFirst();
  }

  void connectIfDue(long nowMs) {
    if (nowMs >= retryAtMs && caller.takeTurn(nowMs)) {
      connect(nowMs);
    }
  }

  /** Bytes have come from the receiver. */
  void heard(long nowMs) {
    reached = true;
    watchdog.heard(nowMs);
    if (phase != FeedPhase.FEEDING) {
      handshake.progressed(nowMs);
    }
    if (outage != null) {
      outage = null;
      watchdog.moved(nowMs);
      health.reachable();
      effects.add(new FeedEffect.Log(false, receivers.currentText() + " answers again"));
    }
  }

  /** Bytes of a file have reached the receiver. */
  void delivered(long nowMs) {
    watchdog.moved(nowMs);
    health.bytesArrive();
    if (health.failuresInRow() == 0) {
      caller.succeeded();
    }
    intermittentUntilMs = nowMs + INTERMITTENT_MS;
    countsFromMs = nowMs;
  }

  void probed(FeedEvent.Probed probed, long nowMs) {
    if (receivers.probed(probed, nowMs) && outage != null) {
      outage.probeAnswered(nowMs);
    }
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
   * Checks the time-outs, and acts on one that has expired.
   *
   * @param owed what a session waits for; null for nothing
   * @return whether the receiver is on time
   */
  boolean onTime(String owed, boolean dropped, long nowMs) {
    Trouble overdue =
        switch (phase) {
          case CONNECTING ->
              eager() && !reached
                  ? watchdog.eagerConnectOverdue(receivers, nowMs)
                  : watchdog.connectOverdue(receivers, nowMs);
          case OPENING -> watchdog.connectOverdue(receivers, nowMs);
          default -> watchdog.overdue(receivers.currentText(), owed, nowMs);
        };
    if (overdue == null) {
      return true;
    }
    if (outage == null && worthKeeping(overdue)) {
      outage = new Outage(options, nowMs);
    }
    if (outage == null) {
      failOver(overdue, dropped, nowMs);
    } else {
      endure(overdue, nowMs);
    }
    return false;
  }

  private boolean worthKeeping(Trouble overdue) {
    return !eager()
        && phase == FeedPhase.FEEDING
        && overdue.cause() == Trouble.Cause.UNREACHABLE
        && !ranges.isEmpty()
        && !receivers.hasAlternative();
  }

  private void endure(Trouble silence, long nowMs) {
    if (outage.over(nowMs)) {
      close(FeedPhase.CONNECTING);
      connect(nowMs);
      return;
    }
    if (outage.takeReport(nowMs)) {
      health.failed(silence, true, nowMs);
      if (health.worthLogging()) {
        effects.add(FeedLog.stillWaiting(silence, health.failuresInRow()));
      }
    }
    if (outage.takeProbe(nowMs)) {
      receivers.probeCurrent();
    }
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
    caller.failed(allowance, nowMs);
    boolean intermittent =
        what.cause() == Trouble.Cause.UNREACHABLE
            && (eager()
                || (nowMs < intermittentUntilMs && !onlyNotifies && !receivers.hasAlternative()));
    if (intermittent && nowMs < countsFromMs && phase != FeedPhase.FEEDING) {
      close(FeedPhase.WAITING);
      retryAtMs = nowMs + INTERMITTENT_RETRY_MS;
      return;
    }
    health.failed(what, phase == FeedPhase.FEEDING, nowMs);
    waitAndRetry(dropped, nowMs);
    countsFromMs = retryAtMs;
    if (intermittent) {
      retryAtMs = Math.min(retryAtMs, nowMs + INTERMITTENT_RETRY_MS);
    }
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

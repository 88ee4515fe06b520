package io.sluice.sync.sender.net;

import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.sender.port.SourceRegion;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares the next handshake of a feed whose HELLO was refused as outdated. A restored sender
 * looks like a deposed leader, or like a node that has missed a DROP PIPE. Unlike them, it can
 * commit a new epoch, and its ConfigNodes confirm the pipe (ADR 53).
 *
 * <p>The methods run on the feed's event loop.
 */
final class HandshakeRecovery {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private final SourceRegion region;
  private final Executor workers;
  private final AtomicBoolean working = new AtomicBoolean();
  private final AtomicReference<Frame.CurrentPipes> confirmed = new AtomicReference<>();
  private volatile boolean hasEpoch;
  private volatile long lostAfter;
  private volatile long deliveredTo;
  private boolean awaitsWelcome;
  private boolean superseded;

  HandshakeRecovery(SourceRegion region, Executor workers) {
    this.region = region;
    this.workers = workers;
  }

  /** Sends what must precede a HELLO. Each confirmation is used only once. */
  void beforeHello(FeedConnection connection) {
    awaitsWelcome = true;
    lostAfter = 0;
    deliveredTo = 0;
    Frame.CurrentPipes pipes = confirmed.getAndSet(null);
    if (pipes != null && connection.version() >= Opening.VERSION_4) {
      connection.send(pipes);
    }
  }

  /** Sends the history by which a receiver can tell the notice of a copy from the original's. */
  void beforeNotice(FeedConnection connection) {
    awaitsWelcome = false;
    if (connection.version() >= Opening.VERSION_4) {
      connection.send(new Frame.LogHistory(region.epochs(), region.logEnd()));
    }
  }

  /** Observes a frame from the receiver. */
  void received(Frame.FromReceiver frame) {
    if (frame instanceof Frame.LostAfter lost) {
      lostAfter = lost.index();
    } else if (frame instanceof Frame.DeliveredTo delivered) {
      deliveredTo = delivered.index();
    } else if (frame instanceof Frame.Welcome welcome) {
      deliveredTo = Math.max(deliveredTo, welcome.start());
      awaitsWelcome = false;
      superseded = false;
    } else if (awaitsWelcome && frame instanceof Frame.Refused refused) {
      awaitsWelcome = false;
      superseded |= refused.code() == Refusal.OLD_PIPE;
      boolean confirm = superseded;
      if ((confirm || refused.code() == Refusal.SHAKE_AGAIN) && !working.getAndSet(true)) {
        workers.execute(() -> prepare(confirm));
      }
    }
  }

  /** Returns the index of the session's LOST_AFTER, or 0 if it had none. Any thread. */
  long lostAfter() {
    return lostAfter;
  }

  /**
   * Returns the index up to which pipes had delivered the log when the session began. Any thread.
   */
  long deliveredTo() {
    return deliveredTo;
  }

  private void prepare(boolean confirm) {
    try {
      if (!hasEpoch) {
        region.beginEpoch();
        hasEpoch = true;
      }
      if (confirm) {
        confirmed.set(new Frame.CurrentPipes(region.currentPipes()));
      }
    } catch (IOException e) {
      LOG.debug("Region {}: will try again after the next refusal", region.id(), e);
    } finally {
      working.set(false);
    }
  }
}

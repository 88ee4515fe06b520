package io.sluice.sync.sender.net;

import io.netty.channel.EventLoop;
import io.sluice.sync.sender.core.FeedEffect;
import io.sluice.sync.sender.core.FeedEvent;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a feed that its region has grown, and times the feed's linger. A busy region costs one
 * event at a time, and only one during a linger that no priority series can end. Used on the feed's
 * event loop, except {@link #raise}.
 */
final class AdvanceSignal {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private final EventLoop loop;
  private final Consumer<FeedEvent> step;

  /** Set while further advances would tell the feed nothing new. */
  private final AtomicBoolean raised = new AtomicBoolean();

  /** Null unless the feed lingers. */
  private ScheduledFuture<?> timer;

  private long token;
  private long delayMs;

  /** Whether an advance can end the linger. */
  private boolean watchful;

  AdvanceSignal(EventLoop loop, Consumer<FeedEvent> step) {
    this.loop = loop;
    this.step = step;
  }

  /** Reports an advance. Any thread. */
  void raise() {
    if (raised.compareAndSet(false, true)) {
      try {
        loop.execute(
            () -> {
              raised.set(lingers() && !watchful);
              step.accept(new FeedEvent.Advanced());
            });
      } catch (RejectedExecutionException e) {
        LOG.debug("event after close", e);
      }
    }
  }

  void linger(FeedEffect.Linger linger, boolean watchesPriorities) {
    cancelLinger();
    watchful = watchesPriorities;
    token = linger.token();
    delayMs = linger.delayMs();
    timer = loop.schedule(this::endLinger, delayMs, TimeUnit.MILLISECONDS);
  }

  boolean lingers() {
    return timer != null;
  }

  /** Returns whether the current linger began before ALTER PIPESINK lowered it to this time. */
  boolean outlasts(long lingerMs) {
    return delayMs > Math.max(lingerMs, RowStream.BUSY_LINGER_MS_MAX);
  }

  /** Lets the feed open its next range. */
  void endLinger() {
    cancelLinger();
    step.accept(new FeedEvent.Lingered(token));
  }

  /** Ends a linger without an event, because the session has ended. */
  void cancelLinger() {
    if (lingers()) {
      timer.cancel(false);
      timer = null;
      raised.set(false);
    }
  }
}

package io.sluice.datanode.membership;

import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that another process has taken over this node's identity: one that was started on a copy
 * of its folder while this one was unreachable. ConfigNodes then send heartbeats to that one only.
 * After a while without heartbeats, this node asks a ConfigNode whether its registration is still
 * valid, and ends if it is not. While no ConfigNode answers, it continues.
 */
public final class IdentityWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(IdentityWatch.class);

  private final Confirmation confirmation;
  private final Options options;
  private final MonotonicClock clock;
  private final Consumer<String> onRefused;
  private final AtomicLong heardAtMs;
  private final AtomicBoolean checkRequested = new AtomicBoolean();
  private final Lane lane = Lane.serial("identity-watch");
  private volatile boolean started;

  /** Asks the leading ConfigNode, see {@link ClusterMembership#confirm}. */
  @FunctionalInterface
  public interface Confirmation {
    /** Null when this node's registration is valid; otherwise why not. */
    String refusal() throws StatusException;
  }

  /**
   * @param silenceMsMax after this time without a heartbeat, a ConfigNode is asked
   * @param lookEveryMs how often that is checked
   */
  public record Options(long silenceMsMax, long lookEveryMs) {
    public static final Options DEFAULT = new Options(10_000, 1_000);
  }

  /**
   * @param onRefused called once, with the reason; must not wait for {@link #close}
   */
  public IdentityWatch(
      Confirmation confirmation,
      Options options,
      MonotonicClock clock,
      Consumer<String> onRefused) {
    this.confirmation = confirmation;
    this.options = options;
    this.clock = clock;
    this.onRefused = onRefused;
    this.heardAtMs = new AtomicLong(clock.nowMs());
  }

  /** Begins; to be called when other nodes can reach this one. */
  public IdentityWatch start() {
    heard();
    started = true;
    lane.repeat(0, options.lookEveryMs(), this::check);
    return this;
  }

  /** A ConfigNode of this cluster has just sent a heartbeat. */
  public void heard() {
    heardAtMs.set(clock.nowMs());
  }

  /** Asks a ConfigNode now whether the registration is still valid. Returns at once. */
  public void checkNow() {
    if (!checkRequested.getAndSet(true) && started) {
      lane.offer(this::check);
    }
  }

  private void check() {
    boolean requested = checkRequested.getAndSet(false);
    if (!requested && clock.nowMs() - heardAtMs.get() < options.silenceMsMax()) {
      return;
    }
    try {
      String refusal = confirmation.refusal();
      if (refusal != null && !lane.isShutdown()) {
        lane.discardWaiting();
        onRefused.accept(refusal);
      }
      heard();
    } catch (StatusException e) {
      LOG.warn(
          "No ConfigNode has spoken to this node for {} ms, nor does one answer: {}",
          clock.nowMs() - heardAtMs.get(),
          e.getMessage());
    }
  }

  @Override
  public void close() {
    lane.shutdownNow();
  }
}

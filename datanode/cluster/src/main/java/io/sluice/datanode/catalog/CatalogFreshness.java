package io.sluice.datanode.catalog;

import io.sluice.common.node.CatalogLease;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refreshes the catalog for requests that must continue when no ConfigNode is reachable (ADR 37).
 * Concurrent requests share one call to the ConfigNode. The time limits count from the first call
 * that went unanswered, so an outage delays requests once, not each of them. Thread-safe.
 */
public final class CatalogFreshness {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogFreshness.class);

  /** Long enough for the ConfigNodes to elect a new leader. */
  static final long REFRESH_WAIT_MS_MAX = 3_000;

  /** Ends with the lease if the renewal began on time, so that steady writes never wait. */
  private static final long LEASE_WAIT_MS_MAX = CatalogLease.DURATION_MS / 2;

  private static final long NEVER = Long.MAX_VALUE;

  /** One call to the ConfigNodes that updates this node's catalog. */
  @FunctionalInterface
  public interface Fetch {
    void run() throws StatusException;
  }

  /** A fetch and the requests that wait for it; all of them arrived before it began. */
  private static final class Round {
    private final long requestedAtMs;
    private final CountDownLatch done = new CountDownLatch(1);
    private volatile boolean succeeded;

    Round(long requestedAtMs) {
      this.requestedAtMs = requestedAtMs;
    }
  }

  private final Fetch fetch;
  private final Executor executor;
  private final MonotonicClock clock;

  private volatile long leaseEndsAtMs = Long.MIN_VALUE;
  private volatile long renewAtMs = Long.MIN_VALUE;
  private volatile long unansweredSinceMs = NEVER;

  /** The round that has not begun yet; null if there is none. */
  private Round next;

  private long heartbeatAtMs;
  private boolean failing;

  /**
   * Creates an instance without a lease.
   *
   * @param executor runs the fetches, one at a time
   */
  public CatalogFreshness(Fetch fetch, Executor executor, MonotonicClock clock) {
    this.fetch = fetch;
    this.executor = executor;
    this.clock = clock;
    this.heartbeatAtMs = clock.nowMs();
  }

  /**
   * Fetches the catalog unless the ConfigNodes are unreachable.
   *
   * @return whether the catalog has every change that was acknowledged before this call
   */
  public boolean refreshIfReachable() {
    return await(request(), REFRESH_WAIT_MS_MAX);
  }

  /**
   * Ensures that the catalog has no database whose deletion was acknowledged before this call,
   * unless the ConfigNodes are unreachable. Returns at once while the lease is valid.
   */
  public void renewLease() {
    long nowMs = clock.nowMs();
    if (nowMs < renewAtMs) {
      return;
    }
    long endsAtMs = leaseEndsAtMs;
    if (nowMs < endsAtMs) {
      renewAtMs = endsAtMs;
      request();
    } else {
      await(request(), LEASE_WAIT_MS_MAX);
    }
  }

  /**
   * Reports a ConfigNode's heartbeat. After a silence, it makes requests wait for fetches again.
   */
  public synchronized void heartbeatReceived() {
    long nowMs = clock.nowMs();
    if (nowMs - heartbeatAtMs >= REFRESH_WAIT_MS_MAX) {
      unansweredSinceMs = NEVER;
    } else if (failing) {
      // A heartbeat alone does not prove that calls in the other direction arrive.
      request();
    }
    heartbeatAtMs = nowMs;
  }

  private synchronized Round request() {
    long nowMs = clock.nowMs();
    unansweredSinceMs = Math.min(unansweredSinceMs, nowMs);
    if (next != null) {
      return next;
    }
    Round round = new Round(nowMs);
    next = round;
    try {
      executor.execute(() -> run(round));
    } catch (RejectedExecutionException e) {
      LOG.debug("The catalog is not refreshed because this node is stopping", e);
      round.done.countDown();
    }
    return round;
  }

  private boolean await(Round round, long waitMsMax) {
    long nowMs = clock.nowMs();
    long waitedMs = nowMs - Math.min(unansweredSinceMs, nowMs);
    try {
      return round.done.await(waitMsMax - waitedMs, TimeUnit.MILLISECONDS) && round.succeeded;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void run(Round round) {
    synchronized (this) {
      next = null;
    }
    long beganAtMs = clock.nowMs();
    try {
      fetch.run();
      round.succeeded = true;
      succeeded(beganAtMs);
    } catch (StatusException e) {
      failed(beganAtMs, e);
    } finally {
      round.done.countDown();
    }
  }

  private synchronized void succeeded(long beganAtMs) {
    leaseEndsAtMs = beganAtMs + CatalogLease.DURATION_MS;
    renewAtMs = leaseEndsAtMs - LEASE_WAIT_MS_MAX;
    restartWait();
    if (failing) {
      failing = false;
      LOG.info("A ConfigNode is reachable again: queries use the current catalog");
    }
  }

  private synchronized void failed(long beganAtMs, StatusException cause) {
    long nowMs = clock.nowMs();
    renewAtMs = nowMs + LEASE_WAIT_MS_MAX;
    if (nowMs - beganAtMs < LEASE_WAIT_MS_MAX) {
      // A refused connection costs no time, so the next request can afford its own attempt.
      restartWait();
    }
    if (!failing) {
      failing = true;
      LOG.warn(
          "Cannot refresh the catalog. Until a ConfigNode is reachable, queries across databases"
              + " need all DataNodes, and deletions with wildcards fail: {}",
          cause.getMessage());
    }
  }

  private void restartWait() {
    unansweredSinceMs = next == null ? NEVER : next.requestedAtMs;
  }
}

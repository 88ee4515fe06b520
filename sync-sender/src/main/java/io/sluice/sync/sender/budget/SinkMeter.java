package io.sluice.sync.sender.budget;

import io.sluice.common.config.ByteBudget;
import io.sluice.common.sync.LinkPolicy;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the bytes of one sink on this node while the sink has a budget. Performs no I/O.
 * Thread-safe.
 */
public final class SinkMeter {
  /**
   * A crash loses the count of less than this part of the budget, or of the bytes used if they are
   * more.
   */
  private static final long UNSAVED_PARTS = 100;

  /** Keeps the heartbeats of a tiny budget from wearing out flash memory. */
  private static final long UNSAVED_BYTES_MIN = 16 << 10;

  private static final long UNSAVED_MS_MAX = 3_600_000;

  private final WallClock wallClock;
  private final MonotonicClock clock;
  private final Runnable saveSoon;
  private final LongAdder linkBytes = new LongAdder();
  private BudgetUsage usage;
  private long updatedAtMs;

  /** The usage when a save was last requested. */
  private BudgetUsage saved;

  private long savedAtMs;

  /** Creates a meter whose count is not stored. */
  public SinkMeter() {
    this(BudgetUsage.NONE, WallClock.SYSTEM, MonotonicClock.SYSTEM, () -> {});
  }

  SinkMeter(BudgetUsage stored, WallClock wallClock, MonotonicClock clock, Runnable saveSoon) {
    this.usage = stored;
    this.saved = stored;
    this.wallClock = wallClock;
    this.clock = clock;
    this.saveSoon = saveSoon;
    this.updatedAtMs = clock.nowMs();
    this.savedAtMs = updatedAtMs;
  }

  /** Adds bytes that were sent or received. A negative number refunds them. */
  public void count(long bytes, LinkPolicy policy) {
    policy.budget().ifPresent(budget -> update(bytes, budget, policy.zone(), nowMs()));
  }

  /** Returns the state of the policy's budget, if it has one. */
  public Optional<BudgetState> state(LinkPolicy policy) {
    return policy
        .budget()
        .map(
            budget -> {
              long nowMs = nowMs();
              BudgetUsage now = update(0, budget, policy.zone(), nowMs);
              return new BudgetState(
                  now.bytes(budget.period()),
                  budget.bytes(),
                  now.renewsAtMs(nowMs, policy.zone(), budget.period()),
                  budget.period());
            });
  }

  /** Returns the count of IP bytes since the node started, which needs no budget. */
  public LongAdder linkBytes() {
    return linkBytes;
  }

  /** Returns the time in epoch milliseconds. */
  public long nowMs() {
    return wallClock.nowMs();
  }

  synchronized BudgetUsage usage() {
    return usage;
  }

  private synchronized BudgetUsage update(long bytes, ByteBudget budget, ZoneId zone, long wallMs) {
    long nowMs = clock.nowMs();
    usage = usage.on(BudgetUsage.dateAt(wallMs, zone), budget.period(), nowMs - updatedAtMs);
    // Reopening a used-up budget for less than this would only buy handshakes.
    long leftBytes = budget.bytes() - usage.bytes(budget.period());
    boolean staysUsedUp = leftBytes <= 0 && leftBytes - bytes < UNSAVED_BYTES_MIN;
    usage = usage.plus(staysUsedUp ? Math.max(bytes, leftBytes) : bytes);
    updatedAtMs = nowMs;
    if (worthSaving(budget, nowMs)) {
      saved = usage;
      savedAtMs = nowMs;
      saveSoon.run();
    }
    return usage;
  }

  private boolean worthSaving(ByteBudget budget, long nowMs) {
    long used = usage.bytes(budget.period());
    long before = saved.bytes(budget.period());
    return !usage.day().equals(saved.day())
        || used - before
            >= Math.max(UNSAVED_BYTES_MIN, Math.max(budget.bytes(), used) / UNSAVED_PARTS)
        || (used >= budget.bytes() && before < budget.bytes())
        || (nowMs - savedAtMs >= UNSAVED_MS_MAX && !usage.equals(saved));
  }
}

package io.sluice.sync.sender.budget;

import io.sluice.common.sync.LinkPolicy;
import io.sluice.common.sync.RateSchedule;
import io.sluice.sync.sender.core.RateLimit;
import java.util.Optional;

/**
 * Applies a sink's budget and schedule to one pipe as time passes. It has no timer: each question
 * reads the clock. Thread-safe.
 */
public final class LinkGovernor {
  private static final long MS_PER_MINUTE = 60_000;

  private final SinkMeter meter;
  private final RateLimit limit = new RateLimit(0);

  /** The inputs of {@link #restriction}, which is expensive to compute during a long pause. */
  private Inputs decidedFor;

  private Restriction restriction;

  private record Inputs(LinkPolicy policy, boolean usedUp, boolean iotdb, long minute) {}

  public LinkGovernor(SinkMeter meter) {
    this.meter = meter;
  }

  /** Returns what the pipe may send now. */
  public synchronized Restriction restriction(LinkPolicy policy, boolean iotdb) {
    long nowMs = meter.nowMs();
    Optional<BudgetState> budget = meter.state(policy);
    var inputs =
        new Inputs(
            policy,
            budget.filter(BudgetState::usedUp).isPresent(),
            iotdb,
            Math.floorDiv(nowMs, MS_PER_MINUTE));
    if (!inputs.equals(decidedFor)) {
      decidedFor = inputs;
      restriction = Restriction.of(policy, budget, iotdb, nowMs);
    }
    return restriction;
  }

  /**
   * Returns the pipe's rate limit, which is set to the scheduled rate, or to {@code otherwise}
   * outside the schedule and in a pause.
   */
  public synchronized RateLimit limit(LinkPolicy policy, long otherwise) {
    long rate = policy.schedule().rateAt(meter.nowMs(), policy.zone(), otherwise);
    limit.change(rate == RateSchedule.PAUSE ? otherwise : rate);
    return limit;
  }
}

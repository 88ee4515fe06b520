package io.sluice.sync.sender.budget;

import io.sluice.common.config.ByteBudget;

/**
 * The state of a sink's byte budget on this node.
 *
 * @param renewsAtMs when the next period begins, in epoch milliseconds
 */
public record BudgetState(
    long usedBytes, long limitBytes, long renewsAtMs, ByteBudget.Period period) {
  public boolean usedUp() {
    return usedBytes >= limitBytes;
  }
}

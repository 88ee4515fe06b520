package io.sluice.datanode.problem;

import io.sluice.common.sync.ByteBudget;
import io.sluice.sync.sender.budget.BudgetState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Warns of byte budgets that will not last until they are renewed. */
public final class BudgetWatch {
  /** A budget is nearly used up if it has less than this share left. */
  private static final double LOW_SHARE = 0.2;

  private static final long DAY_MS = 86_400_000;

  private final Map<String, Forecast> forecasts = new HashMap<>();

  /** Takes the budgets by the names of their pipes, and returns the text of the problem. */
  public Optional<String> check(Map<String, BudgetState> budgets, long nowMs, long epochMs) {
    forecasts.keySet().retainAll(budgets.keySet());
    SortedSet<String> low = new TreeSet<>();
    budgets.forEach(
        (pipe, budget) -> {
          long leftBytes = budget.limitBytes() - budget.usedBytes();
          long renewsInMs = budget.renewsAtMs() - epochMs;
          long lastsMs =
              forecasts
                  .computeIfAbsent(pipe, absent -> new Forecast())
                  .update(leftBytes, nowMs)
                  .orElse(Long.MAX_VALUE);
          double periodLeft =
              (double) renewsInMs
                  / (double) (budget.period() == ByteBudget.Period.DAY ? DAY_MS : 31 * DAY_MS);
          if (lastsMs < renewsInMs
              || (double) leftBytes / (double) budget.limitBytes()
                  < Math.min(LOW_SHARE, periodLeft)) {
            low.add(pipe);
          }
        });
    return low.stream()
        .findFirst()
        .map("the byte_budget of pipe %s does not last until it is renewed"::formatted);
  }
}

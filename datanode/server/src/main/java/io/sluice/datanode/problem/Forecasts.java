package io.sluice.datanode.problem;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.config.ByteBudget;
import io.sluice.sync.sender.budget.BudgetState;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The forecasts of a node. They are stored, because an edge with daily power cuts would otherwise
 * never see a slow trend.
 */
public final class Forecasts {
  private static final long SAVE_MS = 3_600_000;

  /** A budget is nearly used up if it has less than this share left. */
  private static final double LOW_SHARE = 0.2;

  private static final long DAY_MS = 86_400_000;

  private final NumbersFile file;
  private final Map<String, List<Long>> stored;
  private final Map<String, Forecast> byKey = new HashMap<>();
  private long savedAtMs;

  public Forecasts(Path path, long nowMs) {
    file = new NumbersFile(path);
    stored = file.read();
    savedAtMs = nowMs;
  }

  /** Returns the time until the spare bytes of the disk are used up, if that is foreseeable. */
  public OptionalLong ofDisk(long spareBytes, long nowMs) {
    return update("disk", spareBytes, nowMs);
  }

  /**
   * Takes the budgets by the names of their pipes, and returns a pipe whose budget does not last
   * until it is renewed.
   */
  public Optional<String> lowBudget(Map<String, BudgetState> budgets, long nowMs, long epochMs) {
    SortedSet<String> low = new TreeSet<>();
    budgets.forEach(
        (pipe, budget) -> {
          long leftBytes = budget.limitBytes() - budget.usedBytes();
          long renewsInMs = budget.renewsAtMs() - epochMs;
          long lastsMs =
              update("budget/" + URLEncoder.encode(pipe, UTF_8), leftBytes, nowMs)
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
    return low.stream().findFirst();
  }

  private OptionalLong update(String key, long left, long nowMs) {
    Forecast forecast =
        byKey.computeIfAbsent(key, absent -> new Forecast(stored.getOrDefault(key, List.of())));
    boolean warned = forecast.warns();
    OptionalLong leftMs = forecast.update(left, nowMs);
    if (forecast.warns() != warned || nowMs - savedAtMs >= SAVE_MS) {
      savedAtMs = nowMs;
      file.write(byKey, Forecast::state);
    }
    return leftMs;
  }
}

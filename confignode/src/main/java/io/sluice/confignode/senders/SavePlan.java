package io.sluice.confignode.senders;

import io.sluice.confignode.core.command.SaveSenders;
import io.sluice.confignode.core.metadata.Sender;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Chooses the rows to write to the metadata log. A change that matters after a restart is written
 * at once. The times and backlogs that every heartbeat changes are written for a fixed number of
 * rows per minute, so their cost does not grow with the fleet.
 */
final class SavePlan {
  static final long REFRESH_INTERVAL_MS = 60_000;
  static final int REFRESHED_ROWS_MAX = 100;

  /** Keeps a command below its size limit even if all texts have their maximum length. */
  private static final int ROWS_PER_COMMAND = 150;

  private static final int URGENT_ROWS_MAX = 10 * ROWS_PER_COMMAND;

  private long refreshedAtMs;

  SavePlan(long nowMs) {
    refreshedAtMs = nowMs;
  }

  /** Returns the commands that bring the stored rows closer to the current ones. */
  List<SaveSenders> next(Map<String, Sender> current, Map<String, Sender> stored, long nowMs) {
    List<Sender> rows = new ArrayList<>();
    List<Sender> stale = new ArrayList<>();
    current.forEach(
        (key, row) -> {
          Sender before = stored.get(key);
          if (before == null || isUrgent(before, row)) {
            rows.add(row);
          } else if (!before.equals(row)) {
            stale.add(before);
          }
        });
    rows.subList(Math.min(rows.size(), URGENT_ROWS_MAX), rows.size()).clear();
    if (nowMs - refreshedAtMs >= REFRESH_INTERVAL_MS) {
      refreshedAtMs = nowMs;
      stale.stream()
          .sorted(Comparator.comparingLong(before -> before.activity().lastContactMs()))
          .limit(REFRESHED_ROWS_MAX)
          .forEach(before -> rows.add(current.get(before.key())));
    }
    List<SaveSenders> commands = new ArrayList<>();
    List<String> evicted =
        stored.keySet().stream()
            .filter(key -> !current.containsKey(key))
            .limit(ROWS_PER_COMMAND)
            .toList();
    if (!evicted.isEmpty()) {
      commands.add(new SaveSenders(List.of(), evicted));
    }
    for (int from = 0; from < rows.size(); from += ROWS_PER_COMMAND) {
      int to = Math.min(rows.size(), from + ROWS_PER_COMMAND);
      commands.add(new SaveSenders(rows.subList(from, to), List.of()));
    }
    return commands;
  }

  private static boolean isUrgent(Sender before, Sender now) {
    return !before.profile().equals(now.profile())
        || before.status() != now.status()
        || before.retired() != now.retired()
        || (before.state() != now.state() && (before.state().isOutage() || now.state().isOutage()))
        || (before.activity().lastDataMs() == 0 && now.activity().lastDataMs() != 0);
  }
}

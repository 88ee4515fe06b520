package io.sluice.confignode.senders;

import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.confignode.core.command.ManagementCommand;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The senders' histories as the leader knows them. Reads no clock. Not thread-safe. */
final class SenderHistories {
  /** Limits the memory of all statuses. A status usually takes less than a thousand. */
  private static final long CHARS_MAX = 40_000_000;

  /** Keeps a command below its size limit, even at three bytes per character. */
  private static final int COMMAND_CHARS = 200_000;

  private static final int COMMANDS_MAX = 10;
  private static final int ROW_CHARS = 500;

  private final Map<String, SenderHistory> bySender;
  private long chars;

  SenderHistories(Map<String, SenderHistory> stored) {
    bySender = new HashMap<>(stored);
    chars = bySender.values().stream().mapToLong(SenderHistories::statusChars).sum();
  }

  SenderHistory of(String sender) {
    return bySender.getOrDefault(sender, SenderHistory.NONE);
  }

  /** Records a status. Its texts are omitted if they would raise the memory above the limit. */
  void reported(String sender, SenderStatus status, long lastId) {
    long others = chars - statusChars(of(sender));
    SenderHistory next = of(sender).with(status, lastId);
    if (others + statusChars(next) > CHARS_MAX) {
      next = new SenderHistory(next.status().map(SenderStatus::withoutTexts), next.outages());
    }
    bySender.put(sender, next);
    chars = others + statusChars(next);
  }

  /** Records the outages of the table's rows, and forgets senders that have no row. */
  void observe(Map<String, Sender> rows, long nowMs) {
    if (bySender.keySet().retainAll(rows.keySet())) {
      chars = bySender.values().stream().mapToLong(SenderHistories::statusChars).sum();
    }
    rows.forEach((key, row) -> bySender.put(key, of(key).observing(row, nowMs)));
  }

  /**
   * Returns commands that bring the stored histories closer to these. A change of the free disk
   * space alone is not worth a write, unless the space has halved or doubled.
   */
  List<ManagementCommand> toSave(Map<String, SenderHistory> stored) {
    List<ManagementCommand> commands = new ArrayList<>();
    Map<String, SenderHistory> batch = new HashMap<>();
    long batchChars = 0;
    for (Map.Entry<String, SenderHistory> entry : bySender.entrySet()) {
      SenderHistory history = entry.getValue();
      SenderHistory before = stored.getOrDefault(entry.getKey(), SenderHistory.NONE);
      if (!history.equals(before) && !essence(history).equals(essence(before))) {
        batch.put(entry.getKey(), history);
        batchChars += statusChars(history) + ROW_CHARS * (1L + history.outages().size());
      }
      if (batchChars >= COMMAND_CHARS) {
        commands.add(new ManagementCommand.SaveHistories(batch));
        batch.clear();
        batchChars = 0;
        if (commands.size() == COMMANDS_MAX) {
          break;
        }
      }
    }
    if (!batch.isEmpty()) {
      commands.add(new ManagementCommand.SaveHistories(batch));
    }
    return commands;
  }

  private static SenderHistory essence(SenderHistory history) {
    return new SenderHistory(
        history
            .status()
            .map(
                status ->
                    new SenderStatus(
                        status.managedSelection(),
                        status.settings(),
                        status.outcomes(),
                        Long.highestOneBit(status.freeDiskBytes()),
                        status.certificateExpiresAtMs(),
                        status.historyFromMs().stream()
                            .map(TimeUnit.MILLISECONDS::toHours)
                            .findAny())),
        history.outages());
  }

  private static long statusChars(SenderHistory history) {
    return history.status().map(SenderStatus::chars).orElse(0);
  }
}

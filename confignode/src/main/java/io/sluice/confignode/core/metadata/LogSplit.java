package io.sluice.confignode.core.metadata;

import java.util.List;
import java.util.UUID;

/**
 * Regions that are moving from a shared log to a new one on the same DataNodes. The replicas of the
 * old log do not change meanwhile.
 *
 * @param switched whether the regions are recorded in the new log, so that they only have to end in
 *     the old one
 */
public record LogSplit(
    int logId, UUID newLog, List<Integer> regionIds, boolean switched, long startedAtMs) {
  /** The regions do not serve until all of them are in files and linked. */
  public static final int REGIONS_MAX = 1_000;

  public LogSplit {
    regionIds = List.copyOf(regionIds);
  }

  public LogSplit afterSwitch() {
    return new LogSplit(logId, newLog, regionIds, true, startedAtMs);
  }
}

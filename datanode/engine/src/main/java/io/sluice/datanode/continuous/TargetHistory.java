package io.sluice.datanode.continuous;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.change.RemovalHistory;
import io.sluice.storage.region.DeletionEffect;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** What was removed from the targets of a query. Not thread-safe. */
final class TargetHistory {
  private final RegionHistories histories;
  private final KnownRegions known;
  private final List<PathPattern> devices;
  private final Map<String, List<RemovalHistory.Entry>> deletions = new HashMap<>();

  /** Reads the deletions of the given paths. */
  TargetHistory(RegionHistories histories, KnownRegions known, Set<String> paths)
      throws StatusException {
    this.histories = histories;
    this.known = known;
    this.devices =
        paths.stream().map(path -> PathPattern.parse(path).sibling("*")).distinct().toList();
    histories.include(devices);
    histories
        .all()
        .values()
        .forEach(
            history ->
                history
                    .deletions()
                    .forEach((series, entries) -> deletions.put(series.path(), entries)));
  }

  /** Returns whether a target or its database was deleted since the previous run. */
  boolean wasDeleted(String path) {
    return known.wasJustDeleted(path)
        || deletions.getOrDefault(path, List.of()).stream()
            .anyMatch(one -> one.series() && one.isNew());
  }

  /** Returns the times of the results that were cleaned up. */
  TimeSet cleanedUp(String path) {
    return new TimeSet(
        deletions.getOrDefault(path, List.of()).stream()
            .filter(one -> !one.series() && one.effect().kind() != DeletionEffect.Kind.CORRECTION)
            .map(one -> one.effect().rows())
            .toList());
  }

  /** Returns the times of the results that may have expired or been freed. */
  TimeRange freed(String path) {
    List<String> nodes = PathPattern.split(path);
    String device = String.join(".", nodes.subList(0, nodes.size() - 1));
    return TimeRange.before(
        histories.all().entrySet().stream()
            .filter(one -> path.startsWith(histories.databaseOf(one.getKey()) + "."))
            .mapToLong(one -> one.getValue().expired().ofDevice(device))
            .filter(time -> time != Long.MAX_VALUE)
            .max()
            .orElse(Long.MIN_VALUE));
  }

  /** Returns the positions of the targets' regions, including those that this run has created. */
  Map<UUID, LogPosition> finish() throws StatusException {
    histories.include(devices);
    known.add(histories);
    return histories.all().entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().position()));
  }
}

package io.sluice.datanode.verify;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.datanode.request.RemovalHistoryRequest;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.change.RemovalHistory;
import io.sluice.storage.region.DeletionEffect;
import java.util.List;
import java.util.stream.Stream;

/** Finds the times of which a region has lost points that it once had, whatever its TTL is now. */
public final class FreedTimes {
  /** Every deletion follows this position, so that corrections are listed too. */
  private static final LogPosition BEFORE_THE_LOG =
      new LogPosition(LogPosition.START.index() - 1, EpochHistory.NONE);

  private FreedTimes() {}

  /** Returns the times of the files that have expired or were dropped for space. */
  public static TimeSet of(RegionAccess region) throws StatusException {
    return withDeletionsOf(List.of(), region);
  }

  /**
   * Returns the timestamps before which the region has freed points of each device. An unknown one
   * counts as none.
   */
  static ExpiredPoints cutoffsOf(RegionAccess region) throws StatusException {
    ExpiredPoints cutoffs = historyOf(List.of(), region).expired();
    return cutoffs.ofAll() == Long.MAX_VALUE ? ExpiredPoints.NONE : cutoffs;
  }

  /** Also includes the times that were deleted from some series. */
  static TimeSet withDeletionsOf(List<PathPattern> series, RegionAccess region)
      throws StatusException {
    RemovalHistory history = historyOf(series, region);
    Stream<DeletionEffect> deletions =
        history.deletions().values().stream()
            .flatMap(List::stream)
            .map(RemovalHistory.Entry::effect);
    return new TimeSet(
            Stream.concat(history.drops().stream(), deletions)
                .map(DeletionEffect::rows)
                .distinct()
                .toList())
        .union(TimeSet.of(TimeRange.before(history.expired().ofAny())));
  }

  private static RemovalHistory historyOf(List<PathPattern> series, RegionAccess region)
      throws StatusException {
    return region.ask(
        new RemovalHistoryRequest(new RemovalHistory.Query(series, BEFORE_THE_LOG, 0)));
  }
}

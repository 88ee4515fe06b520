package io.sluice.datanode.write;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.memtable.MalformedTabletException;
import io.sluice.storage.region.memtable.TabletColumns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Checks the time stamps of writes: whether they have the right precision, and whether their points
 * have expired.
 *
 * @param checked whether to reject timestamps that are too large for the cluster's precision
 */
record WrittenTimes(ClusterRegions regions, AtomicBoolean checked) {
  /** The year 2286 in milliseconds, but April 1970 in microseconds. */
  private static final long TIME_MS_MAX = 10_000_000_000_000L;

  private static final Map<TimePrecision, TimeRange> PLAUSIBLE =
      Arrays.stream(TimePrecision.values())
          .collect(
              Collectors.toUnmodifiableMap(
                  unit -> unit,
                  unit -> TimeScale.fromMs(unit).toFine(new TimeRange(-TIME_MS_MAX, TIME_MS_MAX))));

  private static final long[] UNREADABLE = {};

  /** The tablet's time stamps; empty if they are malformed, which the region will refuse. */
  static long[] of(LogEntry.InsertTablet tablet) {
    try {
      return TabletColumns.times(tablet);
    } catch (MalformedTabletException e) {
      return UNREADABLE;
    }
  }

  boolean accepts(long timeMs) {
    return !checked.get() || PLAUSIBLE.get(regions.precision()).contains(timeMs);
  }

  /**
   * @throws StatusException 701 for a time stamp that must be of another precision
   */
  void check(long... timesMs) throws StatusException {
    TimePrecision precision = regions.precision();
    TimeRange accepted = checked.get() ? PLAUSIBLE.get(precision) : TimeRange.ALL;
    for (long timeMs : timesMs) {
      if (!accepted.contains(timeMs)) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR,
            ("Timestamp %d is too large for %2$s, the precision of this server."
                    + " Convert finer units to %2$s, or set"
                    + " timestamp_precision_check_enabled=false to accept the value.")
                .formatted(timeMs, precision.plural()));
      }
    }
  }

  /**
   * The writer's answer, which warns of expired points. They are written nevertheless, since they
   * become visible when the TTL is raised or a wrong clock is corrected.
   */
  WriteOutcome outcome(WriteOutcome written, String device, long... timesMs) {
    if (!written.done()) {
      return written;
    }
    long firstMs = regions.firstShownTime(device);
    long expired = Arrays.stream(timesMs).filter(timeMs -> timeMs < firstMs).count();
    return expired == 0 ? written : warning(expired, timesMs.length, device, firstMs);
  }

  /** Replaces the outcome of each expired row by a warning that counts the rows of its device. */
  void warnOfExpired(List<LogEntry.Row> rows, WriteOutcome[] outcomes) {
    Map<String, List<Integer>> expired = new HashMap<>();
    for (int i = 0; i < outcomes.length; i++) {
      LogEntry.Row row = rows.get(i);
      if (outcomes[i].done()
          && !row.values().isEmpty()
          && row.time() < regions.firstShownTime(row.device())) {
        expired.computeIfAbsent(row.device(), device -> new ArrayList<>()).add(i);
      }
    }
    if (expired.isEmpty()) {
      return;
    }
    Map<String, Long> counts =
        rows.stream().collect(Collectors.groupingBy(LogEntry.Row::device, Collectors.counting()));
    expired.forEach(
        (device, indexes) -> {
          WriteOutcome warning =
              warning(indexes.size(), counts.get(device), device, regions.firstShownTime(device));
          indexes.forEach(i -> outcomes[i] = warning);
        });
  }

  private static WriteOutcome warning(long expired, long rows, String device, long firstMs) {
    return new WriteOutcome(
        StatusCode.OUT_OF_TTL,
        "%d of %d rows of %s are older than its TTL, which shows rows from %d on"
            .formatted(expired, rows, device, firstMs),
        false);
  }
}

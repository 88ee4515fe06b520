package io.sluice.datanode.write;

import io.sluice.common.net.LogText;
import io.sluice.common.net.RefusalLog;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the time stamps of writes: whether they have the right precision, and whether their points
 * have expired.
 *
 * @param checked whether to reject timestamps that are too large for the cluster's precision
 */
record WrittenTimes(
    ClusterRegions regions,
    AtomicBoolean checked,
    RefusalLog logged,
    AtomicReference<Runnable> onCoarserUnit) {
  private static final Logger LOG = LoggerFactory.getLogger(WrittenTimes.class);

  /** The years 2014 to 2039 in seconds. */
  private static final TimeRange PRESENT_SECONDS = new TimeRange(1_400_000_000L, 2_200_000_000L);

  /** The year 2286 in milliseconds, but April 1970 in microseconds. */
  private static final long TIME_MS_MAX = 10_000_000_000_000L;

  private static final Map<TimePrecision, TimeRange> PLAUSIBLE =
      Arrays.stream(TimePrecision.values())
          .collect(
              Collectors.toUnmodifiableMap(
                  unit -> unit,
                  unit -> TimeScale.fromMs(unit).toFine(new TimeRange(-TIME_MS_MAX, TIME_MS_MAX))));

  private static final int LOGGED_CHARS_MAX = 200;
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
    if (timesMs.length > 0) {
      warnOfCoarserUnit(device, timesMs[0]);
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
      warnOfCoarserUnit(row.device(), row.time());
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

  private void warnOfCoarserUnit(String device, long time) {
    TimePrecision precision = regions.precision();
    for (long perSecond = 1; perSecond < precision.perSecond(); perSecond *= 1_000) {
      if (PRESENT_SECONDS.contains(time / perSecond) && logged.isNews("unit")) {
        onCoarserUnit.get().run();
        LOG.warn(
            "The timestamp {} of {} means {}, because this cluster counts {}. Its client seems to use a coarser unit. (logged at most once a minute)",
            time,
            LogText.sanitize(device, LOGGED_CHARS_MAX),
            precision.instant(time),
            precision.plural());
      }
    }
  }

  private static WriteOutcome warning(long expired, long rows, String device, long firstMs) {
    return new WriteOutcome(
        StatusCode.OUT_OF_TTL,
        "%d of %d rows of %s are older than its TTL, which shows rows from %d on"
            .formatted(expired, rows, device, firstMs),
        false);
  }
}

package io.sluice.datanode.statement.schema;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.routing.ClusterRegions;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stops a deletion whose start, such as {@code 2026} or {@code 20260401}, is a date without
 * separators. Such a number is also a valid timestamp, so only the data can tell: the deletion is
 * rejected if it would remove points of this century that precede the date.
 */
public final class DateAsNumber {
  private static final Pattern DATE =
      Pattern.compile("(20\\d\\d)(?:(0[1-9]|1[0-2])(0[1-9]|[12]\\d|3[01])?)?");
  private static final LocalDate CENTURY = LocalDate.of(2000, 1, 1);

  private DateAsNumber() {}

  /** Throws if the deletion of these series and times is such a mistake. */
  public static void reject(ClusterRegions regions, List<PathPattern> patterns, TimeRange times)
      throws StatusException {
    // The range of "time > 202612" begins at 202613.
    Optional<LocalDate> date = dateOf(times.first()).or(() -> dateOf(times.first() - 1));
    if (date.isEmpty()) {
      return;
    }
    TimeRange earlier =
        times.intersect(new TimeRange(startOf(CENTURY, regions), startOf(date.get(), regions) - 1));
    if (earlier.empty()) {
      return;
    }

    if (!ActiveSeries.among(
            regions, ClusterSeriesSearch.matching(regions, patterns, null), List.of(earlier))
        .isEmpty()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "The deletion begins at the timestamp %d, which is in 1970. For a date, write time >= %s. To delete all earlier points too, omit that limit. Nothing was changed."
              .formatted(times.first(), date.get()));
    }
  }

  private static Optional<LocalDate> dateOf(long number) {
    Matcher date = DATE.matcher(Long.toString(number));
    return date.matches()
        ? Optional.of(LocalDate.of(field(date, 1), field(date, 2), 1).plusDays(field(date, 3) - 1L))
        : Optional.empty();
  }

  private static int field(Matcher date, int group) {
    return date.group(group) == null ? 1 : Integer.parseInt(date.group(group));
  }

  private static long startOf(LocalDate day, ClusterRegions regions) {
    return regions.precision().timestamp(day.atStartOfDay().toInstant(ZoneOffset.UTC));
  }
}

package io.sluice.datanode.statement.schema;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.routing.ClusterRegions;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Stops a deletion whose bound is a number in another unit than the cluster's, or a date without
 * separators such as {@code 20260401}. Such a number is also a valid timestamp, so only the data
 * can tell: the deletion is rejected if it would remove points of this century that lie outside of
 * the range that was meant.
 */
final class MistakenBounds {
  private static final Pattern DATE =
      Pattern.compile("(20\\d\\d)(?:(0[1-9]|1[0-2])(0[1-9]|[12]\\d|3[01])?)?");

  private static final Instant CENTURY = Instant.parse("2000-01-01T00:00:00Z");
  private static final Instant NEXT_CENTURY = Instant.parse("2100-01-01T00:00:00Z");

  /** A time of this century in too coarse a unit is a timestamp before this one. */
  private static final Instant EARLIEST_START = Instant.parse("1973-01-01T00:00:00Z");

  /** A power of ten, or one less, stands for a distant time and not for this second of 2001. */
  private static final long ROUND_SECONDS = 1_000_000_000;

  /** Times that the deletion removes only by mistake, and the message that says so. */
  private record Mistake(TimeRange unmeant, String message) {}

  private MistakenBounds() {}

  /** Throws if the deletion of these series and times is such a mistake. */
  static void reject(ClusterRegions regions, List<PathPattern> patterns, TimeRange times)
      throws StatusException {
    TimePrecision precision = regions.precision();
    for (Optional<Mistake> mistake :
        List.of(ofStart(times.first(), precision), ofEnd(times.last(), precision))) {
      TimeRange unmeant = mistake.map(Mistake::unmeant).orElse(TimeRange.NONE).intersect(times);
      if (!unmeant.empty()
          && !ActiveSeries.among(
                  regions, ClusterSeriesSearch.matching(regions, patterns, null), List.of(unmeant))
              .isEmpty()) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR, mistake.orElseThrow().message() + " Nothing was changed.");
      }
    }
  }

  private static Optional<Mistake> ofStart(long first, TimePrecision precision) {
    // The conditions "time >= 0" and "time > 0" are common ways to mean all points.
    if (first <= 1 || first >= precision.timestamp(EARLIEST_START)) {
      return Optional.empty();
    }
    // The range of "time > 202612" begins at 202613.
    Optional<Instant> meant =
        dateOf(first).or(() -> dateOf(first - 1)).or(() -> inAnotherUnit(first));
    return Optional.of(
        new Mistake(
            new TimeRange(
                precision.timestamp(CENTURY),
                meant.map(start -> precision.timestamp(start) - 1).orElse(Long.MAX_VALUE)),
            "The deletion begins at the timestamp %d, which is in %d, because timestamps count %s. For a date, write time >= %s. To delete all earlier points too, omit that limit."
                .formatted(
                    first,
                    precision.instant(first).atOffset(ZoneOffset.UTC).getYear(),
                    precision.plural(),
                    meant.map(Instant::toString).orElse("2026-04-01"))));
  }

  private static Optional<Mistake> ofEnd(long last, TimePrecision precision) {
    if (last < precision.timestamp(NEXT_CENTURY)) {
      return Optional.empty();
    }
    // The range of "time < x" ends at x - 1.
    return inAnotherUnit(last % 10 == 9 ? last + 1 : last)
        .map(
            end ->
                new Mistake(
                    new TimeRange(precision.timestamp(end) + 1, Long.MAX_VALUE),
                    "The deletion ends at the timestamp %d, which is after the year 2100, because timestamps count %s. For a date, write time < %s. To delete all later points too, omit that limit."
                        .formatted(last, precision.plural(), end)));
  }

  /** Returns the time of this century that a number is in seconds or in a finer unit. */
  private static Optional<Instant> inAnotherUnit(long number) {
    return LongStream.of(1, 1_000, 1_000_000, 1_000_000_000)
        .filter(
            perSecond ->
                number / perSecond > ROUND_SECONDS
                    && number / perSecond < NEXT_CENTURY.getEpochSecond())
        .mapToObj(
            perSecond ->
                Instant.ofEpochSecond(
                    number / perSecond, number % perSecond * (1_000_000_000 / perSecond)))
        .findFirst();
  }

  private static Optional<Instant> dateOf(long number) {
    Matcher date = DATE.matcher(Long.toString(number));
    return date.matches()
        ? Optional.of(
            LocalDate.of(field(date, 1), field(date, 2), 1)
                .plusDays(field(date, 3) - 1L)
                .atStartOfDay()
                .toInstant(ZoneOffset.UTC))
        : Optional.empty();
  }

  private static int field(Matcher date, int group) {
    return date.group(group) == null ? 1 : Integer.parseInt(date.group(group));
  }
}

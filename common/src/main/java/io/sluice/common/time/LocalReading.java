package io.sluice.common.time;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/**
 * The instants at which a clock shows a local time. There are two if the clock was set back.
 *
 * @param skipped whether the clock jumped over this time. Both instants then use the offset before
 *     the jump.
 */
public record LocalReading(Instant first, Instant second, boolean skipped) {
  /** Covers the delay of a live reading and the error of its clock. */
  private static final Duration CURRENT = Duration.ofMinutes(15);

  public static LocalReading of(LocalDateTime time, ZoneId zone) {
    ZonedDateTime first = time.atZone(zone);
    return new LocalReading(
        first.toInstant(),
        first.withLaterOffsetAtOverlap().toInstant(),
        !first.toLocalDateTime().equals(time));
  }

  public boolean isRepeated() {
    return !first.equals(second);
  }

  /** Returns whether a reading that arrives now is too early to be of the second occurrence. */
  public boolean isFirstAt(Instant now) {
    return now.isBefore(second.minus(CURRENT));
  }

  /** Returns whether the clock shows this time for the second time about now. */
  public boolean isSecondAt(Instant now) {
    return Duration.between(second, now).abs().compareTo(CURRENT) < 0;
  }
}

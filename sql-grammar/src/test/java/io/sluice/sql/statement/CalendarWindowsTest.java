package io.sluice.sql.statement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CalendarWindowsTest {
  @ParameterizedTest
  @CsvSource({
    "DAY, Europe/Berlin, 2026-03-29T12:00+02:00, 2026-03-29T00:00+01:00, 2026-03-30T00:00+02:00",
    "WEEK, Europe/Berlin, 2026-10-25T23:59+01:00, 2026-10-19T00:00+02:00, 2026-10-26T00:00+01:00",
    "MONTH, Asia/Kathmandu, 2024-02-01T00:00+05:45, 2024-02-01T00:00+05:45, 2024-03-01T00:00+05:45",
    // Midnight is skipped.
    "DAY, America/Santiago, 2024-09-08T12:00-03:00, 2024-09-08T01:00-03:00, 2024-09-09T00:00-03:00",
    // Midnight occurs twice.
    "DAY, America/Havana, 2024-11-03T00:30-05:00, 2024-11-03T00:00-04:00, 2024-11-04T00:00-05:00",
    // The clocks go back from 00:01 to 23:01.
    "DAY, America/St_Johns, 2010-11-06T23:30-03:30, 2010-11-07T00:00-02:30, 2010-11-08T00:00-03:30",
    // December 30 is skipped.
    "DAY, Pacific/Apia, 2011-12-29T12:00-10:00, 2011-12-29T00:00-10:00, 2011-12-31T00:00+14:00",
  })
  void windowsFollowTheLocalCalendar(
      CalendarWindows.Unit unit,
      ZoneId zone,
      OffsetDateTime time,
      OffsetDateTime start,
      OffsetDateTime next) {
    CalendarWindows windows =
        new CalendarWindows(unit, new TimeBase(zone, TimePrecision.MILLISECOND));
    long timeMs = time.toInstant().toEpochMilli();
    assertEquals(start.toInstant().toEpochMilli(), windows.start(timeMs));
    assertEquals(next.toInstant().toEpochMilli(), windows.nextStart(timeMs));
  }

  @Test
  void daysAreAdjacentAtEveryTransitionOfEveryZone() {
    for (String name : ZoneId.getAvailableZoneIds()) {
      CalendarWindows days =
          new CalendarWindows(
              CalendarWindows.Unit.DAY, new TimeBase(ZoneId.of(name), TimePrecision.MILLISECOND));
      for (ZoneOffsetTransition transition : days.base().zone().getRules().getTransitions()) {
        long timeMs = transition.getInstant().toEpochMilli();
        long startMs = days.start(timeMs);
        long nextMs = days.nextStart(timeMs);
        boolean adjacent =
            days.start(nextMs - 1) == startMs
                && days.start(nextMs) == nextMs
                && days.nextStart(startMs - 1) == startMs;
        assertTrue(startMs <= timeMs && timeMs < nextMs && adjacent, () -> name + " " + transition);
      }
    }
  }

  @Test
  void windowsAreCutAtTheEndsOfTime() {
    CalendarWindows weeks =
        new CalendarWindows(
            CalendarWindows.Unit.WEEK, new TimeBase(ZoneOffset.UTC, TimePrecision.MILLISECOND));
    assertEquals(Long.MIN_VALUE, weeks.start(Long.MIN_VALUE));
    assertEquals(Long.MAX_VALUE, weeks.nextStart(Long.MAX_VALUE));
  }
}

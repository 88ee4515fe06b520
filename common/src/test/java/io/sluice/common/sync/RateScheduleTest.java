package io.sluice.common.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.OffsetDateTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateScheduleTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final long OTHERWISE = 7;

  private static long ms(String time) {
    return OffsetDateTime.parse(time).toInstant().toEpochMilli();
  }

  /** 2026-06-05 is a Friday. */
  @ParameterizedTest
  @CsvSource({
    "2026-06-05T07:59:59+02:00, 7",
    "2026-06-05T08:00+02:00, 8000",
    "2026-06-05T12:00+02:00, 0",
    "2026-06-05T17:59+02:00, 8000",
    "2026-06-05T18:00+02:00, 7",
    "2026-06-05T03:00+02:00, 7",
    "2026-06-05T22:29+02:00, 7",
    "2026-06-05T22:30+02:00, -1",
    "2026-06-06T05:59+02:00, -1",
    "2026-06-06T06:00+02:00, 7",
    "2026-06-06T09:00+02:00, 7",
    "2026-06-08T05:00+02:00, -1",
    "2026-06-09T05:00+02:00, -1",
    "2026-06-10T05:00+02:00, 7"
  })
  void theFirstEntryThatCoversTheLocalTimeApplies(String time, long rate) {
    var schedule =
        RateSchedule.parse("Fri 12-13 unlimited; mon-fri 08-18 8000; fri, sun-mon 22:30-6 pause;");
    assertThat(schedule.rateAt(ms(time), BERLIN, OTHERWISE)).isEqualTo(rate);
  }

  /** In Berlin, 02:00 to 03:00 is skipped on 2026-03-29 and repeated on 2026-10-25. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sat,sun 00-24 pause|2026-03-28T10:00+01:00|2026-03-30T00:00+02:00",
        "sat,sun 00-24 pause|2026-10-24T10:00:30+02:00|2026-10-26T00:00+01:00",
        "daily 22-02:30 pause|2026-03-28T23:00+01:00|2026-03-29T03:00+02:00",
        "daily 22-02:30 pause|2026-10-24T23:00+02:00|2026-10-25T02:30+02:00",
        "daily 22-02:30 pause|2026-10-25T02:10+01:00|2026-10-25T02:30+01:00",
        "daily 02-03 pause|2026-10-25T02:10+02:00|2026-10-25T03:00+01:00",
        "sun 02-03 unlimited; daily 0-24 pause|2026-03-22T03:00+01:00|2026-04-05T02:00+02:00",
        "daily 02-03 pause|2026-06-01T05:00:01+02:00|2026-06-01T05:00:01+02:00"
      })
  void aPauseEndsWhenTheLocalClockLeavesIt(String schedule, String now, String end) {
    assertThat(RateSchedule.parse(schedule).resumesAt(ms(now), BERLIN)).hasValue(ms(end));
  }

  @Test
  void aScheduleMayAlwaysPause() {
    assertThat(RateSchedule.parse("daily 00-24 pause").resumesAt(0, BERLIN)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        ";|0 entries",
        "mon 08-18|days, hours and a rate",
        "monday 08-18 2000|'monday' is not a day",
        "mon- 08-18 2000|is not a day",
        "mon 08-08 2000|is empty",
        "mon 24-08 2000|begins at 24",
        "mon 08-24:01 2000|24:01' is not a time",
        "mon 08-25 2000|25' is not a time",
        "mon 08-18 0|'unlimited' or 'pause'",
        "mon 08-18 1023|at least 1024",
        "mon 08-18 99999999999999999999|is not a rate"
      })
  void anInvalidScheduleIsExplained(String schedule, String advice) {
    assertThatThrownBy(() -> RateSchedule.parse(schedule))
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(advice);
  }
}

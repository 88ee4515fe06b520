package io.sluice.common.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.OffsetDateTime;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WeeklyHoursTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  private static long ms(String time) {
    return OffsetDateTime.parse(time).toInstant().toEpochMilli();
  }

  @ParameterizedTest
  @CsvSource({
    "mon-fri 06-22, 2027-03-01T10:00+01:00, 5, 2027-03-01T10:00+01:00, 2027-03-01T10:05+01:00",
    "mon-fri 06-22, 2027-03-05T21:58+01:00, 5, 2027-03-08T06:00+01:00, 2027-03-08T06:05+01:00",
    "mon-fri 06-08, 2027-03-04T23:00+01:00, 180, 2027-03-05T06:00+01:00, 2027-03-08T07:00+01:00",
    "SUN 22-06, 2027-03-01T05:00+01:00, 30, 2027-03-01T05:00+01:00, 2027-03-01T05:30+01:00",
    "daily 00-24, 2027-03-07T23:59+01:00, 5, 2027-03-07T23:59+01:00, 2027-03-08T00:04+01:00",
    "mon-fri 06-22, 2027-03-27T12:00+01:00, 5, 2027-03-29T06:00+02:00, 2027-03-29T06:05+02:00",
    "sun 02-03, 2027-03-27T12:00+01:00, 5, 2027-04-04T02:00+02:00, 2027-04-04T02:05+02:00",
    "sun 02-03, 2027-10-30T12:00+02:00, 90, 2027-10-31T02:00+02:00, 2027-10-31T02:30+01:00",
  })
  void findsTheEarliestWorkingTime(
      String text, String from, long minutes, String first, String last) {
    assertThat(new WeeklyHours(text, BERLIN).earliest(ms(from), minutes * 60_000))
        .isEqualTo(new TimeRange(ms(first), ms(last)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "06-22", "mon-fri", "monday 06-22", "mon 06-06", "mon 06-25"})
  void rejectsMalformedHours(String text) {
    assertThatThrownBy(() -> new WeeklyHours(text, BERLIN))
        .isInstanceOf(IllegalArgumentException.class);
  }
}

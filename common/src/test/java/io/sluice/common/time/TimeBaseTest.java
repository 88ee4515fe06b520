package io.sluice.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeBaseTest {
  @ParameterizedTest
  @CsvSource({
    "2026-10-24T23:59:00Z, 2026-10-25T01:59:00.000",
    "2026-10-25T00:30:00Z, 2026-10-25T02:30:00.000+02:00",
    "2026-10-25T01:30:00Z, 2026-10-25T02:30:00.000+01:00",
    "2026-10-25T02:00:00Z, 2026-10-25T03:00:00.000"
  })
  void onlyARepeatedTimeIsShownWithItsOffset(Instant time, String shown) {
    var base = new TimeBase(ZoneId.of("Europe/Berlin"), TimePrecision.MILLISECOND);
    assertThat(base.shown(time.toEpochMilli())).isEqualTo(shown);
  }
}

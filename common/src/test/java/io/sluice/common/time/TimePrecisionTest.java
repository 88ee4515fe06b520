package io.sluice.common.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.ttl.DatabaseTtl;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TimePrecisionTest {
  private static final TimeScale MS_TO_US = TimeScale.fromMs(TimePrecision.MICROSECOND);

  @ParameterizedTest
  @EnumSource(TimePrecision.class)
  void everyTimestampHasAnInstant(TimePrecision precision) {
    for (long time : new long[] {Long.MIN_VALUE, -1_000_000_001, -1, 0, 1, Long.MAX_VALUE}) {
      assertThat(precision.timestamp(precision.instant(time))).isEqualTo(time);
    }
    Instant beyond = precision.instant(Long.MAX_VALUE).plusMillis(1);
    assertThatThrownBy(() -> precision.timestamp(beyond)).isInstanceOf(ArithmeticException.class);
    assertThat(precision.nearestTimestamp(beyond)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void instantsAreRoundedDown() {
    assertThat(TimePrecision.MICROSECOND.timestamp(Instant.ofEpochSecond(0, -1))).isEqualTo(-1);
    assertThat(TimePrecision.MICROSECOND.timestamp(Instant.ofEpochSecond(2, 1_999)))
        .isEqualTo(2_000_001);
    assertThat(TimePrecision.NANOSECOND.toMs(-1)).isEqualTo(-1);
  }

  @Test
  void aTtlLongerThanTheRangeExpiresNothing() {
    long thousandYearsMs = Duration.ofDays(365_000).toMillis();
    assertThat(DatabaseTtl.firstTime(thousandYearsMs, 0, TimePrecision.NANOSECOND))
        .isEqualTo(Long.MIN_VALUE);
    assertThat(DatabaseTtl.firstTime(2, 5, TimePrecision.NANOSECOND)).isEqualTo(3_000_000);
  }

  @Test
  void rangesKeepTheirOpenEnds() {
    assertThat(MS_TO_US.toFine(new TimeRange(-1, 2))).isEqualTo(new TimeRange(-1_000, 2_999));
    assertThat(MS_TO_US.toFine(TimeRange.ALL)).isEqualTo(TimeRange.ALL);
    assertThat(MS_TO_US.toFine(new TimeRange(Long.MAX_VALUE - 1, Long.MAX_VALUE)).empty()).isTrue();
    assertThat(MS_TO_US.toCoarse(new TimeRange(-1_001, 2_999))).isEqualTo(new TimeRange(-1, 2));
    assertThat(MS_TO_US.toCoarse(new TimeRange(1, 999)).empty()).isTrue();
    assertThat(MS_TO_US.toCoarse(TimeRange.ALL)).isEqualTo(TimeRange.ALL);
  }
}

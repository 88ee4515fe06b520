package io.sluice.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationSyntaxTest {
  private static Optional<Duration> setting(String text) {
    return DurationSyntax.setting(text, Duration.ofMillis(1), Duration.ofDays(14));
  }

  @Test
  void distinguishesTheUnitsThatBeginWithM() {
    assertThat(DurationSyntax.parts("1Mo2M3MS")).isEmpty();
    assertThat(DurationSyntax.parts("1Mo2m3MS"))
        .contains(
            List.of(
                new DurationSyntax.Part(1, ChronoUnit.MONTHS),
                new DurationSyntax.Part(2, ChronoUnit.MINUTES),
                new DurationSyntax.Part(3, ChronoUnit.MILLIS)));
  }

  @ParameterizedTest
  @CsvSource({"2w,PT336H", "1h30m,PT90M", "15 M,PT15M", "7D,PT168H", "1000us,PT0.001S"})
  void readsASetting(String text, Duration length) {
    assertThat(setting(text)).contains(length);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "0s",
        "5",
        "h",
        "-1h",
        "1.5h",
        "1 0s",
        "1hour",
        "0mo1h",
        "1500us",
        "2w1ms",
        "9223372036854775807w",
        "99999999999999999999s"
      })
  void rejectsAnyOtherSetting(String text) {
    assertThat(setting(text)).isEmpty();
  }
}

package io.sluice.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RetryDelayTest {
  @Test
  void doublesUpToItsLimit() {
    var delay = new RetryDelay(500, 3_001);
    Long[] expected = {0L, 500L, 1_000L, 2_000L, 3_001L, 3_001L};
    assertThat(IntStream.range(0, 6).mapToLong(delay::afterFailures)).containsExactly(expected);
    assertThat(LongStream.iterate(0, delay::following).limit(6)).containsExactly(expected);
  }

  @Test
  void theLimitAlsoAppliesToTheFirstDelay() {
    assertThat(new RetryDelay(500, 200).afterFailures(1)).isEqualTo(200);
  }

  @Test
  void noNumberOfFailuresOverflows() {
    assertThat(new RetryDelay(1, Long.MAX_VALUE).afterFailures(Integer.MAX_VALUE))
        .isEqualTo(Long.MAX_VALUE);
    assertThat(new RetryDelay(1, 9).afterFailures(-3)).isZero();
  }
}

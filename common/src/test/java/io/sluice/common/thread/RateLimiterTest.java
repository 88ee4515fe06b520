package io.sluice.common.thread;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RateLimiterTest {
  private static final long SECOND_NS = 1_000_000_000;

  private long nowNs = -5 * SECOND_NS;
  private long rate = 100;
  private final RateLimiter limiter = new RateLimiter(() -> rate, () -> nowNs);

  @Test
  void callersWaitForTheBytesBeforeThemAndIdleTimeIsNotSaved() {
    nowNs += 60 * SECOND_NS;

    assertThat(limiter.reserve(200)).isZero();
    assertThat(limiter.reserve(100)).isEqualTo(2 * SECOND_NS);
    nowNs += SECOND_NS;
    assertThat(limiter.reserve(100)).isEqualTo(2 * SECOND_NS);
  }

  @Test
  void removingTheLimitForgivesTheDebt() {
    limiter.reserve(1_000_000);
    rate = 0;
    assertThat(limiter.reserve(1_000_000)).isZero();
    rate = 100;
    assertThat(limiter.reserve(1)).isZero();
  }
}

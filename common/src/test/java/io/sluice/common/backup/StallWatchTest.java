package io.sluice.common.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StallWatchTest {
  @Test
  void aTrickleOfBytesIsNoProgress() {
    var watch = new StallWatch(0);
    assertThat(watch.isStalled(1_000_000, StallWatch.PERIOD_MS)).isFalse();
    assertThat(watch.isStalled(1_001_000, 2 * StallWatch.PERIOD_MS - 1)).isFalse();
    assertThat(watch.isStalled(1_002_000, 2 * StallWatch.PERIOD_MS)).isTrue();
  }
}

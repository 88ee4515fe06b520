package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WriteTimesTest {
  private final WriteTimes times = new WriteTimes();

  @Test
  void idleTimeIsNoLagAndOlderEntriesAreEstimated() {
    times.observe(10, 1_000);
    times.observe(10, 49_000);
    times.observe(12, 50_000);
    assertThat(times.writtenAfter(10, 60_000, () -> 7)).isEqualTo(50_000);
    assertThat(times.writtenAfter(12, 60_000, () -> 7)).isEqualTo(60_000);
    assertThat(times.writtenAfter(9, 60_000, () -> 7)).isEqualTo(7);
    assertThat(times.writtenAfter(9, 60_000, () -> 60_000)).isEqualTo(1_000);
  }

  @Test
  void aBacklogOfADayKeepsItsTimesWithinAHeartbeat() {
    for (long second = 0; second <= 86_400; second++) {
      times.observe(second, second * 1_000);
    }
    for (long position = 0; position < 86_400; position += 997) {
      times.delivered(position);
      assertThat((position + 1) * 1_000 - times.writtenAfter(position, 0, () -> 0))
          .isBetween(0L, 30_000L);
    }
  }

  @Test
  void entriesThatNoFeedHasObservedAreEstimated() {
    times.observe(10, 1_000);
    times.observe(20, 3_600_000);
    assertThat(times.writtenAfter(10, 3_600_000, () -> 5_000)).isEqualTo(5_000);
  }
}

package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.HeartbeatInterval;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeartbeatScheduleTest {
  private static final HeartbeatInterval INTERVAL = HeartbeatInterval.DEFAULT;

  private final HeartbeatSchedule schedule = new HeartbeatSchedule(0);

  @Test
  void roundTripsOfEightSecondsNeitherFailNorStretchTheInterval() {
    schedule.begin(0);
    for (int trip = 1; trip <= 6; trip++) {
      assertThat(schedule.overdue(trip * 8_000L)).isFalse();
      schedule.progressed(trip * 8_000L);
    }
    schedule.answered(INTERVAL);
    schedule.begin(50_000);
    assertThat(schedule.overdue(58_000)).isFalse();
    schedule.answered(INTERVAL);
    assertThat(schedule.due(false, 79_999)).isFalse();
    assertThat(schedule.due(false, 80_000)).isTrue();
  }

  @Test
  void aChangeIsSentEarlyButDoesNotShortenTheDelayAfterAFailure() {
    schedule.begin(0);
    schedule.answered(INTERVAL);
    assertThat(schedule.due(true, HeartbeatSchedule.SPACING_MS_MIN - 1)).isFalse();
    assertThat(schedule.due(true, HeartbeatSchedule.SPACING_MS_MIN)).isTrue();
    for (int i = 0; i < 100; i++) {
      schedule.failed(INTERVAL, 1, 0);
    }
    assertThat(schedule.due(true, INTERVAL.ms() - 1)).isFalse();
    assertThat(schedule.due(false, INTERVAL.ms())).isTrue();
  }

  @Test
  void anUnansweredHeartbeatFailsInTimeForAnotherConnection() {
    schedule.begin(INTERVAL.ms());
    assertThat(schedule.overdue(INTERVAL.timeoutMs() / 2)).isTrue();
  }

  @Test
  void aLastingRefusalIsRetriedEveryTenMinutes() {
    int attempts = 0;
    for (long nowMs = 0; nowMs < 86_400_000; nowMs += 1_000) {
      if (schedule.due(true, nowMs)) {
        attempts++;
        schedule.failed(INTERVAL, 1, nowMs);
        schedule.refused(nowMs);
      }
    }
    assertThat(attempts).isBetween(144, 165);
  }

  @Test
  void aStreamOfRowsCostsOnlyAFewEarlyHeartbeats() {
    var streaming = new HeartbeatSchedule(0);
    List<Long> seconds = new ArrayList<>();
    for (long nowMs = 0; nowMs < 125_000; nowMs += 250) {
      if (streaming.due(false, nowMs)) {
        seconds.add(nowMs / 1_000);
        streaming.begin(nowMs);
        streaming.answered(HeartbeatInterval.DEFAULT);
      }
      streaming.delivered(nowMs);
    }

    assertThat(seconds).containsExactly(0L, 2L, 6L, 14L, 30L, 60L, 90L, 120L);
  }
}

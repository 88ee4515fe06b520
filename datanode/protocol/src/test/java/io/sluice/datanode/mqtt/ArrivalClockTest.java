package io.sluice.datanode.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimePrecision;
import org.junit.jupiter.api.Test;

class ArrivalClockTest {
  private static final long START_MS = 1_700_000_000_000L;

  private long nowMs = START_MS;
  private final ArrivalClock clock = new ArrivalClock(() -> nowMs, TimePrecision.MILLISECOND);

  @Test
  void topicsAdvanceIndependently() {
    assertThat(clock.arrive().time("a")).isEqualTo(START_MS);
    assertThat(clock.arrive().time("a")).isEqualTo(START_MS + 1);
    assertThat(clock.arrive().time("b")).isEqualTo(START_MS);
  }

  @Test
  void aBurstIsHeldBackOnceItIsASecondAhead() {
    ArrivalClock.Arrival last = null;
    for (int i = 0; i <= 1_200; i++) {
      last = clock.arrive();
      assertThat(last.time("a")).isEqualTo(START_MS + i);
    }

    assertThat(last.delayMs()).isEqualTo(200);
    nowMs += 200;
    assertThat(last.delayMs()).isZero();
  }

  @Test
  void followsAClockThatIsSetBack() {
    assertThat(clock.arrive().time("a")).isEqualTo(START_MS);
    ArrivalClock.Arrival queued = clock.arrive();

    nowMs -= 3_600_000;

    assertThat(queued.time("a")).isEqualTo(nowMs);
    assertThat(clock.arrive().time("a")).isEqualTo(nowMs + 1);
  }

  @Test
  void aBurstInMicrosecondsIsNotHeldBack() {
    ArrivalClock fine = new ArrivalClock(() -> nowMs, TimePrecision.MICROSECOND);
    for (int i = 0; i < 10_000; i++) {
      ArrivalClock.Arrival arrival = fine.arrive();
      assertThat(arrival.time("a")).isEqualTo(START_MS * 1_000 + i);
      assertThat(arrival.delayMs()).isZero();
    }
    nowMs -= 500;
    assertThat(fine.arrive().time("a")).isEqualTo(START_MS * 1_000 + 10_000);
  }

  @Test
  void aDeferredMessageKeepsItsPlaceBeforeALaterOne() {
    ArrivalClock.Arrival deferred = clock.arrive();
    assertThat(deferred.reserve("a")).isTrue();
    assertThat(deferred.isAssigned()).isFalse();
    nowMs += 100;
    assertThat(clock.arrive().time("a")).isEqualTo(nowMs);
    assertThat(deferred.time("a")).isEqualTo(START_MS);
  }

  @Test
  void unusedReservationsHardlyShiftATopic() {
    for (int i = 0; i < 5_000; i++) {
      assertThat(clock.arrive().reserve("a")).isEqualTo(i <= 10);
    }
    assertThat(clock.arrive().time("a")).isEqualTo(START_MS + 11);
  }
}

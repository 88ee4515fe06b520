package io.sluice.datanode.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.replication.replica.SealTimer.Pressure;
import io.sluice.storage.region.store.RegionStore.Unsealed;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SealTimerTest {
  private static final RegionOptions OPTIONS = RegionOptions.DEFAULT;
  private static final Unsealed NOTHING = new Unsealed(0, false, false, 0, 0);
  private static final Unsealed ROWS = new Unsealed(100, true, true, 0, 0);

  private final SealPace pace = new SealPace();
  private final SealTimer timer = new SealTimer(OPTIONS, pace, () -> {});

  private boolean due(long nowMs, Unsealed unsealed) {
    return timer.due(nowMs, unsealed, 0, Pressure.NONE);
  }

  @Test
  void whoAskedIsHeardThoughTheLookAtTheMemtableIsAMomentOld() {
    Unsealed lookedAtBeforeTheRowsCame = NOTHING;
    timer.soon();
    assertThat(due(0, lookedAtBeforeTheRowsCame)).isFalse();
    assertThat(due(10, ROWS)).isFalse();
    assertThat(due(10 + OPTIONS.sealSoonMs(), ROWS)).isTrue();
  }

  @Test
  void theDelayCountsFromTheRowsNotFromTheAsking() {
    timer.soon();
    assertThat(due(0, NOTHING)).isFalse();
    assertThat(due(OPTIONS.sealSoonMs() * 3, ROWS)).isFalse();
  }

  /**
   * Bug put back and seen: files that came through a pipe waited for the age of rows. A trickle
   * left hundreds of them that no merge took.
   */
  @Test
  void aHandfulOfLoadedFilesIsEnough() {
    int most = SealTimer.LOADED_FILES_MAX;
    assertThat(due(0, new Unsealed(0, true, true, most - 1, 0))).isFalse();
    assertThat(due(1, new Unsealed(0, true, true, most, 0))).isTrue();
  }

  @Test
  void withoutAskingRowsWaitForTheirAge() {
    assertThat(due(0, ROWS)).isFalse();
    assertThat(due(OPTIONS.sealAgeMs() - 1, ROWS)).isFalse();
    assertThat(due(OPTIONS.sealAgeMs(), ROWS)).isTrue();
    assertThat(due(OPTIONS.sealAgeMs() * 2, ROWS)).as("one proposal at a time").isFalse();
  }

  @Test
  void streamedRangeIsSealedEarlierAndEachRouteHasItsOwnSizeLimit() {
    var hourly =
        new SealTimer(
            new RegionOptions(100, 3_600_000, 1, 1_000, 1_000, 1, 1_000, 1_000), pace, () -> {});
    var streamed = new Unsealed(500, 99, true, true, true, 0, 0);
    assertThat(hourly.due(0, streamed, 0, Pressure.NONE)).isFalse();
    assertThat(hourly.due(SealTimer.STREAMED_AGE_MS_MAX, streamed, 0, Pressure.NONE)).isTrue();
  }

  @Test
  void regionsThatBecomeDueTogetherTakeTurnsUntilTheLogIsTwiceItsLimit() {
    List<SealTimer> fleet =
        Stream.generate(() -> new SealTimer(OPTIONS, pace, () -> {})).limit(100).toList();
    long limit = OPTIONS.retiredLogBytes();
    assertThat(countDue(fleet, 0, limit, Pressure.NONE)).isEqualTo(SealPace.BURST);
    assertThat(countDue(fleet, 2 * SealPace.INTERVAL_MS, limit, Pressure.NONE)).isEqualTo(2);
    assertThat(countDue(fleet, 2 * SealPace.INTERVAL_MS, 2 * limit, Pressure.NONE))
        .isEqualTo(100 - SealPace.BURST - 2);
  }

  @Test
  void smallMemtablesTakeTurnsBeforeMemoryIsFull() {
    List<SealTimer> fleet =
        Stream.generate(() -> new SealTimer(OPTIONS, pace, () -> {})).limit(100).toList();
    long oldMs = SealTimer.PRESSED_AGE_MS;
    assertThat(countDue(fleet, 0, 0, Pressure.NEARLY_FULL)).isZero();
    assertThat(countDue(fleet, oldMs, 0, Pressure.TIGHT)).isZero();
    assertThat(countDue(fleet, oldMs, 0, Pressure.NEARLY_FULL)).isEqualTo(SealPace.BURST);
    assertThat(countDue(fleet, oldMs, 0, Pressure.FULL)).isEqualTo(100 - SealPace.BURST);
  }

  private static long countDue(
      List<SealTimer> timers, long nowMs, long logBytes, Pressure pressure) {
    return timers.stream().filter(one -> one.due(nowMs, ROWS, logBytes, pressure)).count();
  }
}

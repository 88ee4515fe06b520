package io.sluice.datanode.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.replication.replica.SealTimer.Pressure;
import io.sluice.storage.region.store.RegionStore.Unsealed;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SealTimerTest {
  private static final RegionOptions OPTIONS = RegionOptions.DEFAULT;
  private static final Unsealed NOTHING = new Unsealed(0, false, false, 0, 0);
  private static final Unsealed ROWS = new Unsealed(100, true, true, 0, 0);

  private final SealPace pace = new SealPace();
  private final SealTimer timer = timer("log", OPTIONS);

  private SealTimer timer(String log, RegionOptions options) {
    return new SealTimer(UUID.randomUUID(), log, options, pace, () -> {});
  }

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
    var hourly = timer("log", new RegionOptions(100, 3_600_000, 1, 1_000, 1_000, 1, 1_000, 1_000));
    var streamed = new Unsealed(500, 99, 0, true, true, true, 0, 0);
    assertThat(hourly.due(0, streamed, 0, Pressure.NONE)).isFalse();
    assertThat(hourly.due(SealTimer.STREAMED_AGE_MS_MAX, streamed, 0, Pressure.NONE)).isTrue();
  }

  @Test
  void regionsThatBecomeDueTogetherTakeTurnsUntilTheLogIsTwiceItsLimit() {
    List<SealTimer> fleet = fleet(100, "log", OPTIONS);
    long limit = OPTIONS.retiredLogBytes();
    assertThat(countDue(fleet, 0, limit, Pressure.NONE)).isEqualTo(SealPace.BURST);
    assertThat(countDue(fleet, 2 * SealPace.INTERVAL_MS, limit, Pressure.NONE)).isEqualTo(2);
    assertThat(countDue(fleet, 2 * SealPace.INTERVAL_MS, 2 * limit, Pressure.NONE))
        .isEqualTo(100 - SealPace.BURST - 2);
  }

  @Test
  void smallMemtablesTakeTurnsBeforeMemoryIsFull() {
    List<SealTimer> fleet = fleet(100, "log", OPTIONS);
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

  private List<SealTimer> fleet(int regions, String log, RegionOptions options) {
    return Stream.generate(() -> timer(log, options)).limit(regions).toList();
  }

  private static RegionOptions allowing(long megabytes) {
    return new RegionOptions(
        64 << 20, 3_600_000, 1, 1L << 32, 1 << 20, 1, 64 << 20, 64 << 20, megabytes << 20);
  }

  /** Each edge adds 25 KB to the log per second. A limit of 64 MiB for any log gives 200 seals. */
  @ParameterizedTest
  @CsvSource({"4, 4096, 0, 64", "50, 4096, 1, 400", "1000, 4096, 7, 4096", "1000, 1024, 25, 1024"})
  void aFleetSealsRarelyAndHoldsAtMostTwiceItsAllowance(
      int edges, long nodeMegabytes, int sealsPerSecondMax, long allowedMegabytes) {
    List<SealTimer> fleet = fleet(edges, "log", allowing(nodeMegabytes));
    long[] sealedAt = new long[edges];
    long tickBytes = edges * 5_000L;
    int seconds = 1_000;
    long seals = 0;
    long heldMax = 0;
    for (long tick = 0; tick < 5 * seconds; tick++) {
      for (int i = 0; i < edges; i++) {
        long held = tick * tickBytes - sealedAt[i];
        heldMax = Math.max(heldMax, held);
        if (fleet.get(i).due(200 * tick, ROWS, held, Pressure.NONE)) {
          fleet.get(i).sealed();
          sealedAt[i] += held;
          seals++;
        }
      }
    }
    assertThat(seals / seconds).isLessThanOrEqualTo(sealsPerSecondMax);
    assertThat(heldMax)
        .isBetween((allowedMegabytes - 1) << 20, (2 * allowedMegabytes << 20) + tickBytes);
  }

  @Test
  void logsShareTheNodesAllowanceWhileTheirRegionsWrite() {
    RegionOptions options = allowing(400);
    List<SealTimer> led = fleet(100, "led", options);
    led.forEach(one -> one.observe(0, ROWS));
    assertThat(pace.logs().bytes("led", options)).isEqualTo(400L << 20);

    fleet(300, "followed", options).forEach(one -> one.observe(0, ROWS));
    fleet(300, "led", options).forEach(one -> one.observe(0, NOTHING));
    assertThat(pace.logs().bytes("led", options)).isEqualTo(100L << 20);

    led.subList(0, 10).forEach(one -> one.observe(LogAllowance.WRITING_MS, ROWS));
    assertThat(pace.logs().bytes("led", options)).isEqualTo(10 * LogAllowance.SHARE_BYTES);
    assertThat(pace.logs().bytes("followed", options)).isEqualTo(options.retiredLogBytes());
  }

  @Test
  void aSmallBoxSealsEarlyOnlyIfThatCostsNeitherTrafficNorMuchWear() {
    int enough = SealTimer.SPARED_POINTS_PER_SERIES_MIN;
    long oldMs = SealTimer.PRESSED_AGE_MS;
    var streamed = new Unsealed(99, 99, enough, true, true, true, 0, 0);
    var offline = new Unsealed(99, 99, enough, false, true, true, 0, 0);
    var sparse = new Unsealed(99, 99, enough - 1, true, true, true, 0, 0);
    assertThat(timer.due(0, streamed, 0, Pressure.MILD)).as("a bulk load").isFalse();
    assertThat(timer.due(oldMs, offline, 0, Pressure.MILD)).isFalse();
    assertThat(timer.due(oldMs, sparse, 0, Pressure.MILD)).isFalse();
    assertThat(timer.due(oldMs, streamed, 0, Pressure.NONE)).isFalse();
    assertThat(timer.due(oldMs, streamed, 0, Pressure.MILD)).isTrue();
  }
}

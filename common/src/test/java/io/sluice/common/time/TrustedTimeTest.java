package io.sluice.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Fails with each of these bugs: a clock believed as it is found at the start; a step of two
 * seconds taken for an adjustment; a thread held up between two readings taken for a step; a clock
 * that was never set trusted because it runs.
 */
class TrustedTimeTest {
  private static final long HOUR_MS = 3_600_000;
  private static final long DAY_MS = 24 * HOUR_MS;
  private static final long YEAR_MS = 365 * 24 * HOUR_MS;
  private static final long HISTORIES = 2_000;

  private long trueMs = 1_800_000_000_000L;
  private long errorMs;
  private long elapsedMs = 5_000;
  private TrustedTime time = started(TrustedTime.UNKNOWN);

  private TrustedTime started(long lastTrustedMs) {
    return started(ExpiryTime.at(lastTrustedMs), 0);
  }

  private TrustedTime started(ExpiryTime last, long aheadMs) {
    return new TrustedTime(() -> trueMs + errorMs, () -> elapsedMs, HOUR_MS, last, aheadMs);
  }

  private long trustedMs() {
    return time.expiryTime().nowMs();
  }

  private void run(long ms) {
    trustedMs();
    pass(HOUR_MS);
    trustedMs();
    pass(ms - HOUR_MS);
  }

  private void pass(long ms) {
    trueMs += ms;
    elapsedMs += ms;
  }

  @Test
  void aNewNodeTrustsItsClockAfterTheStatedTimeOnly() {
    pass(HOUR_MS - 1);
    assertThat(trustedMs()).isEqualTo(TrustedTime.UNKNOWN);
    assertThat(time.shownMs()).isEqualTo(trueMs);
    pass(1);
    assertThat(trustedMs()).isEqualTo(trueMs);
  }

  @Test
  void aClockThatStepsAheadIsFollowedFromWhereItWas() {
    pass(HOUR_MS);
    trustedMs();
    for (long stepMs : new long[] {2_000, HOUR_MS, 30 * YEAR_MS}) {
      errorMs += stepMs;
      assertThat(trustedMs()).as("%d ms ahead", stepMs).isEqualTo(trueMs);
      assertThat(time.shownMs()).isEqualTo(trueMs);
      assertThat(time.standing().steady()).isFalse();
      pass(1_000);
      assertThat(trustedMs()).as("time goes on").isEqualTo(trueMs);
    }
  }

  @Test
  void aClockThatStepsBackExpiresNothingMeanwhile() {
    pass(HOUR_MS);
    trustedMs();
    errorMs = -50 * YEAR_MS;
    assertThat(trustedMs()).isEqualTo(trueMs + errorMs);
    pass(10 * HOUR_MS);
    trustedMs();
    errorMs = 0;
    assertThat(trustedMs()).as("corrected").isEqualTo(trueMs);
  }

  @Test
  void aBoxThatWasOffForAYearIsTrustedAfterTheStatedTime() {
    pass(HOUR_MS);
    long last = trustedMs();
    trueMs += YEAR_MS;
    time = started(last);
    assertThat(trustedMs()).isEqualTo(last);
    pass(HOUR_MS);
    assertThat(trustedMs()).isEqualTo(trueMs);
  }

  @Test
  void aClockThatWasTrustedWronglyIsCorrectedAfterTheStatedTime() {
    errorMs = 10 * YEAR_MS;
    time = started(TrustedTime.UNKNOWN);
    pass(HOUR_MS);
    long wrong = trustedMs();
    errorMs = 0;
    time = started(wrong);
    assertThat(trustedMs()).isEqualTo(trueMs);
    pass(HOUR_MS);
    trustedMs();
    errorMs = 10 * YEAR_MS;
    assertThat(trustedMs()).isEqualTo(trueMs);
  }

  @Test
  void aThreadHeldUpBetweenTwoReadingsSeesNoStep() {
    long[] heldUpMs = new long[1];
    time =
        new TrustedTime(
            () -> {
              pass(heldUpMs[0]);
              return trueMs;
            },
            () -> elapsedMs,
            HOUR_MS,
            ExpiryTime.UNKNOWN,
            0);
    for (int i = 0; i < 720; i++) {
      heldUpMs[0] = i % 2 * 10_000;
      trustedMs();
    }
    assertThat(time.standing().steady()).isTrue();
  }

  /** Whatever the clock does for less than the stated time, and whenever the node restarts. */
  @Test
  void noTrustedTimeIsEverAheadOfTheTrueOne() {
    for (long seed = 0; seed < HISTORIES; seed++) {
      Random random = new Random(seed);
      errorMs = random.nextBoolean() ? 0 : error(random);
      long persistedMs = TrustedTime.UNKNOWN;
      time = started(persistedMs);
      for (int step = 0; step < 60; step++) {
        long lastsMs = random.nextLong(HOUR_MS);
        for (int look = random.nextInt(4); look >= 0; look--) {
          pass(lastsMs / 4);
          long nowMs = trustedMs();
          assertThat(nowMs).as("seed %d", seed).isLessThanOrEqualTo(trueMs);
          persistedMs = random.nextInt(3) == 0 ? nowMs : persistedMs;
        }
        boolean corrected = random.nextInt(3) == 0;
        errorMs = corrected ? 0 : error(random);
        if (random.nextInt(5) == 0) {
          trueMs += random.nextBoolean() ? 0 : random.nextLong(2 * YEAR_MS);
          time = started(persistedMs);
        }
        if (corrected) {
          trustedMs();
          pass(HOUR_MS);
          assertThat(trustedMs()).as("seed %d", seed).isEqualTo(trueMs);
        }
      }
    }
  }

  @Test
  void aClockThatStaysWrongExpiresNothingEarlyForOneTtl() {
    run(DAY_MS);
    errorMs = 20 * YEAR_MS;
    run(29 * DAY_MS);
    assertThat(time.expiryTime().nowMs(30 * DAY_MS)).isEqualTo(trueMs);
    assertThat(time.expiryTime().nowMs(7 * DAY_MS)).isEqualTo(trueMs + errorMs);

    errorMs = 0;
    assertThat(time.expiryTime()).as("corrected").isEqualTo(ExpiryTime.at(trueMs));
    run(DAY_MS);
    assertThat(time.expiryTime()).isEqualTo(ExpiryTime.at(trueMs));
  }

  @Test
  void aNewNodeWhoseClockIsAheadOfItsClusterExpiresNothingEarly() {
    errorMs = 20 * YEAR_MS;
    time = started(ExpiryTime.UNKNOWN, errorMs);
    run(DAY_MS);
    assertThat(time.expiryTime().nowMs(30 * DAY_MS)).isEqualTo(trueMs);
  }

  @Test
  void aClockThatStartsInThePastAfterEachBootDoesNotStopExpiry() {
    run(DAY_MS);
    for (int boot = 0; boot < 10; boot++) {
      errorMs = -3 * YEAR_MS;
      time = started(time.expiryTime(), 0);
      run(2 * HOUR_MS);
      assertThat(time.expiryTime().nowMs(30 * DAY_MS)).isEqualTo(trueMs + errorMs);
      errorMs = 0;
      run(DAY_MS);
      assertThat(time.expiryTime().nowMs(30 * DAY_MS)).isEqualTo(trueMs);
    }
  }

  /** The node runs for eight hours a day, and its jumps are merged many times. */
  @Test
  void aNodeThatIsOffEveryNightStoresLittleMoreThanOneTtlOfItsPoints() {
    for (int day = 0; day < 3_000; day++) {
      run(8 * HOUR_MS);
      ExpiryTime last = time.expiryTime();
      trueMs += 16 * HOUR_MS;
      time = started(last, 0);
    }
    run(8 * HOUR_MS);
    ExpiryTime now = time.expiryTime();
    assertThat(now.jumps()).hasSize(ExpiryTime.JUMPS_MAX);
    for (long ttlMs : new long[] {DAY_MS, 30 * DAY_MS, YEAR_MS}) {
      long runMs = (ttlMs + trueMs - now.nowMs(ttlMs)) / 3;
      assertThat(runMs).isBetween(ttlMs, ttlMs * 3 / 2);
    }
  }

  /** Whatever the clock does, for however long, if it was right at the start. */
  @Test
  void noPointFromBeforeTheFirstErrorExpiresEarly() {
    for (long seed = 0; seed < HISTORIES; seed++) {
      Random random = new Random(seed);
      long ttlMs = DAY_MS + random.nextLong(YEAR_MS);
      errorMs = 0;
      time = started(TrustedTime.UNKNOWN);
      run(HOUR_MS);
      long writtenMs = trueMs;
      ExpiryTime saved = time.expiryTime();
      while (trueMs - writtenMs < ttlMs) {
        assertThat(time.expiryTime().nowMs(ttlMs)).as("seed %d", seed).isLessThanOrEqualTo(trueMs);
        if (random.nextBoolean() && time.standing().steady()) {
          saved = time.expiryTime();
        }
        errorMs = random.nextInt(4) == 0 ? 0 : error(random);
        if (random.nextInt(3) == 0) {
          trueMs += random.nextLong(HOUR_MS);
          time = started(saved, 0);
        }
        run(HOUR_MS + random.nextLong(ttlMs / 100));
      }
    }
  }

  /** Two seconds to forty years, either way. */
  private static long error(Random random) {
    long most = random.nextBoolean() ? 600_000 : 40 * YEAR_MS;
    long ms = 2_000 + random.nextLong(most);
    return random.nextBoolean() ? ms : -ms;
  }
}

package io.sluice.sync.sender.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.ByteBudget;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.LinkPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SinkMetersTest {
  private static final String SINK = "pipe:a b";
  private static final long HOUR_MS = 3_600_000;

  @TempDir Path folder;
  private LinkPolicy policy = policy("10MB/day");
  private long wallMs = ms("2026-03-28T12:00+01:00");
  private long runningMs;
  private int saves;
  private SinkMeters meters;

  private static LinkPolicy policy(String budget) {
    return LinkPolicy.of(
        new LinkAttributes(Map.of("byte_budget", budget, "time_zone", "Europe/Berlin")));
  }

  private static long ms(String time) {
    return OffsetDateTime.parse(time).toInstant().toEpochMilli();
  }

  /** Replaces the meters without closing them, as a crash does. */
  @BeforeEach
  void restart() {
    meters =
        new SinkMeters(
            () -> wallMs,
            () -> runningMs,
            task -> {
              saves++;
              task.run();
            });
    meters.keepIn(folder.resolve("budgets"));
  }

  private void count(long bytes) {
    meters.of(SINK).count(bytes, policy);
  }

  private BudgetState state() {
    return meters.of(SINK).state(policy).orElseThrow();
  }

  private void runFor(long ms) {
    wallMs += ms;
    runningMs += ms;
    state();
  }

  @Test
  void aDayEndsAtLocalMidnightAlsoWhenItHas23Hours() {
    count(10_000_000);
    assertThat(state())
        .isEqualTo(
            new BudgetState(
                10_000_000, 10_000_000, ms("2026-03-29T00:00+01:00"), ByteBudget.Period.DAY));
    runFor(12 * HOUR_MS - 1);
    assertThat(state().usedUp()).isTrue();
    runFor(1);
    assertThat(state())
        .isEqualTo(
            new BudgetState(0, 10_000_000, ms("2026-03-30T00:00+02:00"), ByteBudget.Period.DAY));
  }

  @Test
  void anotherPeriodKeepsTheCount() {
    count(3);
    runFor(24 * HOUR_MS);
    count(4);
    policy = policy("1GB/month");
    assertThat(state())
        .isEqualTo(
            new BudgetState(
                7, 1_000_000_000, ms("2026-04-01T00:00+02:00"), ByteBudget.Period.MONTH));
    runFor(72 * HOUR_MS);
    assertThat(state().usedBytes()).isZero();
  }

  @Test
  void aCrashLosesLessThanOnePercentAndTheFileIsWrittenRarely() {
    for (int i = 0; i < 9_950; i++) {
      count(1_000);
    }
    assertThat(saves).isLessThanOrEqualTo(100);
    restart();
    assertThat(state().usedBytes()).isBetween(9_850_000L, 9_950_000L);
    count(10_000_000 - state().usedBytes() - 1);
    count(1);
    restart();
    assertThat(state().usedUp()).isTrue();
  }

  @Test
  void closingStoresTheExactCount() {
    count(5);
    count(6);
    meters.close();
    restart();
    assertThat(state().usedBytes()).isEqualTo(11);
  }

  @Test
  void aClockThatReturnsTo1970AndIsCorrectedRenewsNothing() {
    count(10_000_000);
    long trueMs = wallMs;
    wallMs = 20 * HOUR_MS;
    restart();
    runFor(5 * HOUR_MS);
    assertThat(state().usedUp()).as("after a midnight in 1970").isTrue();
    wallMs = trueMs + 5 * HOUR_MS;
    assertThat(state().usedUp()).isTrue();
  }

  @Test
  void aDateFarInTheFutureBlocksOnlyOnePeriodOfRunningTime() {
    long trueMs = wallMs;
    wallMs = ms("2099-01-01T00:00Z");
    count(10_000_000);
    wallMs = trueMs;
    runFor(14 * HOUR_MS);
    restart();
    assertThat(state())
        .isEqualTo(
            new BudgetState(10_000_000, 10_000_000, wallMs + 10 * HOUR_MS, ByteBudget.Period.DAY));
    runFor(10 * HOUR_MS);
    assertThat(state().usedBytes()).isZero();
  }

  @Test
  void theCountThatVersion040StoredIsKept() throws IOException {
    Files.writeString(
        folder.resolve("budgets"), "version=1\ncloud 2026-12-29 20338 20338 0\ncrc32c=75340dea\n");
    wallMs = ms("2026-12-30T12:00+01:00");
    restart();
    assertThat(meters.of("cloud").state(policy("1kB/month")))
        .contains(
            new BudgetState(20_338, 1_000, ms("2027-01-01T00:00+01:00"), ByteBudget.Period.MONTH));
  }

  @Test
  void aCorruptFileIsReplaced() throws IOException {
    count(5_000_000);
    Path file = folder.resolve("budgets");
    Files.writeString(file, Files.readString(file).replace("5000000", "9000000"));
    restart();
    count(2_000_000);
    meters.close();
    assertThat(Files.readString(file))
        .startsWith("version=1\npipe%3Aa+b 2026-03-28 2000000 2000000 0\ncrc32c=");
  }
}

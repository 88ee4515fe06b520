package io.sluice.datanode.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.ByteBudget;
import io.sluice.sync.sender.budget.BudgetState;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForecastTest {
  private static final long MINUTE_MS = 60_000;

  @TempDir Path directory;

  /** Returns the first minute of two days in which the end is foreseen. */
  private static OptionalLong firstWarning(LongUnaryOperator leftAtMinute) {
    var forecast = new Forecast(List.of());
    return LongStream.range(0, 2_880)
        .filter(
            minute ->
                forecast.update(leftAtMinute.applyAsLong(minute), minute * MINUTE_MS).isPresent())
        .findFirst();
  }

  @Test
  void aNearEndIsForeseenSoonAndADistantOneLater() {
    assertThat(firstWarning(minute -> 50 - minute)).hasValue(3);
    assertThat(firstWarning(minute -> 10_000 - minute)).hasValue(1_440);
    assertThat(firstWarning(minute -> 100_000 - minute)).isEmpty();
  }

  @Test
  void oneLargeImportPredictsNothing() {
    assertThat(firstWarning(minute -> (minute < 9 ? 9_000_000 : 100_000) - minute)).isEmpty();
  }

  @Test
  void aBudgetIsLowOnlyIfItEndsBeforeItsPeriod() {
    assertThat(firstBudgetWarning(1_500)).isEmpty();
    assertThat(firstBudgetWarning(1_000)).hasValue(180);
  }

  private OptionalLong firstBudgetWarning(long limit) {
    var watch = new Forecasts(directory.resolve("budget" + limit), 0);
    return LongStream.range(0, 1_440)
        .filter(
            minute ->
                watch
                    .lowBudget(
                        Map.of(
                            "p",
                            new BudgetState(
                                minute, limit, 1_440 * MINUTE_MS, ByteBudget.Period.DAY)),
                        minute * MINUTE_MS,
                        minute * MINUTE_MS)
                    .isPresent())
        .findFirst();
  }

  @Test
  void aSlowTrendIsSeenAndKeptAcrossPowerCuts() {
    long left = 7_000;
    for (int start = 0; start < 4; start++) {
      var forecasts = new Forecasts(directory.resolve("disk"), 0);
      assertThat(forecasts.ofDisk(left, 0).isPresent()).isEqualTo(start == 3);
      for (long minute = 1; minute <= 600; minute++) {
        forecasts.ofDisk(--left, minute * MINUTE_MS);
      }
    }
  }
}

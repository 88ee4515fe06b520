package io.sluice.datanode.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.ByteBudget;
import io.sluice.sync.sender.budget.BudgetState;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ForecastTest {
  private static final long MINUTE_MS = 60_000;

  /** Returns the first minute of two days in which the end is foreseen. */
  private static OptionalLong firstWarning(LongUnaryOperator leftAtMinute) {
    var forecast = new Forecast();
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

  private static OptionalLong firstBudgetWarning(long limit) {
    var watch = new BudgetWatch();
    return LongStream.range(0, 1_440)
        .filter(
            minute ->
                watch
                    .check(
                        Map.of(
                            "p",
                            new BudgetState(
                                minute, limit, 1_440 * MINUTE_MS, ByteBudget.Period.DAY)),
                        minute * MINUTE_MS,
                        minute * MINUTE_MS)
                    .isPresent())
        .findFirst();
  }
}
